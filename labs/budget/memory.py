"""Lets the kernel refuse an allocation that would exceed a run's budget. It needs Linux."""

import os
import resource
from functools import cache
from pathlib import Path

from labs.budget import overruns

STATM = Path("/proc/self/statm")
CAN_LIMIT = STATM.exists()
PAGE_BYTES = resource.getpagesize()


class Account:
    """The memory that a run's steps have added to the process, so that a slow leak is caught too.

    The limit is that of the whole process, so only one account may be open at a time.
    """

    used_bytes = first_bytes = opened_bytes = 0

    def open(self) -> None:
        self.opened_bytes = size = measure_data_bytes()
        self.first_bytes = self.first_bytes or size
        # Events are allocated in a step but freed outside, so the sum alone would be too high.
        self.used_bytes = max(0, min(self.used_bytes, size - self.first_bytes))
        soft, hard = read_usual_limits()
        limit = size + overruns.MEMORY_BYTES_MAX - self.used_bytes
        if soft == resource.RLIM_INFINITY or limit < soft:
            resource.setrlimit(resource.RLIMIT_DATA, (limit, hard))

    def close(self) -> None:
        resource.setrlimit(resource.RLIMIT_DATA, read_usual_limits())
        self.used_bytes += measure_data_bytes() - self.opened_bytes


def measure_data_bytes() -> int:
    """Called twice for each step, so it keeps its file open, which psutil would not."""
    return int(os.pread(open_statm(), 128, 0).split()[5]) * PAGE_BYTES


@cache
def open_statm() -> int:
    return os.open(STATM, os.O_RDONLY)


@cache
def read_usual_limits() -> tuple[int, int]:
    return resource.getrlimit(resource.RLIMIT_DATA)


os.register_at_fork(after_in_child=open_statm.cache_clear)
