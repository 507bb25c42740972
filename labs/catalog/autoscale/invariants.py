"""What the fleet promises to its users, and to those who pay for it."""

from typing import Any

import msgspec

from labs.catalog.autoscale.service import CONTROLLER, FRONT, WORKERS, controller
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts import pricing
from labs.parts.autoscaling.fleet_balancer import FleetBalancer
from labs.parts.objectives.invariants import Accounted, Recent, find_evidence

LOOK_US = 500_000
SHORT_LOOKS = 16  # so many in a row without enough replicas: a start takes six of them
BUDGET_LOOKS = 40  # the bill is for so long a time
OUTAGE_S, OUTAGE_PERCENT, OUTAGE_LEAST = 2, 10, 20
TURNS, TURNS_S = 4, 30


def per_replica(simulation: Simulation) -> float:
    """Requests a second that one can serve."""
    return WORKERS * 1000 / float(simulation.parameters["work_ms"])


def serving(simulation: Simulation) -> int:
    """Replicas that are ready and run."""
    places = controller(simulation).memory.places
    return sum(
        place.ready and place.runs and simulation.processes[id].status == UP
        for id, place in places.items()
    )


class EnoughReady(Invariant):
    name = "enough-ready"
    title = "Enough replicas are ready"
    failure = "Too few replicas are ready"
    text = (
        f"there are never more requests than the ready replicas can serve for "
        f"{SHORT_LOOKS // 2} seconds in a row"
    )
    watches = frozenset()
    every_us = LOOK_US

    class State(msgspec.Struct):
        short: int = 0  # looks in a row

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        front = simulation.processes[FRONT]
        assert isinstance(front.node, FleetBalancer)
        if front.status != UP or simulation.processes[CONTROLLER].status != UP:
            self.state.short = 0
            return None
        rate_per_s, ready = front.node.memory.told[0], serving(simulation)
        able_per_s = ready * per_replica(simulation)
        self.state.short = self.state.short + 1 if rate_per_s > able_per_s else 0
        if self.state.short < SHORT_LOOKS:
            return None
        text = (
            f"{rate_per_s} requests per second arrive, and the {ready} ready replicas can serve "
            f"{able_per_s:.0f}."
        )
        return Violation(text, [FRONT, CONTROLLER], [front.state_seq])


class Budget(Invariant):
    name = "budget"
    title = "The bill stays within the budget"
    failure = "The budget is exceeded"
    text = f"the replicas of any {BUDGET_LOOKS // 2} seconds cost no more than the budget allows"
    watches = frozenset()
    every_us = LOOK_US

    class State(msgspec.Struct):
        running: tuple[int, ...] = ()

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        running = controller(simulation).memory.told[1]
        self.state.running = (*self.state.running, running)[-BUDGET_LOOKS:]
        if len(self.state.running) < BUDGET_LOOKS:
            return None
        running = sum(self.state.running)
        dollars = pricing.estimate_running_dollars(pricing.SERVER, running) // BUDGET_LOOKS
        budget = simulation.parameters["budget_dollars"]
        if dollars <= budget:
            return None
        text = f"At the price of the last 20 seconds a month costs ${dollars}, not ${budget}."
        return Violation(text, [CONTROLLER], [simulation.processes[CONTROLLER].state_seq])


class SafeUpdate(Invariant):
    name = "safe-update"
    title = "No outage during an update"
    failure = "The update causes an outage"
    text = (
        f"while two versions run, at most {OUTAGE_PERCENT} % of the requests of any {OUTAGE_S} "
        f"seconds fail"
    )
    watches = frozenset()
    operations = True

    class State(Recent):
        pass

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        all, failed = self.state.add(simulation.now_us, OUTAGE_S, outcome != "ok")
        if outcome == "ok" or all < OUTAGE_LEAST or failed * 100 <= all * OUTAGE_PERCENT:
            return None
        places = controller(simulation).memory.places.values()
        if len({place.version for place in places if place.runs}) < 2:
            return None
        text = f"{failed} of {all} requests failed within {OUTAGE_S} seconds: {value}."
        return Violation(text, [CONTROLLER], find_evidence(invoked))


class Steady(Invariant):
    name = "steady"
    title = "The number of replicas does not flap"
    failure = "The number of replicas flaps"
    text = f"it turns from up to down, or back, fewer than {TURNS} times within {TURNS_S} seconds"
    watches = frozenset({"replicas"})

    class State(msgspec.Struct):
        last: int = 0
        rises: bool = True
        turns: tuple[int, ...] = ()  # when

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        state, replicas = self.state, controller(simulation).replicas()
        if not state.last or replicas == state.last:
            state.last = replicas
            return None
        rises, state.last = replicas > state.last, replicas
        if rises == state.rises:
            return None
        state.rises = rises
        since_us = simulation.now_us - TURNS_S * 1_000_000
        state.turns = (*(at_us for at_us in state.turns if at_us > since_us), simulation.now_us)
        if len(state.turns) < TURNS:
            return None
        text = f"The number of replicas turned {TURNS} times within {TURNS_S} seconds."
        return Violation(text, [CONTROLLER], [simulation.processes[CONTROLLER].state_seq])

    every_us = LOOK_US


INVARIANTS = (EnoughReady, Budget, SafeUpdate, Steady, Accounted)
