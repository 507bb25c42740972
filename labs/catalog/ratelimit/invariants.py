"""What a rate limit promises: to the service behind it, and to those who keep to the limit."""

from typing import Any

import msgspec

from labs.catalog.ratelimit.clients import GOOD, KINDS
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.parts.objectives.invariants import Accounted, find_evidence
from labs.parts.rate_limits.invariants import AnyWindow, MeanRate

SERVED_S = 3  # good users are judged by so many seconds
ASKED_MIN = 20  # and by at least so many requests


class GoodServed(Invariant):
    name = "good-served"
    title = "Good users are served"
    failure = "Good users are not served"
    text = f"in any {SERVED_S} s, the share of good users' requests that succeed meets the SLO"
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        ended: list[tuple[int, bool]] = []  # when, and whether it was served
        served: int = 0  # of these
        reason: str = ""  # why the last one was not

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if invoked.f != KINDS[GOOD]:
            return None
        ended, now_us = self.state.ended, simulation.now_us
        ended.append((now_us, outcome == "ok"))
        self.state.served += outcome == "ok"
        if outcome != "ok":
            self.state.reason = value or "no answer"
        while ended[0][0] <= now_us - SERVED_S * 1_000_000:
            self.state.served -= ended.pop(0)[1]
        served = self.state.served
        promised = simulation.parameters["served_percent"]
        if (
            now_us < SERVED_S * 1_000_000
            or len(ended) < ASKED_MIN
            or served * 100 >= promised * len(ended)
        ):
            return None
        text = (
            f"{served} of {len(ended)} requests of good users were served within {SERVED_S} s; "
            f"the SLO is {promised} %. The last reason: {self.state.reason}."
        )
        return Violation(text, [], find_evidence(invoked))


INVARIANTS: tuple[type[Invariant], ...] = (AnyWindow, MeanRate, GoodServed, Accounted)
