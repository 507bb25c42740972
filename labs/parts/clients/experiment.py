"""A chaos experiment: a hypothesis, an injected fault, a measured result.

The hypothesis says what percentage of user requests succeed while one server is slow or failing.
The fault ends by itself. Every request made in that time is counted, and the result appears on the
timeline.

Source: Basiri et al., "Chaos Engineering", IEEE Software 2016.
"""

import msgspec

from labs.engine.node import Context

CONFIRMED, REFUTED = "confirmed", "refuted"
SLOW_BOX, FAILING_BOX = "ten times as slow", "failing every request"
FAULTS = {SLOW_BOX: {"slower_percent": 1_000}, FAILING_BOX: {"failing_percent": 100}}


class Experiment(msgspec.Struct):
    """What the users' node counts. Changed in place."""

    box: str
    fault: str
    kind: str
    percent: int  # the hypothesis: at least so many are served
    until_us: int
    waiting: dict[int, bool] = {}  # requests without their answer
    made: int = 0
    served: int = 0

    def began(self, id: int, kind: str, now_us: int) -> None:
        if kind == self.kind and now_us < self.until_us:
            self.waiting[id] = True
            self.made += 1

    def ended(self, id: int, is_ok: bool, ctx: Context) -> bool:
        """Count a response. After the last one, note the result and return True."""
        if self.waiting.pop(id, False):
            self.served += is_ok
        if self.waiting or ctx.monotonic_us < self.until_us or not self.made:
            return False
        permille = 1000 * self.served // self.made
        ctx.note(
            CONFIRMED if permille >= 10 * self.percent else REFUTED,
            box=self.box,
            fault=self.fault,
            kind=self.kind,
            expected=self.percent,
            measured=f"{permille // 10}.{permille % 10}",
        )
        return True
