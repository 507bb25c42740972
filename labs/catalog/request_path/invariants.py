"""What the site promises: pages in time on every continent, no box that all depend on, and a bill
within its limit.
"""

import msgspec

from labs.catalog.request_path.site import CONTINENTS, country
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.clients.browsers import PAGE
from labs.parts.objectives.invariants import Accounted
from labs.parts.servers.regional import Regional

SPAN_US = 5_000_000
LATE_PERCENT = 5
PAGES_MIN = 20
# so long after a loss, all have heard of it: two probes, and the time to live of an address
GRACE_US = 8_000_000
IN_A_ROW = 5


class LatencyBudget(Invariant):
    """Judged every five seconds for each continent. The first five are left out: caches are empty
    then.
    """

    name = "latency-budget"
    title = "Latency budget"
    failure = "Pages are too late"
    text = "on every continent, the p95 latency of pages is within the budget"
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        span: int = 0
        ended: dict[str, int] = {}  # by continent, in this span
        late: dict[str, int] = {}

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: object, simulation: Simulation
    ) -> Violation | None:
        if invoked.f != PAGE:
            return None
        state, now_us, found = self.state, simulation.now_us, None
        budget_ms = simulation.parameters["budget_ms"]
        if now_us // SPAN_US != state.span:
            found = self.judge(budget_ms) if state.span else None
            state.span, state.ended, state.late = now_us // SPAN_US, {}, {}
        place = country(invoked.process)
        is_late = outcome != "ok" or now_us - invoked.t_us > 1000 * budget_ms
        state.ended[place] = state.ended.get(place, 0) + 1
        state.late[place] = state.late.get(place, 0) + is_late
        return found

    def judge(self, budget_ms: int) -> Violation | None:
        """The span that is over."""
        for place, ended in self.state.ended.items():
            late = self.state.late[place]
            if ended >= PAGES_MIN and 100 * late > LATE_PERCENT * ended:
                text = (
                    f"{late} of {ended} pages in {CONTINENTS[place]} took longer than {budget_ms} "
                    f"ms, or failed."
                )
                return Violation(text, [], [])
        return None


class NoSingleBox(Invariant):
    """It is put to the test when one box is lost. People get eight seconds to find another way."""

    name = "no-single-box"
    title = "No single point of failure"
    failure = "One failed component takes the site down"
    text = "while any one component is down, visitors still get their pages"
    watches = frozenset()
    every_us = 500_000
    operations = True

    class State(msgspec.Struct):
        lost: str = ""  # the only box that is away
        since_us: int = 0
        failures: dict[str, int] = {}  # in a row, by continent

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        away = [id for id in simulation.servers if simulation.processes[id].status != UP]
        lost = away[0] if len(away) == 1 else ""
        if lost != self.state.lost:
            self.state.lost, self.state.since_us = lost, simulation.now_us
            self.state.failures = {}
        return None

    def ended(
        self, invoked: OperationEvent, outcome: str, value: object, simulation: Simulation
    ) -> Violation | None:
        state, place = self.state, country(invoked.process)
        if not state.lost or invoked.f != PAGE or invoked.t_us < state.since_us + GRACE_US:
            return None
        state.failures[place] = 0 if outcome == "ok" else state.failures.get(place, 0) + 1
        if state.failures[place] < IN_A_ROW:
            return None
        text = f"Without {state.lost}, nobody in {CONTINENTS[place]} gets a page: {value}."
        return Violation(text, [state.lost], [])


class Bill(Invariant):
    """It is added up twice a second, when a request ends, and measured for the chart."""

    name = "bill"
    title = "Bill"
    failure = "The bill is too high"
    text = "a month costs no more than the limit"
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        next_us: int = 0

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: object, simulation: Simulation
    ) -> Violation | None:
        if simulation.now_us < self.state.next_us:
            return None
        self.state.next_us = simulation.now_us + 500_000
        dollars, limit = bill_dollars(simulation), simulation.parameters["bill_max"]
        simulation.metrics.measure("bill_dollars", dollars)
        if simulation.now_us < SPAN_US or dollars <= limit:
            return None
        return Violation(f"A month like this costs ${dollars:,}; the limit is ${limit:,}.", [], [])


def bill_dollars(simulation: Simulation) -> int:
    """What a month costs, of all boxes."""
    nodes = [process.node for process in simulation.processes.values()]
    return sum(node.memory.cost for node in nodes if isinstance(node, Regional))


INVARIANTS: tuple[type[Invariant], ...] = (Accounted, LatencyBudget, NoSingleBox, Bill)
