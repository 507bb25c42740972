"""Starts several Python programs from one process that has imported their code (Linux only).

    python -m academy.runtime.preloader MODULE PLAN COMMAND ...

It calls `load()` of MODULE and waits for a line on its input, so the launcher can prepare the site
meanwhile. It then forks once for each entry of the plan, prints `forked PID` for each, and exits.
The imports then cost their time once, and the programs share their memory. The launcher adopts the
orphans (`adopt_orphans`), and from then on each is like a program that `child_process` has
started: it has its own session, log and environment, and ends with the launcher.

PLAN is the descriptor of a JSON file. COMMAND is the longest command of the plan, and only reserves
the space that `ps` shows.
"""

import ctypes
import gc
import json
import os
import runpy
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from pathlib import Path
from typing import TypedDict

from academy.runtime.child_process import end_with_parent

PR_SET_CHILD_SUBREAPER = 36
FORKED = "forked "


class Entry(TypedDict):
    command: list[str]  # PYTHON -m MODULE ARGUMENT ...
    environment: dict[str, str]
    log: str
    descriptors: list[int]  # the inherited files that it keeps
    stop_signal: int


@contextmanager
def adopt_orphans() -> Iterator[bool]:
    """Within the block, a descendant whose parent ends becomes our child. Yields False if the
    system cannot do that.
    """
    if sys.platform != "linux" or ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0):
        yield False
        return
    try:
        yield True
    finally:
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)


def main() -> None:
    with os.fdopen(int(sys.argv[2])) as file:
        plan: list[Entry] = json.load(file)
    launcher, preloader = os.getppid(), os.getpid()
    # The collector writes to every object that it visits, which would copy the shared pages.
    gc.disable()
    import_module(sys.argv[1]).load()
    gc.freeze()
    gc.enable()
    if not sys.stdin.readline():  # the launcher has given up
        return
    for entry in plan:
        if pid := fork_session():
            print(f"\n{FORKED}{pid}", flush=True)
            continue
        take_settings(entry, {number for other in plan for number in other["descriptors"]})
        while os.getppid() == preloader:
            time.sleep(0.005)
        end_with_parent(launcher, entry["stop_signal"])
        _, _, module, *sys.argv[1:] = entry["command"]
        runpy.run_module(module, run_name="__main__", alter_sys=True)
        return
    os._exit(0)  # the programs are waiting, and unloading the modules would take a while


def fork_session() -> int:
    """Like `os.fork`, but it returns only when the child has left our process group, which the
    launcher kills when we end.
    """
    sys.stdout.flush()
    reading, writing = os.pipe()
    pid = os.fork()
    if not pid:
        os.setsid()
    os.close(writing)
    os.read(reading, 1)
    os.close(reading)
    return pid


def take_settings(entry: Entry, inherited: set[int]) -> None:
    with Path(os.devnull).open("rb") as nothing, Path(entry["log"]).open("ab") as log:
        for number, file in enumerate((nothing, log, log)):
            os.dup2(file.fileno(), number)
    for number in inherited - set(entry["descriptors"]):
        os.close(number)
    os.environ.update(entry["environment"])
    show_in_ps(entry["command"])


def show_in_ps(command: list[str]) -> None:
    """Overwrite the arguments that the kernel shows. Python has its own copy of them."""
    size = len(Path("/proc/self/cmdline").read_bytes())
    address = ctypes.c_void_p.in_dll(ctypes.CDLL(None), "program_invocation_name")
    title = b"\0".join(map(os.fsencode, command))[: size - 1]
    ctypes.memmove(address, title.ljust(size, b"\0"), size)


if __name__ == "__main__":
    main()
