"""Recognises a program for Maelstrom, which the judge can run only as a WebAssembly module."""

import re
import shlex
from pathlib import PurePath

IMPORTS_CLUSTER = re.compile(r"from[ \t]+cluster\b|import[\w ,('\"]{1,80}\bcluster\b")
READS_STDIN = re.compile(
    r"\b(?:stdin\b|STDIN\b|fileinput\b|input\(|open\(0|(?:from|import) maelstrom)"
)
INTERPRETERS = {".py": "python3", ".js": "node", ".rb": "ruby"}
WORKLOADS = {
    "echo": "echo --node-count 1",
    "unique-ids": "unique-ids --node-count 3 --nemesis partition",
    "broadcast": "broadcast --node-count 5 --nemesis partition",
    "counter": "pn-counter --node-count 3 --nemesis partition",
    **dict.fromkeys(
        ("register", "raft-replication", "raft-persistence", "raft-snapshots"),
        "lin-kv --node-count 3 --concurrency 2n --nemesis partition",
    ),
}


def find_stdin_line(source: str) -> int:
    """The line at which a program without the library `cluster` reads its input, or else 0."""
    lines = [line.partition("#")[0] for line in source.split("\n")]
    if any(map(IMPORTS_CLUSTER.search, lines)):
        return 0
    return next((number for number, line in enumerate(lines, 1) if READS_STDIN.search(line)), 0)


def explain_stdin_program(slug: str, file: str = "node.py", academy: str = "academy") -> str:
    """`academy` is the way in which the reader starts Academy's commands."""
    problem = (
        "This program reads standard input, so the judge cannot run it. A node for the judge "
        "begins with `from cluster import node`, as the starter does."
    )
    if slug not in WORKLOADS:
        return f"{problem} `{academy} maelstrom` runs such programs, but not for this exercise."
    interpreter = INTERPRETERS.get(PurePath(file).suffix)
    program = shlex.quote(shlex.join([interpreter, file] if interpreter else [file]))
    return (
        f"{problem} To test it as it is, run:\n"
        f"    {academy} maelstrom --bin {program} -w {WORKLOADS[slug]} --time-limit 10\n"
        "That command has no sandbox, gives no exact replay and earns no mark."
    )
