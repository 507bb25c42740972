"""What the same requests would meet as functions without servers of their own.

A function serves one request at a time. If none is free, the request waits for a new one: the cold
start. A function that has nothing to do stays for a while and is then removed. People pay for
requests and for the time at work, and for nothing while it waits.

Source: AWS Lambda, "Understanding the Lambda execution environment lifecycle", 2025.
"""

from heapq import heappop, heappush

import msgspec


class Functions(msgspec.Struct):
    """Changed in place. Both lists hold the times at which functions end their work."""

    start_us: int
    keep_us: int
    busy: list[int] = []  # a heap
    free: list[int] = []  # the one that ended last stands last, and is used first
    cold: int = 0  # starts
    requests: int = 0
    paid_us: int = 0

    def serve(self, work_us: int, now_us: int) -> int:
        """Start a request now, and return how long it takes."""
        while self.busy and self.busy[0] <= now_us:
            self.free.append(heappop(self.busy))
        while self.free and self.free[0] + self.keep_us < now_us:
            self.free.pop(0)
        took_us = work_us
        if self.free:
            self.free.pop()
        else:
            self.cold += 1
            took_us += self.start_us
        heappush(self.busy, now_us + took_us)
        self.requests += 1
        self.paid_us += took_us
        return took_us

    def count(self) -> int:
        """Count the instances that are busy or kept warm."""
        return len(self.busy) + len(self.free)
