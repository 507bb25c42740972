"""Makes mutants of a Python program. Each changes one comparison, operand or condition, or drops
one statement. What a node only shows is left alone, because no verdict may depend on it.
"""

import ast
from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass
from typing import Any

OPERATORS: dict[type, tuple[type, ...]] = {
    ast.Lt: (ast.LtE, ast.NotEq),
    ast.LtE: (ast.Lt, ast.Eq),
    ast.Gt: (ast.GtE, ast.NotEq),
    ast.GtE: (ast.Gt, ast.Eq),
    ast.Eq: (ast.NotEq, ast.LtE, ast.GtE),
    ast.NotEq: (ast.Eq,),
    ast.In: (ast.NotIn,),
    ast.NotIn: (ast.In,),
    ast.Is: (ast.IsNot,),
    ast.IsNot: (ast.Is,),
    ast.Add: (ast.Sub,),
    ast.Sub: (ast.Add,),
    ast.BitOr: (ast.BitAnd,),
    ast.And: (ast.Or,),
    ast.Or: (ast.And,),
}
OPPOSITES = {"min": "max", "max": "min", "any": "all", "all": "any"}
DROPPED = (ast.Expr, ast.Assign, ast.AugAssign, ast.Delete, ast.Return, ast.Raise, ast.Continue)
SHOWING = ("show", "show_log", "print")
SMALL = 10  # a larger number is a timeout or a size, and one more changes nothing


@dataclass(frozen=True)
class Mutant:
    name: str  # the function, the line and the changed line; it outlasts edits elsewhere
    text: str


def make_mutants(text: str) -> list[Mutant]:
    mutants: dict[str, Mutant] = {}
    for function, node in walk(ast.parse(text), "top"):
        for place, new in propose_changes(node):
            before, old, after = cut_out(text, place)
            is_bare = isinstance(place, ast.stmt) or isinstance(new, ast.Name | ast.Constant)
            code = ast.unparse(new) if is_bare else f"({ast.unparse(new)})"
            head, tail = before.rpartition("\n")[2], after.partition("\n")[0].partition("  #")[0]
            old_line, new_line = (" ".join((head + one + tail).split()) for one in (old, code))
            mutant = Mutant(f"{function}: {old_line} → {new_line}", before + code + after)
            mutants.setdefault(ast.dump(ast.parse(mutant.text)), mutant)
    return list(mutants.values())


def walk(node: ast.AST, function: str) -> Iterator[tuple[str, ast.AST]]:
    """The nodes that can affect a run, each with the name of its function."""
    match node:
        case ast.Expr(ast.Constant()):
            return
        case ast.Expr(ast.Call(ast.Name(name) | ast.Attribute(attr=name))) if name in SHOWING:
            return
        case ast.FunctionDef(name) | ast.AsyncFunctionDef(name):
            if name in SHOWING:
                return
            function = name
    yield function, node
    if not isinstance(node, ast.JoinedStr):  # a change inside one would only reword a text
        for child in ast.iter_child_nodes(node):
            yield from walk(child, function)


def propose_changes(node: ast.AST) -> Iterator[tuple[ast.AST, ast.AST]]:
    """Pairs of a place in the program and what could stand there."""
    if isinstance(node, ast.If | ast.IfExp):
        yield from ((node.test, ast.Constant(value)) for value in (True, False))
    if isinstance(node, DROPPED):
        yield node, ast.Pass()
    yield from ((node, new) for new in propose_expressions(node))


def propose_expressions(node: ast.AST) -> Iterator[ast.AST]:
    match node:
        case ast.Compare(ops=[first, *others]):
            for operator in OPERATORS.get(type(first), ()):
                yield edit(node, ops=[operator(), *others])
        case ast.BinOp(left, op, right):
            yield from (edit(node, op=operator()) for operator in OPERATORS.get(type(op), ()))
            yield from (left, right)
        case ast.BoolOp(op, values):
            yield from (edit(node, op=operator()) for operator in OPERATORS[type(op)])
            for value in values:
                rest = [other for other in values if other is not value]
                yield edit(node, values=rest) if len(rest) > 1 else rest[0]
        case ast.UnaryOp(ast.Not(), operand):
            yield operand
        case ast.Call(ast.Name(name), args) if name in OPPOSITES:
            yield edit(node, func=ast.Name(OPPOSITES[name]))
            if len(args) > 1:
                yield from (one for one in args if not isinstance(one, ast.Starred))
        case ast.Constant(bool(value)):
            yield ast.Constant(not value)
        case ast.Constant(int(value)) if value < SMALL:
            yield ast.Constant(value + 1)


def edit(node: ast.AST, **fields: Any) -> ast.AST:
    edited = copy(node)
    vars(edited).update(fields)
    return edited


def cut_out(text: str, node: Any) -> tuple[str, str, str]:
    """The text before a node, of it and after it. Columns count bytes."""
    data = text.encode()
    lines = data.splitlines(keepends=True)
    start = sum(map(len, lines[: node.lineno - 1])) + node.col_offset
    end = sum(map(len, lines[: node.end_lineno - 1])) + node.end_col_offset
    return data[:start].decode(), data[start:end].decode(), data[end:].decode()
