"""What a rate limit promises to the service behind it.

The gateways and the counter remember for a moment whom they let pass, and when. The checkers put
this together, so they see what all gateways do and not what each of them believes.
"""

from collections.abc import Iterator
from typing import Any

import msgspec

from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes
from labs.parts.rate_limits.gateway import Gateway, Rules
from labs.parts.rate_limits.keys import ALL
from labs.parts.rate_limits.limiter import BUCKETS, CONCURRENCY, compute_window_max
from labs.parts.rate_limits.peak_window import PeakWindow

LOOK_US = 100_000


def find_gateways(simulation: Simulation) -> dict[str, Gateway]:
    """Return the servers that limit or count requests, by id."""
    return find_nodes(simulation, Gateway)


def describe_owner(who: str) -> str:
    """Return a phrase such as ` of u7`, or "" if all requests share one count."""
    return "" if who == ALL else f" of {who}"


def get_rules(simulation: Simulation) -> Rules:
    """Return the rules, which all gateways share."""
    return next(iter(find_gateways(simulation).values())).rules()


class Passes(Invariant):
    """Base of what judges who passed and when. Rules that change begin a new count."""

    watches = frozenset()
    every_us = LOOK_US

    class State(msgspec.Struct):
        seen: dict[str, int] = {}  # server -> how many passes of it were read
        rules: str = ""

    state: Any

    def new_passes(self, simulation: Simulation) -> Iterator[tuple[int, str]]:
        """Return the time and the limit key of each request that passed since the last look."""
        state = self.state
        for id, node in find_gateways(simulation).items():
            memory = node.memory
            new = memory.passed - state.seen.get(id, 0)
            state.seen[id] = memory.passed
            if new > 0:
                yield from memory.passes[-new:]
            elif new < 0:  # it was started anew
                yield from memory.passes

    def changed(self, rules: Rules) -> bool:
        """Return whether the limit has changed since the last look."""
        told = f"{rules.limit} {rules.by} {rules.guests_share}"
        is_new: bool = self.state.rules != told
        self.state.rules = told
        return is_new

    def violation(self, text: str, simulation: Simulation) -> Violation:
        found = [
            (id, seq)
            for id in find_gateways(simulation)
            if (seq := simulation.processes[id].state_seq) > 0
        ]
        return Violation(text, [id for id, _ in found], [seq for _, seq in found])


class AnyWindow(Passes):
    """Also gives the chart of the busiest window its numbers."""

    name = "any-window"
    title = "The limit holds in every window"
    failure = "Too many requests pass in a short time"
    text = (
        "in any window, wherever it begins, no client gets more requests through than the limit "
        "plus the bucket's capacity"
    )
    operations = True

    class State(Passes.State):
        busiest: PeakWindow = msgspec.field(default_factory=PeakWindow)
        looked_us: int = 0

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        """Go on measuring after a violation, when nobody asks `tick` any longer."""
        if self.violated and simulation.now_us >= self.state.looked_us + LOOK_US:
            self.tick(simulation)
        return None

    def tick(self, simulation: Simulation) -> Violation | None:
        self.state.looked_us = simulation.now_us
        rules = get_rules(simulation)
        limit, window_us = rules.limit, rules.limit.window_us
        if self.changed(rules):
            self.state.busiest = PeakWindow()
        busiest = self.state.busiest
        for at_us, who in sorted(self.new_passes(simulation)):
            busiest.add(who, at_us, window_us)
        most, whose = busiest.take(simulation.now_us, window_us)
        if not most:
            return None
        simulation.metrics.measure("busiest", most)
        allowed = compute_window_max(limit)
        if allowed is None or most <= allowed:
            return None
        plus = f" and a bucket of {limit.burst}" if limit.rule in BUCKETS else ""
        return self.violation(
            f"{most} requests{describe_owner(whose)} passed within {window_us / 1e6:g} s; "
            f"the limit is {limit.requests}{plus}.",
            simulation,
        )


class MeanRate(Passes):
    """Cruz, "A Calculus for Network Delay", IEEE Transactions on Information Theory 37(1), 1991:
    traffic keeps a rate if a bucket that leaks at this rate never overflows. The bucket here has
    room for what a fixed window allows at its edge, so that every rule with one count keeps it.
    """

    name = "mean-rate"
    title = "The mean rate is kept"
    failure = "More than the mean rate passes"
    text = "in the long run, no client gets more requests per second through than its limit"

    class State(Passes.State):
        levels: dict[str, tuple[int, int]] = {}  # whose count -> when, and requests * window_us

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        rules, levels = get_rules(simulation), self.state.levels
        limit = rules.limit
        if self.changed(rules):
            levels.clear()
        if limit.rule == CONCURRENCY:
            return None
        room = 1 + max(2 * limit.requests, limit.burst if limit.rule in BUCKETS else 0)
        for at_us, who in sorted(self.new_passes(simulation)):
            before_us, level = levels.get(who, (at_us, 0))
            level = max(0, level - (at_us - before_us) * limit.requests) + limit.window_us
            levels[who] = (at_us, level)
            if level > room * limit.window_us:
                text = (
                    f"More requests{describe_owner(who)} pass than {limit.requests} in "
                    f"{limit.window_us / 1e6:g} s, and they have done so for some time."
                )
                return self.violation(text, simulation)
        return None
