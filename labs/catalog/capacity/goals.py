"""When a challenge is met. Each goal judges what was measured of every request."""

from typing import Any, ClassVar

import msgspec

from labs.catalog.capacity.service import DATABASE, KINDS, PAYMENT, POOL, SERVICE
from labs.engine.events import NoteEvent
from labs.engine.goals import NoteGoal, Window, WindowGoal
from labs.engine.simulation import Simulation
from labs.parts.clients.users import Users
from labs.parts.servers.elastic import Elastic

KNEE_PER_S, KNEE_MS = 470, 110
ORDER_MS, USUAL_PER_S = 1_000, 250
POOL_MAX, POOL_PER_S, POOL_MS = 12, 180, 150
MEASURED, ASKED = (1, 2, 4, 8), 32
NEAR_PERCENT = 5


class Steady(WindowGoal):
    """Base of goals that look at the last seconds: the throughput, and the mean p95 of one kind of
    request.
    """

    kind = "page"
    assumes: ClassVar[dict[str, Any]]  # parameters under which the numbers make sense

    class State(WindowGoal.State):
        sizes: tuple[str, ...] = ()  # the boxes that a student resized

    state: State

    def cited(self, simulation: Simulation) -> tuple[str, ...]:
        return ("ok.page_us.p99" if simulation.parameters["pages_percent"] else "ok.order_us.p99",)

    def judge(self, window: Window, simulation: Simulation) -> None:
        if any(simulation.parameters[name] != value for name, value in self.assumes.items()):
            return
        sizes = resized(simulation)
        if sizes != self.state.sizes:  # what was measured before says nothing of it
            self.state.sizes = sizes
            self.interrupt()
        served = sum(window[f"ok.{kind}_us.count"] for kind in KINDS)
        lasted = self.hold(window, served, window[f"ok.{self.kind}_us.p95"] // 1000)
        if obstacle := self.obstacle(simulation):
            self.interrupt(obstacle)
        elif lasted == 100:
            served, p95_ms = self.totals()
            percent, text = self.score(served // self.seconds, p95_ms // self.held, simulation)
            if percent == 100:
                self.reach(100, text, self.state.seqs[0], window.seq)
            else:
                self.fall_back(percent, text)

    def obstacle(self, simulation: Simulation) -> str:
        """Why this moment does not count; "" if it does."""
        raise NotImplementedError

    def score(self, per_s: int, p95_ms: int, simulation: Simulation) -> tuple[int, str]:
        """The progress that these numbers are worth, and its text."""
        raise NotImplementedError


def resized(simulation: Simulation) -> tuple[str, ...]:
    """The boxes to which a student gave another number of workers."""
    nodes = {id: simulation.processes[id].node for id in simulation.servers}
    return tuple(id for id, node in nodes.items() if isinstance(node, Elastic) and node.disk.size)


class FindKnee(Steady):
    assumes: ClassVar = {
        "load": "open",
        "images_percent": 30,
        "pages_percent": 60,
        "orders_percent": 10,
        "workers": 40,
        "connections": 12,
        "database_workers": 8,
        "database_ms": 20,
    }
    start = "Not yet measured for five seconds"

    def obstacle(self, simulation: Simulation) -> str:
        people = simulation.processes["people"].node
        if isinstance(people, Users) and people.is_changing(simulation.now_us):
            return "The load is still changing"
        return "A component was resized: start the run again" if self.state.sizes else ""

    def score(self, per_s: int, p95_ms: int, simulation: Simulation) -> tuple[int, str]:
        return 50 * (per_s >= KNEE_PER_S) + 50 * (p95_ms <= KNEE_MS), (
            f"{per_s} requests per second, and 95 % of the pages within {p95_ms} ms, over five "
            f"seconds; {KNEE_PER_S} within {KNEE_MS} ms are asked for"
        )


class NameBottleneck(Steady):
    assumes: ClassVar = {"monitoring": False, "orders_percent": 10, "payment_ms": 200}
    start = "No component has more workers yet"
    kind = "order"

    def obstacle(self, simulation: Simulation) -> str:
        return (
            "Two components were changed: start the run again" if len(self.state.sizes) > 1 else ""
        )

    def score(self, per_s: int, p95_ms: int, simulation: Simulation) -> tuple[int, str]:
        if not self.state.sizes:
            return self.percent, self.text
        return 100 if p95_ms <= ORDER_MS and per_s >= USUAL_PER_S else 25, (
            f"With another size of {self.state.sizes[0]}, 95 % of the orders took {p95_ms} ms over "
            f"five seconds; {ORDER_MS} ms are asked for"
        )


def connections(simulation: Simulation) -> int:
    pool = simulation.processes[POOL].node
    return len(pool.workers()) if isinstance(pool, Elastic) else 0


class SizePool(Steady):
    seconds = 3
    assumes: ClassVar = {
        "pages_percent": 100,
        "images_percent": 0,
        "orders_percent": 0,
        "database_ms": 20,
        "database_contention_percent": 2,
        "database_coherence_ppm": 4_000,
    }
    start = f"The pool has more than {POOL_MAX} connections"

    def obstacle(self, simulation: Simulation) -> str:
        if set(self.state.sizes) & {SERVICE, DATABASE, PAYMENT}:
            return "A component other than the pool was changed: start the run again"
        return self.start if connections(simulation) > POOL_MAX else ""

    def score(self, per_s: int, p95_ms: int, simulation: Simulation) -> tuple[int, str]:
        return 100 if per_s >= POOL_PER_S and p95_ms <= POOL_MS else 50, (
            f"With {connections(simulation)} connections {per_s} pages per second, 95 % of them "
            f"within {p95_ms} ms; {POOL_PER_S} within {POOL_MS} ms are asked for"
        )


class Predict(NoteGoal):
    start = "Measure the service with 1, 2, 4 and 8 workers"

    class State(msgspec.Struct):
        measured: tuple[int, ...] = ()
        predicted: int = 0
        seq: int = 0

    state: State

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        service = simulation.processes[SERVICE].node
        scales = simulation.parameters["service_coherence_ppm"]
        if note.node != SERVICE or not scales or service.disk.slower_percent != 100:
            return
        if note.name == "full":
            self.measured(note.fields["workers"], note.fields["per_s"], note.seq)
        elif note.name == "predicted" and note.fields["workers"] == ASKED:
            self.predicted(note.fields["per_s"], note.seq)

    def measured(self, workers: int, per_s: int, seq: int) -> None:
        state = self.state
        if workers == ASKED and state.predicted:
            off = abs(state.predicted - per_s) * 100 / per_s
            text = f"{state.predicted} per second were predicted, and {per_s} were measured"
            if off <= NEAR_PERCENT:
                self.reach(100, text, state.seq, seq)
            else:
                state.predicted = 0
                self.fall_back(0, f"{text}: start the run again")
                state.measured = (ASKED,)
        elif workers > MEASURED[-1] and not state.predicted:
            state.measured = (*state.measured, ASKED)
            self.fall_back(0, f"{workers} workers were measured before the prediction: start again")
        elif workers in MEASURED and workers not in state.measured and ASKED not in state.measured:
            state.measured = (*state.measured, workers)
            done = len(state.measured)
            self.fall_back(20 * done, f"{done} of {len(MEASURED)} sizes are measured")

    def predicted(self, per_s: int, seq: int) -> None:
        state = self.state
        if len(state.measured) < len(MEASURED) or ASKED in state.measured:
            return
        state.predicted, state.seq = per_s, seq
        self.fall_back(
            90, f"{per_s} per second are predicted; now give the service {ASKED} workers"
        )
