"""Histories as JSON lines: `{"process": 0, "type": "invoke", "f": "write", "key": "x", "value":
1}`.

Blank lines and further fields (`time`, `index`, `error`) are passed over. A completion repeats
`process` and `f`; it may leave out `key`. Model `kv` wants a key in every invoke; model `register`
takes a history without one as one register whose key is null, and one with several keys as several
registers.

Jepsen's histories are read as they are. The lines of its nemesis are skipped, and a line without
`key` may have the value `[key, value]`, as `jepsen.independent` writes it.

`entries` makes such lines of a file as people have it: with a byte order mark, in UTF-16 or UTF-32,
with any line ends, as one JSON array, or in EDN.
"""

import codecs
import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import chain
from typing import Any, BinaryIO, Final, NoReturn

from labs.engine.histories import edn
from labs.engine.histories.history import (
    HistoryError,
    Operation,
    Outcome,
    Pairing,
    encoded,
    is_scalar,
)

TYPES = ("invoke", "ok", "fail", "info")
COMPLETIONS: dict[str, Outcome] = {"ok": "ok", "fail": "fail", "info": "info"}
EDN: Final = re.compile(rb"[\s\[{]*(?:[:;(]|#\S)")
NEMESIS: Final = "nemesis"


@dataclass(frozen=True, slots=True)
class Entries:
    """The lines of a history in UTF-8. `unit` is what their numbers count in the file: lines, or
    the entries of an array.
    """

    lines: Iterable[bytes]
    unit: str = "line"


def entries(file: BinaryIO) -> Entries:
    """Reads on as the lines are taken, where the file allows it. Raises HistoryError for what is
    neither JSON nor EDN.
    """
    first = file.readline()
    encoding = json.detect_encoding(first)
    if not encoding.startswith("utf-8"):
        try:
            first, rest = (first + file.read()).decode(encoding).encode(), b""
        except UnicodeDecodeError as error:
            raise HistoryError(
                1, f"not {encoding.upper()}: {error.reason} at byte {error.start + 1}"
            ) from error
    elif b"\r" in first.rstrip(b"\r\n"):  # no other line ends than these
        rest = file.read()
    else:
        rest = None
    first = first.removeprefix(codecs.BOM_UTF8)
    lines: Iterable[bytes] = chain([first], file) if rest is None else (first + rest).splitlines()
    return told_apart(lines)


def told_apart(lines: Iterable[bytes]) -> Entries:
    """JSON lines as they are; an array or EDN as lines."""
    lines, head = iter(lines), []
    for line in lines:
        head.append(line.rstrip(b"\r\n") + b"\n")
        if line.strip(b"[{ \t\r\n"):  # the first name or comment tells the format
            break
    start = b"".join(head)
    is_edn = EDN.match(start)
    if not is_edn and not start.lstrip().startswith(b"["):
        return Entries(chain(head, lines))
    data = start + b"\n".join(line.rstrip(b"\r\n") for line in lines)
    return of_edn(data) if is_edn else of_array(data)


def text_of(data: bytes) -> str:
    try:
        return data.decode()
    except UnicodeDecodeError as error:
        raise HistoryError(
            data.count(b"\n", 0, error.start) + 1, f"not UTF-8: {error.reason}"
        ) from error


def of_edn(data: bytes) -> Entries:
    """Each operation keeps the number of its line, unless two share a line."""
    found = [(line, json.dumps(entry).encode()) for line, entry in edn.operations(text_of(data))]
    by_line = dict(found)
    if len(by_line) < len(found):
        return Entries([entry for _, entry in found], "entry")
    return Entries([by_line.get(line + 1, b"\n") for line in range(max(by_line, default=0))])


def of_array(data: bytes) -> Entries:
    """Each entry of the array on a line of its own."""
    try:
        found = json.loads(text_of(data), parse_constant=refuse_constant)
    except json.JSONDecodeError as error:
        raise HistoryError(
            error.lineno, f"not JSON: {error.msg} at column {error.colno}"
        ) from error
    except (ValueError, RecursionError) as error:
        raise HistoryError(1, f"not JSON: {error}") from error
    return Entries([json.dumps(entry).encode() for entry in found], "entry")


def read_history(lines: Iterable[bytes], model: str) -> list[Operation]:
    """Positions are line numbers, from 1. Raises HistoryError with the first line that is not as it
    should be.
    """
    pairing = Pairing()
    for number, entry in of_clients(lines):
        take(number, with_key(checked(number, entry)), model, pairing)
    return pairing.operations()


def of_clients(lines: Iterable[bytes]) -> Iterator[tuple[int, dict[str, Any]]]:
    """The objects with their line numbers, without those of the nemesis."""
    for number, line in enumerate(lines, start=1):
        if line.strip():
            entry = decoded(number, line)
            if entry.get("process") != NEMESIS:
                yield number, entry


def with_key(entry: dict[str, Any]) -> dict[str, Any]:
    """Takes the key out of a value `[key, value]`, which for a cas is `[key, [from, to]]`."""
    if "key" in entry or entry["type"] in ("fail", "info"):
        return entry
    match entry["f"], entry.get("value"):
        case ("cas", [key, list() as value]) | ("read" | "write", [key, value]) if is_scalar(key):
            return entry | {"key": key, "value": value}
    return entry


def take(number: int, entry: dict[str, Any], model: str, pairing: Pairing) -> None:
    process, f = entry["process"], entry["f"]
    if entry["type"] == "invoke":
        if model == "kv" and "key" not in entry:
            raise HistoryError(number, "model kv needs a key in every invoke")
        value = None if f == "read" else entry.get("value")
        pairing.invoke(
            process,
            Operation(process=process, f=f, key=entry.get("key"), value=value, invoked=number),
        )
        return
    invoke = pairing.outstanding.get(process)
    if invoke is not None:
        if invoke.f != f:
            raise HistoryError(
                number,
                f"process {encoded(process)} completes a {f}; it invoked a {invoke.f} at "
                f"{invoke.invoked}",
            )
        if "key" in entry and encoded(entry["key"]) != encoded(invoke.key):
            raise HistoryError(
                number,
                f"process {encoded(process)} completes on key {encoded(entry['key'])}; it invoked "
                f"on {encoded(invoke.key)}",
            )
    pairing.complete(process, number, COMPLETIONS[entry["type"]], entry.get("value"))


def checked(number: int, entry: dict[str, Any]) -> dict[str, Any]:
    """The entry, if its `process`, `type`, `f` and `key` are of the right kind."""
    for name in ("process", "type", "f"):
        if name not in entry:
            raise HistoryError(number, f"{name} is missing")
    if isinstance(entry["process"], bool) or not isinstance(entry["process"], (int, str)):
        raise HistoryError(number, "process is a whole number or text")
    if entry["type"] not in TYPES:
        raise HistoryError(
            number, f"type is one of {', '.join(TYPES)}; got {json.dumps(entry['type'])}"
        )
    if not isinstance(entry["f"], str):
        raise HistoryError(number, "f is text")
    if not is_scalar(entry.get("key")):
        raise HistoryError(number, "key is null, a truth value, a number or text")
    return entry


def decoded(number: int, line: bytes) -> dict[str, Any]:
    """The line as an object."""
    try:
        entry = json.loads(line.decode().rstrip(), parse_constant=refuse_constant)
    except UnicodeDecodeError as error:
        raise HistoryError(
            number, f"not UTF-8: {error.reason} at byte {error.start + 1}"
        ) from error
    except json.JSONDecodeError as error:
        raise HistoryError(number, f"not JSON: {error.msg} at column {error.colno}") from error
    except (ValueError, RecursionError) as error:
        raise HistoryError(number, f"not JSON: {error}") from error
    if not isinstance(entry, dict):
        raise HistoryError(number, "not a JSON object")
    return entry


def refuse_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is not a JSON number")
