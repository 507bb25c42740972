"""A circuit breaker: after some failures in a row it stops asking for a while, then lets one
request through to see whether the other side is back.

The result of a request counts only in the state in which the request was sent. A late answer from
before the failures neither closes the breaker nor resets its count once it has closed again, and a
late timeout does not keep it open.

Sources: Nygard, "Release It!", 2007, chapter 5, for the states; the documentation of `Counts` in
sony/gobreaker for results from an earlier state.
"""

import msgspec

CLOSED, OPEN, HALF_OPEN = "closed", "open", "half-open"
STATES = (CLOSED, HALF_OPEN, OPEN)  # from well to ill


class Breaker(msgspec.Struct):
    """Changed in place. `probing`: one request is under way to try."""

    state: str = CLOSED
    failures: int = 0  # in a row
    since_us: int = 0  # when this state began
    probing: bool = False

    def allows(self, now_us: int, open_us: int) -> bool:
        """Whether a request may go out now. The first one after `open_us` is the probe."""
        if self.state == CLOSED:
            return True
        if self.state == OPEN and now_us - self.since_us >= open_us:
            self.state, self.since_us, self.probing = HALF_OPEN, now_us, False
        if self.state == OPEN or self.probing:
            return False
        self.probing = True
        return True

    def succeeded(self, sent_us: int, now_us: int) -> bool:
        """Record a successful request, and return whether it closes the breaker."""
        if self.state == OPEN or sent_us < self.since_us:
            return False
        if self.state == CLOSED:
            self.failures = 0
            return False
        self.state, self.since_us, self.failures, self.probing = CLOSED, now_us, 0, False
        return True

    def failed(self, sent_us: int, now_us: int, failures_max: int) -> bool:
        """Record a failure, and return whether it opens a closed breaker. That takes `failures_max`
        in a row, while a failed probe reopens it at once.
        """
        if self.state == OPEN or sent_us < self.since_us:
            return False
        self.failures += 1
        was_closed = self.state == CLOSED
        if was_closed and self.failures < failures_max:
            return False
        self.state, self.since_us, self.probing = OPEN, now_us, False
        return was_closed

    def given_up(self, sent_us: int) -> None:
        """Record an abandoned request. If it was the probe, the next request takes its place."""
        if self.state == HALF_OPEN and sent_us >= self.since_us:
            self.probing = False
