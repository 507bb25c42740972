"""Processor time and memory of the site's programs, and of the bench itself."""

import contextlib
import os
import time
from collections.abc import Callable

import psutil


class Usage:
    """From its creation on. `processes` has the id of each program; its children count with it."""

    def __init__(self, processes: dict[str, int]) -> None:
        self.processes = {**processes, "players": os.getpid()}
        self.before, self.began = self._of_each(_seconds), time.monotonic()

    def report(self) -> dict[str, dict[str, float]]:
        after, passed = self._of_each(_seconds), time.monotonic() - self.began
        cores = {name: (after[name] - self.before[name]) / passed for name in after}
        return {
            "cores_used": _with_total(cores, 3),
            "memory_mb": _with_total(self._of_each(_megabytes), None),
        }

    def count_seconds(self, digits: int = 1) -> dict[str, float]:
        """The site's CPU seconds, without those of the bench."""
        after = self._of_each(_seconds)
        del after["players"]
        return _with_total({name: after[name] - self.before[name] for name in after}, digits)

    def _of_each(self, measure: Callable[[psutil.Process], float]) -> dict[str, float]:
        sums = dict.fromkeys(self.processes, 0.0)
        for name, pid in self.processes.items():
            for process in _family(pid):
                with contextlib.suppress(psutil.NoSuchProcess):
                    sums[name] += measure(process)
        return sums


def _family(pid: int) -> list[psutil.Process]:
    try:
        process = psutil.Process(pid)
        return [process, *process.children(recursive=True)]
    except psutil.NoSuchProcess:
        return []


def _seconds(process: psutil.Process) -> float:
    times = process.cpu_times()
    return float(times.user + times.system + times.children_user + times.children_system)


def _megabytes(process: psutil.Process) -> float:
    """Shared pages are divided among their processes (PSS), where the system tells that."""
    try:
        return float(process.memory_full_info().pss / 2**20)
    except (AttributeError, psutil.AccessDenied):
        return float(process.memory_info().rss / 2**20)


def _with_total(values: dict[str, float], digits: int | None) -> dict[str, float]:
    every = {**values, "total": sum(values.values())}
    return {name: round(value, digits) for name, value in every.items()}
