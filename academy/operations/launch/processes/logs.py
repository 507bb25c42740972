"""The log files of child processes, and how to find in them why a process failed."""

import os
from pathlib import Path
from typing import IO

LOG_SIZE_BYTES_MAX = 20_000_000
OLD_LOG_BYTES_MAX = 25_000_000  # a log grows past its limit between two checks


def open_log(path: Path) -> IO[bytes]:
    """Opened for appending, so that the file can be truncated while a child writes to it."""
    trim_log(path)
    return path.open("ab")


def trim_log(path: Path) -> None:
    if path.exists() and path.stat().st_size > LOG_SIZE_BYTES_MAX:
        try:
            path.with_suffix(".1.log").write_bytes(read_end(path, OLD_LOG_BYTES_MAX))
        except OSError:  # the disk is full, so the old lines are dropped to make room
            path.with_suffix(".1.log").unlink(missing_ok=True)
        os.truncate(path, 0)


def read_end(path: Path, size_bytes: int) -> bytes:
    with path.open("rb") as file:
        file.seek(max(0, path.stat().st_size - size_bytes))
        return file.read(size_bytes)


def error_message(output: str) -> str:
    """Why a program failed: the first line of the exception after its traceback, or without a
    traceback the last line of its output.
    """
    _, traceback, rest = output.rpartition("Traceback (most recent call last):\n")
    lines = [line for line in rest.splitlines() if line.strip()]
    if traceback:
        return next((line.strip() for line in lines if not line.startswith(" ")), "")
    return "".join(lines[-1:]).strip().removeprefix("CommandError: ")


def last_lines(path: Path, count: int = 5) -> str:
    if not path.exists():
        return "(no log)"
    text = read_end(path, 4000).decode(errors="replace")
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    return "\n  ".join(lines[-count:]) or "(empty log)"
