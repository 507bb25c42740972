"""How many requests other rules would let pass. They are tried on the same requests and stop
none.
"""

from heapq import heappop, heappush

import msgspec

from labs.engine.node import Context
from labs.parts.rate_limits.limiter import LEAKY_BUCKET, NO, Count, Limit, admit, count_used
from labs.parts.rate_limits.peak_window import PeakWindow


class Comparison(msgspec.Struct):
    """Changed in place."""

    counts: dict[str, dict[str, Count]] = {}  # rule -> whose count -> count
    busiest: dict[str, PeakWindow] = {}
    leaks_us: list[int] = []  # a heap: when the leaky bucket lets one pass

    def request(self, rules: tuple[str, ...], limit: Limit, who: str, ctx: Context) -> None:
        """Try a request on each of the other algorithms."""
        now_us = ctx.monotonic_us
        for rule in rules:
            counts = self.counts.setdefault(rule, {})
            if who not in counts:
                counts[who] = Count()
                self.busiest.setdefault(rule, PeakWindow())
            wait_us = admit(msgspec.structs.replace(limit, rule=rule), counts[who], now_us)
            if wait_us == NO:
                continue
            self.busiest[rule].add(who, now_us + wait_us, limit.window_us)
            if rule == LEAKY_BUCKET:
                heappush(self.leaks_us, now_us + wait_us)
            else:
                ctx.measure(f"passed.{rule}", 1)
        self.leak(ctx)

    def leak(self, ctx: Context) -> None:
        """Count the requests that the leaky bucket has released since the last call."""
        while self.leaks_us and self.leaks_us[0] <= ctx.monotonic_us:
            heappop(self.leaks_us)
            ctx.measure(f"passed.{LEAKY_BUCKET}", 1)

    def tell(self, limit: Limit, ctx: Context) -> None:
        """Report the busiest window of each algorithm, and forget the empty counts."""
        now_us = ctx.monotonic_us
        self.leak(ctx)
        for rule, busiest in self.busiest.items():
            most, _ = busiest.take(now_us, limit.window_us)
            if most:
                ctx.measure(f"busiest.{rule}", most)
        for rule, counts in self.counts.items():
            tried = msgspec.structs.replace(limit, rule=rule)
            self.counts[rule] = {
                who: count for who, count in counts.items() if count_used(tried, count, now_us)
            }
