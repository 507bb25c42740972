"""What a pipeline guarantees. The checkers keep their own record of events and effects, and do not
trust what a ledger believes it has seen.
"""

from collections.abc import Iterator

import msgspec

from labs.catalog.pipeline.cluster import broker_of, settings_of, under_way
from labs.catalog.pipeline.config import BANK, SHOP, service_of
from labs.catalog.pipeline.messages import ORDER, Event
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

REMEMBERED_MAX = 200  # effects of one service
LATE_US = 10_000_000

type Told = tuple[
    Event, int
]  # an event of the shop, and the seq of the change of state that shows it


class OfEffects(Invariant):
    watches = frozenset({"effects"})

    class State(msgspec.Struct):
        done: dict[str, dict[int, int]] = {}  # ledger -> id of the event -> seq of its effect
        latest: dict[str, Told] = {}  # ledger and key -> the effect with the highest sequence

    state: State

    def earlier_effect(self, process: Process, event: Event) -> int | None:
        """Records the effect. Returns the seq of the same effect before, if there was one."""
        done = self.state.done.setdefault(process.id, {})
        before = done.get(event.id)
        done[event.id] = process.state_seq
        if len(done) > REMEMBERED_MAX:
            del done[next(iter(done))]
        return before


class EffectOnce(OfEffects):
    name = "effect-once"
    title = "No effect happens twice"
    failure = "An event took effect twice"
    text = "no service acts twice on the same event"

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        event = process.node.disk.newest
        if event is None or (before := self.earlier_effect(process, event)) is None:
            return None
        text = f"{process.id} acted twice on {event.title}."
        if process.id == BANK and event.kind == ORDER:
            text = f"A card was charged twice: 2 × {event.euros} euros for {event.title}."
        return Violation(text, [process.id], [before, process.state_seq])


class InOrder(OfEffects):
    name = "in-order"
    title = "Each customer's events stay in order"
    failure = "An event overtook an earlier one"
    text = "the events of one customer take effect in the order in which they happened"

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        event = process.node.disk.newest
        if event is None or self.earlier_effect(process, event) is not None:
            return None
        line, told = f"{process.id} {event.customer}", (event, process.state_seq)
        latest, seq = self.state.latest.get(line, told)
        if latest.id > event.id:
            text = f"{process.id} handled {latest.title} before {event.title}."
            return Violation(text, [process.id], [seq, process.state_seq])
        self.state.latest[line] = told
        return None


class OfOwedEffects(Invariant):
    watches = frozenset({"announced", "effects"})
    every_us = 500_000

    class State(msgspec.Struct):
        owed: dict[str, dict[int, Told]] = {}  # service -> id -> an event without an effect there

    state: State

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        event = process.node.disk.newest
        if event and process.id == SHOP:
            for service in settings_of(simulation).groups:
                self.state.owed.setdefault(service, {})[event.id] = (event, process.state_seq)
        elif event:
            self.state.owed.get(service_of(process.id), {}).pop(event.id, None)
        return None

    def owed(self, simulation: Simulation) -> Iterator[tuple[str, Told, bool]]:
        """Service, event, and whether the event is still under way."""
        for service, owed in self.state.owed.items():
            coming = under_way(simulation, service) if owed else ()
            for id, told in list(owed.items()):
                yield service, told, id in coming


class NothingLost(OfOwedEffects):
    name = "nothing-lost"
    title = "No event is lost"
    failure = "An event was lost"
    text = "each accepted event has taken effect, is on its way, or is a dead letter"

    def tick(self, simulation: Simulation) -> Violation | None:
        broker = broker_of(simulation)
        for service, (event, seq), coming in self.owed(simulation):
            if broker and not coming and all(one.id != event.id for one in broker.dead(service)):
                text = f"The shop accepted {event.title}, but {service} will never act on it."
                return Violation(text, [SHOP], [seq])
        return None


class InTime(OfOwedEffects):
    name = "in-time"
    title = "No event waits too long"
    failure = "An event waits too long"
    text = f"no event is on its way for more than {LATE_US // 1_000_000} s"

    def tick(self, simulation: Simulation) -> Violation | None:
        for service, (event, seq), coming in self.owed(simulation):
            if not coming:
                del self.state.owed[service][event.id]
            elif simulation.now_us - event.happened_us > LATE_US:
                text = f"After {LATE_US // 1_000_000} s, {service} has not handled {event.title}."
                return Violation(text, [SHOP], [seq])
        return None


INVARIANTS = (NothingLost, EffectOnce, InOrder, InTime)
