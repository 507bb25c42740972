"""Tells other processes which step a process died in.

Each process has a file, which it keeps locked while it lives. Before a step, it writes a note into
the file's mapped header. If SIGPROF then ends the process, `faulthandler` appends the stacks, which
it can do even while C code holds the interpreter. A process without a file prints them instead.
"""

import faulthandler
import fcntl
import mmap
import os
import re
import signal
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Any

import msgspec

from labs.budget.overruns import Overrun, locate_overrun

HEADER_BYTES = 1024
STDERR = 2
FRAME = re.compile(r'File "(.+)", line (\d+)')

# A small JSON value with which the caller recognises what was being computed.
subject: ContextVar[Any] = ContextVar("subject", default=None)
_header: mmap.mmap | None = None
_file: int | None = None


def keep_in(folder: Path) -> None:
    """Gives this process its file."""
    global _header, _file
    _file, draft = tempfile.mkstemp(dir=folder)
    fcntl.flock(_file, fcntl.LOCK_EX)
    os.write(_file, bytes(HEADER_BYTES))
    Path(draft).rename(f"{draft}.note")  # only now, or it would look like that of a dead process
    _header = mmap.mmap(_file, HEADER_BYTES)
    handle_sigprof()


def handle_sigprof() -> None:
    faulthandler.unregister(signal.SIGPROF)
    faulthandler.register(signal.SIGPROF, _file or STDERR, chain=True)


def write_note(thread: int, lab: str, reason: str, computed: Any) -> None:
    if _header is not None:
        note = msgspec.json.encode((thread, lab, reason, computed)) + b"\0"
        _header[: len(note)] = note


def end_process() -> None:
    faulthandler.dump_traceback(_file or STDERR)
    os._exit(1)


def collect_crashes(folder: Path) -> Iterator[tuple[Overrun, Any]]:
    """Yields each overrun with its subject, and then removes the file of its process."""
    for path in folder.glob("*.note"):
        with suppress(BlockingIOError, FileNotFoundError), path.open("rb") as file:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            note, stacks = file.read(HEADER_BYTES).partition(b"\0")[0], file.read()
            if note and stacks and path.exists():
                yield parse_crash(note, stacks.decode(errors="replace"))
            path.unlink()


def has_crash(folder: Path, key: str) -> bool:
    """Whether a crash that is not collected yet has this text in its subject."""
    for path in folder.glob("*.note"):
        with suppress(FileNotFoundError):
            if path.stat().st_size > HEADER_BYTES:
                note = path.read_bytes().partition(b"\0")[0]
                if key.encode() in note:
                    return True
    return False


def parse_crash(note: bytes, stacks: str) -> tuple[Overrun, Any]:
    thread, lab, reason, computed = msgspec.json.decode(note)
    stack = stacks.partition(f"{thread:x} ")[2].partition("\n\n")[0]
    frames = [(file, int(line)) for file, line in FRAME.findall(stack)]
    return locate_overrun(lab, reason, frames), computed
