"""Generates schedules for any exercise from what its task announces.

A run has a few rounds, and a round a few requests for one key, so that they collide. Faults are
tied to requests: one begins with a request or after a step of a node, and usually ends around a
later request. So an operation is interrupted halfway, and a late message lands inside another one.

Some bugs need several faults at once, and others are hidden by them. Each round therefore draws its
own `Habits`: a subset of the faults, the clients, their pace and their nodes (swarm testing).
The result is an ordinary case, which the shrinker and the story treat like any other.

Sources: Groce and others, "Swarm Testing", ISSTA 2012; Burckhardt and others, "A Randomized
Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS 2010.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Any

from msgspec.structs import replace

from labs.engine.faults import words
from labs.engine.rng import Rng, seed_of
from labs.exercises.cases import Call, Case, Draw, Fault, Trigger, names
from labs.exercises.definition import Test, counted
from labs.exercises.fault_kinds import (
    ABSENCES,
    CLOCKS,
    MS,
    RESTARTS,
    STALLS,
    Aim,
    Kind,
    list_kinds,
    set_clock,
    split,
)
from labs.exercises.message_faults import MESSAGE_FAULTS
from labs.exercises.triggers import AWAIT

ACTIONS = (AWAIT, *MESSAGE_FAULTS)  # for the exercise's own

ROUND_US_MAX = 4500 * MS  # for its requests
FAULT_US_MAX = 3500 * MS
# Between two requests: none, within an operation, and around the usual timeouts and leases.
GAPS_MS = ((0, 0), (5, 60), (80, 300), (400, 750), (600, 1000), (1000, 1300), (2000, 2300))
TRIGGERS = (
    None,
    *(Trigger("steps", number) for number in (1, 1, 2, 2, 2, 3)),
    Trigger("types", 2),
    Trigger("answers", 1),
)
# From a later request to a fault's end: just before it, inside it, or after it.
ENDINGS_MS = ((-1, -1), (-1, -1), (10, 80), (80, 600))
VALUE_MAX = 999
SPARE_VALUES = 24  # for the last requests, and because some are drawn twice
PROBES, PROBE_US = 2, 300 * MS  # at the end of a round
NEVER, SELDOM, SOMETIMES, ALWAYS = (False,), (True, False, False, False), (True, False), (True,)


@dataclass(frozen=True, slots=True, kw_only=True)
class Slot:
    """What an exercise makes a request of."""

    draw: Draw
    at_us: int
    client: str
    node: str
    key: str
    changes: bool  # or else the request only looks at the state
    value: int  # that no other slot of the run has
    earlier: Sequence[Call]  # the changes so far

    def call(self, f: str, key: str = "", value: Any = None, node: str = "") -> Call:
        return Call(self.at_us, self.client, node or self.node, f, key, value)


@dataclass(frozen=True, slots=True)
class Style:
    """Faults of one style strike the same step of several requests."""

    kind: Kind
    trigger: Trigger | None
    ending_ms: tuple[int, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Habits:
    """Of one round. Each request picks from these, so what is listed twice is twice as likely."""

    clients: Sequence[str]
    nodes: Sequence[str]
    gaps_ms: Sequence[tuple[int, int]]
    changes: Sequence[bool]  # after the first few requests, which all do
    moves: Sequence[bool]  # whether a request goes to another node than the last one
    abandons: Sequence[bool]  # whether the node that they have left is then away
    styles: Sequence[Style | None]
    clocks: Sequence[bool]  # whether its node's clock is set


@dataclass(frozen=True, slots=True, kw_only=True)
class Generated(Test):
    """`operations` is about the most that a run has before its last requests."""

    name: str = "generated"
    title: str = "Generated schedules"
    clients: int = 8
    operations: int = 24
    request: Callable[[Slot], Call]
    faults: tuple[str, ...]
    sizes: tuple[int, ...] = (3,)
    rounds: int = 3
    services: tuple[str, ...] = ()
    selectors: tuple[str, ...] = ()  # that requests and faults are aimed at too
    ready_us: int = 100 * MS
    settle_us: int = 100 * MS  # after which the task demands progress again

    @property
    def plan(self) -> tuple[str, ...]:
        sizes = " or ".join(map(str, sorted(set(self.sizes))))
        return (
            f"{counted(self.seeds, 'run')} with {sizes} nodes, in which requests collide.",
            f"Each has some of these faults, also inside a request: {words(self.faults)}.",
            *(["That includes messages to and from services."] if self.services else []),
            "Last, there is a request for every node when the faults have ended.",
        )

    def case(self, seed: int) -> Case:
        rng = Rng(seed_of("generated", seed))
        nodes = self.sizes[rng.between(0, len(self.sizes) - 1)]
        draft = _Draft(self, Case(seed=seed, nodes=nodes), rng)
        for _ in range(draft.draw.pick((1, *[self.rounds] * 3))):
            draft.add_round()
        draft.add_last_requests()
        return draft.finish()

    def extend(self, case: Case, seed: int) -> Case:
        """With another request or fault, for a search near a schedule that has found a bug."""
        rng = Rng(seed_of("extended", seed))
        call = case.calls[rng.between(0, len(case.calls) - 1)]
        room_us = rng.between(*GAPS_MS[rng.between(0, len(GAPS_MS) - 1)]) * MS
        draft = _Draft(self, replace(case.moved(call.at_us + 1, room_us), seed=seed), rng)
        if len(case.faults) > 0 and draft.draw.pick((True, False, False)):
            draft.restyle_fault()
        else:
            draft.add_beside(call, room_us)
        return draft.finish()


class _Draft:
    """A case while it is drawn."""

    def __init__(self, test: Generated, case: Case, rng: Rng) -> None:
        self.test, self.case, self.now_us = test, case, test.ready_us
        nodes, clients = names("n", case.nodes), names("c", test.clients)
        self.draw = draw = Draw(rng=rng, nodes=nodes, clients=clients, operations=0, busy_us=0)
        self.kinds = list_kinds(test.faults)
        self.calls, self.faults = list(case.calls), list(case.faults)
        self.changes = [call for call in case.calls if call.value is not None]
        used = str([call.value for call in self.changes])
        drawn = dict.fromkeys(
            (0, *(rng.between(1, VALUE_MAX) for _ in range(test.operations + SPARE_VALUES)))
        )
        self.values = draw.sample([value for value in drawn if str(value) not in used], len(drawn))
        self.keys = list("zyxw")
        self.key = self.keys.pop()
        self.moments_us: list[int] = []  # of this round's requests

    def finish(self) -> Case:
        calls = sorted(self.calls, key=lambda call: call.at_us)
        faults = sorted(self.faults, key=lambda fault: fault.at_us)
        return replace(self.case, calls=tuple(calls), faults=tuple(faults))

    def draw_habits(self) -> Habits:
        draw, test, pick = self.draw, self.test, self.draw.pick
        styles = [Style(pick(self.kinds), pick(TRIGGERS), pick(ENDINGS_MS)) for _ in range(3)]
        return Habits(
            clients=draw.sample(draw.clients, pick((1, 2, 3, test.clients, test.clients))),
            nodes=(*draw.nodes, *test.selectors * pick((1, 3))),
            gaps_ms=[pick(GAPS_MS) for _ in range(pick((2, 3)))],
            changes=pick((NEVER, NEVER, SELDOM, SOMETIMES)),
            moves=pick((SELDOM, SOMETIMES, SOMETIMES, ALWAYS)),
            abandons=pick((NEVER, SOMETIMES, ALWAYS)),
            styles=(*styles[: pick((1, 1, 2, 3))], *[None] * pick((0, 1, 1, 2))),
            clocks=pick((NEVER, SELDOM)) if CLOCKS in test.faults else NEVER,
        )

    def add_round(self) -> None:
        draw, habits = self.draw, self.draw_habits()
        if self.calls and self.keys and draw.pick((True, True, False)):
            self.key = self.keys.pop()
        self.moments_us = self.draw_moments_us(habits)
        faults_before = len(self.faults)
        node, first_changes = draw.pick(habits.nodes), draw.pick((1, 1, 2, 2, 3))
        for number, at_us in enumerate(self.moments_us):
            self.now_us = at_us
            if number and draw.pick(habits.moves):
                node = self.move(node, habits)
            self.add_call(habits.clients, node, number < first_changes or draw.pick(habits.changes))
            self.add_faults(node, habits, is_first=number == 0)
        self.follow_up(self.faults[faults_before:])
        self.add_probes(node)

    def add_beside(self, call: Call, room_us: int) -> None:
        draw, habits = self.draw, self.draw_habits()
        self.now_us, self.key = call.at_us, call.key or self.key
        self.moments_us = sorted(one.at_us for one in self.calls)
        node = call.node if call.node in habits.nodes else draw.pick(draw.nodes)
        if is_new := draw.pick(SOMETIMES):
            if draw.pick(SELDOM):
                self.calls.remove(call)
            else:
                self.now_us += draw.pick((0, draw.time_us(0, room_us), room_us))
            node = draw.pick((node, draw.pick(habits.nodes)))
            self.add_call(draw.pick(((call.client,), draw.clients)), node, draw.pick(SOMETIMES))
        if not is_new or draw.pick(SOMETIMES):
            self.add_faults(node, habits, is_first=True)
            self.follow_up(self.faults[len(self.case.faults) :])
        if draw.pick(SOMETIMES):
            self.add_probes(node)
        if draw.pick(SOMETIMES):
            self.add_last_requests()

    def restyle_fault(self) -> None:
        """Another kind of fault strikes the same node at about the same time."""
        pick = self.draw.pick
        old = self.faults.pop(self.draw.rng.between(0, len(self.faults) - 1))
        node = pick(self.draw.nodes) if old.node in ("", "all") else old.node
        self.now_us, self.moments_us = old.at_us, sorted(call.at_us for call in self.calls)
        self.faults += pick(self.kinds)(self.aim(node, pick(TRIGGERS), pick(ENDINGS_MS)))

    def wait_for_calm(self) -> None:
        self.now_us = max(self.now_us, self.finish().last_us) + 20 * MS

    def draw_moments_us(self, habits: Habits) -> list[int]:
        draw, most = self.draw, self.test.operations // self.test.rounds - PROBES
        gaps_ms = (draw.pick(habits.gaps_ms) for _ in range(draw.rng.between(2, most - 1)))
        offsets_us = accumulate((draw.rng.between(*ms) * MS for ms in gaps_ms), initial=0)
        return [self.now_us + us for us in offsets_us if us <= ROUND_US_MAX]

    def move(self, node: str, habits: Habits) -> str:
        """The node that the requests move on to."""
        pick = self.draw.pick
        if pick(habits.abandons):
            kind = pick([kind for kind in self.kinds if kind in ABSENCES] or self.kinds)
            trigger = Trigger("steps", 1) if kind in STALLS and pick(SOMETIMES) else None
            self.faults += kind(self.aim(node, trigger, pick(ENDINGS_MS)))
        return pick([id for id in habits.nodes if id != node] or [node])

    def add_faults(self, node: str, habits: Habits, is_first: bool) -> None:
        """Of the request that was just added. The first of a round always has one."""
        pick = self.draw.pick
        if style := habits.styles[0] if is_first else pick(habits.styles):
            victim = pick((*[node] * 4, pick(habits.nodes)))
            self.faults += style.kind(self.aim(victim, style.trigger, style.ending_ms))
        if pick(habits.clocks):
            earlier_us = [us for us in self.moments_us if us < self.now_us]
            restarts = RESTARTS in self.test.faults and pick(SOMETIMES)
            self.faults += set_clock(self.aim(node, None, (0, 0)), earlier_us, restarts)

    def follow_up(self, faults: Sequence[Fault]) -> None:
        """What a late message or a node that wakes up has broken may soon heal, so look at once."""
        draw, ends_us = self.draw, sorted({fault.end_us for fault in faults if fault.lasts_us})
        for end_us in draw.sample(ends_us, draw.pick((0, 1, 2))):
            self.now_us = end_us + draw.time_us(MS, 150 * MS)
            self.add_call(draw.clients, draw.pick(draw.nodes), changes=False)

    def add_probes(self, node: str) -> None:
        """Look at the damage from several sides: one node after another is cut off."""
        self.wait_for_calm()
        nodes = self.draw.sample(self.draw.nodes, PROBES)
        cuts = split in self.kinds and self.draw.pick(SOMETIMES)
        for asked, absent in zip([node, *nodes], nodes, strict=False):
            self.add_call(self.draw.clients, asked, changes=False)
            if cuts and asked != absent:
                self.faults.append(
                    Fault(self.now_us, PROBE_US - MS, "partition", {"nodes": [absent]})
                )
            self.now_us += PROBE_US

    def add_last_requests(self) -> None:
        """They show what was lost, and whether a node is stuck."""
        self.wait_for_calm()
        self.now_us += self.test.settle_us
        for node in self.draw.nodes:
            self.now_us += 10 * MS
            self.add_call(self.draw.clients, node, changes=False)
        self.add_call(self.draw.clients, self.draw.pick(self.draw.nodes), changes=True)

    def add_call(self, clients: Sequence[str], node: str, changes: bool) -> None:
        """Mostly by the client that has waited longest, because a busy one would send late."""
        last = {call.client: place for place, call in enumerate(self.calls)}
        rested = min(clients, key=lambda client: last.get(client, -1))
        slot = Slot(
            draw=self.draw,
            at_us=self.now_us,
            client=self.draw.pick((rested, rested, rested, self.draw.pick(clients))),
            node=node,
            key=self.key,
            changes=changes,
            value=self.values.pop(),
            earlier=self.changes,
        )
        self.calls.append(self.test.request(slot))
        if changes:
            self.changes.append(self.calls[-1])

    def aim(self, node: str, trigger: Trigger | None, ending_ms: tuple[int, int]) -> Aim:
        """From now until around a later request of the round, or else for any time."""
        draw, at_us = self.draw, self.now_us
        later_us = [us for us in self.moments_us if at_us + 70 * MS < us < at_us + FAULT_US_MAX]
        if later_us and not draw.pick(SELDOM):
            request_us = draw.pick((later_us[0], draw.pick(later_us)))
            end_us = request_us + draw.rng.between(*ending_ms) * MS
        else:
            end_us = at_us + draw.time_us(100 * MS, draw.pick((700, 1500, 3000)) * MS)
        peers = [id for id in (*draw.nodes, *self.test.services) if id != node]
        return Aim(draw=draw, node=node, at_us=at_us, end_us=end_us, trigger=trigger, peers=peers)
