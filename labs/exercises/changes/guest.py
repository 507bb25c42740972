"""The program of the jail that parses a student's code. It runs none of that code.

It reads `source` and `seed`, and answers with the `listing`, its `shape` and some `changes`.
"""

import ast
import json
import sys
from hashlib import blake2b
from random import Random

from labs.exercises.mutations import SHOWING, cut_out, propose_changes, walk
from labs.sandbox.student.library.source_files import join_files, split_files

CHANGES_MAX = 120
NAMES = {"id", "name", "names", "arg", "attr"}  # the fields of a syntax tree that hold names


def is_mere_text(node: ast.AST) -> bool:
    """A docstring or a print could carry a crib, and has no effect on a run."""
    match node:
        case ast.Expr(ast.Constant()) | ast.Expr(ast.Call(ast.Name("print"))):
            return True
        case ast.Expr(ast.Call(ast.Attribute(ast.Name("node"), name))):
            return name in SHOWING
    return False


def strip_file(text: str) -> str:
    tree = ast.parse(text)
    for node in ast.walk(tree):
        for name, block in ast.iter_fields(node):
            if block and isinstance(block, list) and isinstance(block[0], ast.stmt):
                setattr(node, name, [one for one in block if not is_mere_text(one)] or [ast.Pass()])
    return ast.unparse(tree)


def make_listing(source: str) -> str:
    (_, _, main), *others = split_files(source)
    return join_files(strip_file(main), {path: strip_file(text) for path, _, text in others})


def digest_shape(listing: str) -> str:
    """The same for programs that differ only in their names and constants."""
    tree = ast.parse(listing)
    for node in ast.walk(tree):
        vars(node).update(dict.fromkeys(vars(node).keys() & NAMES, "_"))
        if isinstance(node, ast.Constant):
            node.value = None
    return blake2b(ast.dump(tree).encode(), digest_size=16).hexdigest()


def draw_changes(listing: str, seed: str) -> list[tuple[int, str]]:
    """Pairs of a line and its new code, in a random order."""
    lines = listing.split("\n")
    proposed = [pair for _, node in walk(ast.parse(listing), "") for pair in propose_changes(node)]
    changes = []
    for place, new in Random(seed).sample(proposed, min(CHANGES_MAX, len(proposed))):  # noqa: S311
        before, _, after = cut_out(listing, place)
        code = ast.unparse(new) if isinstance(place, ast.stmt) else f"({ast.unparse(new)})"
        number = before.count("\n") + 1
        changed = reformat_line(before.rpartition("\n")[2] + code + after.partition("\n")[0])
        if changed and changed != lines[number - 1].strip():
            changes.append((number, changed))
    return list(dict.fromkeys(changes))


def reformat_line(line: str) -> str:
    """Without needless parentheses. Empty if the line is no statement, or the head of one."""
    code = line.strip()
    prefix = "el" * code.startswith("elif ")
    try:
        tree = ast.parse(code.removeprefix(prefix) + " pass" * code.endswith(":"))
    except SyntaxError:
        return ""
    return prefix + ast.unparse(tree).partition("\n")[0]


def main() -> None:
    request = json.loads(sys.stdin.readline())
    listing = make_listing(request["source"])
    changes = draw_changes(listing, request["seed"])
    print(json.dumps({"listing": listing, "shape": digest_shape(listing), "changes": changes}))


if __name__ == "__main__":
    main()
