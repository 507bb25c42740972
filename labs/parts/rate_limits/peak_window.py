"""The most requests of one count within one window, wherever the window begins."""

import msgspec


class PeakWindow(msgspec.Struct):
    """Changed in place. `most` and `whose` are of the busiest window since the last `take`."""

    times_us: dict[str, list[int]] = {}  # whose count -> when they passed, one window back
    most: int = 0
    whose: str = ""

    def add(self, who: str, at_us: int, window_us: int) -> None:
        """Record a request that passes. Those of one key must be added in order of time."""
        times = self.times_us.setdefault(who, [])
        times.append(at_us)
        if times[0] <= at_us - window_us:
            del times[: next(i for i, t in enumerate(times) if t > at_us - window_us)]
        if len(times) > self.most:
            self.most, self.whose = len(times), who

    def take(self, now_us: int, window_us: int) -> tuple[int, str]:
        """Return the peak since the last call and its key, and forget old requests."""
        found = self.most, self.whose
        self.most, self.whose = 0, ""
        self.times_us = {
            who: times for who, times in self.times_us.items() if times[-1] > now_us - window_us
        }
        return found
