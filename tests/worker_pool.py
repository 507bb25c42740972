"""The processes of the worker that the fixture `worker` gives a test."""

import os
import signal
from contextlib import suppress

import psutil


def list_pool():
    """The processes that do the work."""
    parents = [
        process
        for process in psutil.process_iter(["cmdline"])
        if f"tests-{os.getpid()}@here" in (process.info["cmdline"] or [])
    ]
    return [
        child
        for parent in parents
        for child in parent.children()
        if child.status() != psutil.STATUS_ZOMBIE
    ]


def kill_pool():
    for child in list_pool():
        kill(child)


def kill(process):
    with suppress(psutil.NoSuchProcess):
        process.send_signal(signal.SIGKILL)
