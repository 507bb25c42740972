"""Workers and the queue before them: the one queue that every lab uses.

A station knows only the ids of jobs. Its server knows what they are and how long they take. The
queue is served in one of three orders:

- first come, first served;
- newest first while the queue is long: under overload those who came last still wait for their
  answer, and those who came first have given up (Maurer, "Fail at Scale", ACM Queue 2015);
- by priority, and by arrival among equals.
"""

from functools import cache

import msgspec

FIRST_COME, NEWEST_FIRST, BY_PRIORITY = "first-come", "newest-first", "priority"
LONG_QUEUE = 10  # from so many on the newest goes first


@cache
def name_workers(workers: int) -> tuple[str, ...]:
    return tuple(f"w{number}" for number in range(1, workers + 1))


class Station[J](msgspec.Struct):
    """Changed in place. `busy`: worker -> what it serves."""

    queue: list[J] = []
    busy: dict[str, J] = {}

    def count(self) -> int:
        """Count the jobs that are waiting or being served."""
        return len(self.queue) + len(self.busy)

    def find_idle_worker(self, workers: tuple[str, ...]) -> str:
        """Return an idle worker, or "" if there is none."""
        busy = self.busy
        if len(busy) >= len(workers):
            return ""
        for worker in workers:
            if worker not in busy:
                return worker
        raise AssertionError("fewer are busy than there are")

    def next(self, order: str = FIRST_COME) -> J:
        """Take the next job from the queue, which is kept sorted if it has priorities."""
        return self.queue.pop(-1 if order == NEWEST_FIRST and len(self.queue) >= LONG_QUEUE else 0)
