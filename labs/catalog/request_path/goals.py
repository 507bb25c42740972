"""When a challenge is met. Pages are judged by what was measured of every one."""

from typing import ClassVar

import msgspec

from labs.catalog.request_path.invariants import bill_dollars
from labs.catalog.request_path.site import CONTINENTS, LAYERS, SLOW_LAYERS
from labs.engine.events import Event, FaultEvent, MetricEvent, NodeEvent
from labs.engine.goals import Goal, Window, WindowGoal
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.clients.browsers import Browsers
from labs.parts.pricing import estimate_month_dollars
from labs.parts.servers.regional import Regional

WINDOWS = 10  # of half a second
PAGES, FAILED = "ok.page_us.count", "fail.page_us.count"
P95 = {place: f"page_{place}_us.p95" for place in sorted(CONTINENTS)}


class InTime(WindowGoal):
    """For five seconds no page fails, and on every continent the mean p95 is within the limit."""

    limit_ms: ClassVar[int]
    dollars: ClassVar[int] = 0  # 0: the bill does not matter
    pages_min: ClassVar[int] = 0  # in a window
    without: ClassVar[str]  # the rule that must be off when the run begins
    start = "No five seconds in a row measured yet"
    cites = (FAILED, P95["sa"], PAGES)

    class State(msgspec.Struct):
        p95_us: dict[str, tuple[int, ...]] = {}  # by continent, of its last windows with a page
        people: tuple[int, ...] = ()  # who had come by the end of each of the last windows
        seqs: tuple[int, ...] = ()  # of the last counts of pages

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, MetricEvent) and event.name == PAGES:
            self.state.seqs = (*self.state.seqs, event.seq)[-WINDOWS:]
        super().observe(event, simulation)

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        if simulation.parameters[self.without]:
            return  # there would be nothing to do
        if FAILED in window:
            self.fall_back(0, "Pages fail")
        if FAILED in window or window[PAGES] < self.pages_min:
            state.p95_us, state.people = {}, ()
        if PAGES in window:
            state.people = (*state.people, arrived(simulation))[-WINDOWS - 1 :]
        for place, name in P95.items():
            if name in window:
                state.p95_us[place] = (*state.p95_us.get(place, ()), window[name])[-WINDOWS:]
        if P95["sa"] in window:
            self.compare(simulation)

    def compare(self, simulation: Simulation) -> None:
        state = self.state
        if len(state.people) <= WINDOWS or len(state.p95_us) < len(CONTINENTS):
            return
        means = {place: sum(of) // len(of) // 1000 for place, of in state.p95_us.items()}
        slowest = max(means, key=lambda place: means[place])
        dollars = usual_bill(simulation, state.people[-1] - state.people[0])
        text = f"Slowest is {CONTINENTS[slowest]} with {means[slowest]} ms; {self.limit_ms} ms are"
        text += " allowed"
        if self.dollars:
            text += f". A month costs ${dollars:,}; ${self.dollars:,} are allowed"
        in_time = sum(mean <= self.limit_ms for mean in means.values())
        is_cheap = not self.dollars or dollars <= self.dollars
        if in_time == len(means) and is_cheap:
            self.reach(100, text, state.seqs[0], state.seqs[-1])
        else:
            self.fall_back(20 * in_time, text)


def arrived(simulation: Simulation) -> int:
    nodes = [process.node for process in simulation.processes.values()]
    return sum(node.memory.arrived for node in nodes if isinstance(node, Browsers))


def usual_bill(simulation: Simulation, came: int) -> int:
    """What a month would cost if as many people came as usual. In the last windows `came` did, by
    chance a few more or less.
    """
    nodes = [process.node for process in simulation.processes.values()]
    rented = [node for node in nodes if isinstance(node, Regional) and node.disk.rented]
    fixed = sum(estimate_month_dollars(node.config.price, 0, 0, 1) for node in rented)
    usual: int = simulation.parameters["rate_per_s"] * len(CONTINENTS) * WINDOWS // 2
    return fixed + (bill_dollars(simulation) - fixed) * usual // max(1, came)


class NearPages(InTime):
    without = "cdn"
    limit_ms = 500


class LeastCost(InTime):
    without = "cdn"
    limit_ms = 320
    dollars = 3_000


class Relieved(InTime):
    without = "layers"
    limit_ms = 600
    pages_min = 25


class FoundLayer(Goal):
    start = "Nothing was rolled back yet"
    watches = (FaultEvent,)

    class State(msgspec.Struct):
        wrong: str = ""

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, FaultEvent)
        slow, _ = SLOW_LAYERS[simulation.parameters["release"]]
        if event.name != "roll_back" or not slow:
            return
        wrong = [id for id in event.args["node"] if not id.startswith(slow)]
        self.state.wrong = self.state.wrong or (wrong[0] if wrong else "")
        if self.state.wrong:
            self.fall_back(0, f"{self.state.wrong} was not the slow one: start the run again")
        elif event.args["node"]:
            self.reach(100, f"The {slow} layer had eaten the budget", event.seq)


def single_points(simulation: Simulation) -> list[str]:
    """The single points of failure: boxes to which some caller has no alternative for a page."""
    found = {
        call.servers[0]: None
        for process in simulation.processes.values()
        if isinstance(node := process.node, Regional) and node.disk.rented
        for call in node.calls()
        if len(call.servers) == 1 and (not call.kinds or "page" in call.kinds)
    }
    return sorted(found)


class Survived(WindowGoal):
    start = "No component was lost yet"
    watches = (NodeEvent, MetricEvent)
    cites = (PAGES, FAILED)

    class State(WindowGoal.State):
        lost: str = ""
        seq: int = 0
        failed: bool = False  # whether a page failed since the last window with a served one

    state: State

    def on_event(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        away = [id for id in simulation.servers if simulation.processes[id].status != UP]
        is_one = len(away) == 1 and away[0].rpartition("-")[0] in LAYERS
        state.lost, state.seq, state.failed = away[0] if is_one else "", event.seq, False
        self.interrupt()
        if is_one:
            self.fall_back(25, f"{state.lost} is lost; visitors must still get their pages")

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        state.failed |= FAILED in window
        if not state.lost or PAGES not in window:
            return
        lasted = self.hold(window)
        if state.failed:
            state.failed, lasted = False, 0
            self.interrupt()
        if not get_node(simulation, state.lost, Regional).disk.rented:
            self.fall_back(0, f"{state.lost} was not in use")
        elif single := single_points(simulation):
            self.fall_back(25, f"Pages still depend on {single[0]} alone")
        elif lasted == 100:
            text = (
                f"Pages go on without {state.lost}, and there is no other single point of failure"
            )
            self.reach(100, text, state.seq, window.seq)
