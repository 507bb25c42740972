"""Fast pages, placements that survive the loss of a region, and a failover without overload."""

from typing import ClassVar

import msgspec

from labs.catalog.geo import messages as m
from labs.catalog.geo.actions import placed, running_in
from labs.catalog.geo.invariants import members
from labs.catalog.geo.page import User
from labs.catalog.geo.placement import LIMIT_MS
from labs.catalog.geo.settings import CAPACITY, CODE, POLICY, REPLICA
from labs.engine.actions import ScriptEntry, at
from labs.engine.events import Event, NoteEvent, OperationEvent
from labs.engine.goals import Challenge, Goal, NoteGoal
from labs.engine.simulation import Simulation
from labs.engine.tunable import setting


def slow_page(simulation: Simulation) -> str:
    """Why the last pages of the cities miss the latency limit, if they do."""
    if setting(simulation, "queries") < 5:
        return "A page must have five queries."
    for id, process in simulation.processes.items():
        if isinstance(process.node, User):
            page_us, city = process.node.memory.page_us, m.title_of(m.region_of(id))
            if process.node.memory.timed_out:
                return f"Pages in {city} get no reply. They need running code and data."
            if not 0 < page_us <= LIMIT_MS * 1000:
                return f"Pages in {city} do not load within {LIMIT_MS} ms."
    return ""


def violated(name: str, simulation: Simulation) -> bool:
    return any(one.violated for one in simulation.invariants if one.name == name)


class FastPage(NoteGoal):
    start = "No page with five queries has loaded within 20 ms yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "loaded" or simulation.parameters["system"] != "page":
            return
        if note.fields["queries"] >= 5 and note.fields["ms"] <= 20:
            self.reach(100, f"The page loaded in {note.fields['ms']} ms.", note.seq)


class Streak(Goal):
    """So many requests in a row succeed while the system has no flaw."""

    watches = (OperationEvent,)
    done: ClassVar[str]
    system: ClassVar[str]
    requests: ClassVar[int]
    failing: ClassVar[str] = "Requests are failing."

    class State(msgspec.Struct):
        streak: int = 0

    state: State

    def flaw(self, simulation: Simulation) -> str:
        raise NotImplementedError

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, OperationEvent)
        if event.type == "invoke" or simulation.parameters["system"] != self.system:
            return
        flaw = self.flaw(simulation)
        if flaw or event.type != "ok":
            self.state.streak = 0
            self.fall_back(0, flaw or self.failing)
            return
        self.state.streak += 1
        if self.state.streak == self.requests:
            self.reach(100, self.done, event.seq)
        elif self.state.streak == 1:
            self.reach(50, "Requests succeed. They must keep doing so.")


class FastEverywhere(Streak):
    start = "The cities have not loaded a page yet."
    done = f"Pages load within {LIMIT_MS} ms in all four cities."
    system, requests = "cities", 20

    def flaw(self, simulation: Simulation) -> str:
        return slow_page(simulation)


class WithoutFrankfurt(Streak):
    start = "Frankfurt has not been lost yet."
    done = "The service works without Frankfurt."

    def flaw(self, simulation: Simulation) -> str:
        return self.start if running_in(m.HOME, simulation) else ""


class SurviveInEurope(WithoutFrankfurt):
    system, requests = "voters", 5
    failing = "Writes are failing, because they need a leader and three running voters."

    def flaw(self, simulation: Simulation) -> str:
        if violated("residency", simulation):
            return "Data has left Europe. Start again."
        if waiting := super().flaw(simulation):
            return waiting
        regions = [m.region_of(id) for id in members(simulation)]
        if 2 * max(map(regions.count, regions)) > len(regions):
            return "One region has a majority, so its loss would stop all writes."
        return "" if m.HOME in regions else "Frankfurt must have a voter."


class SurviveInTheEu(WithoutFrankfurt):
    """Its streak is longer than any timeout, so a client that gets no answers ends it."""

    system, requests = "shop", 40

    def flaw(self, simulation: Simulation) -> str:
        if violated("eu-residency", simulation):
            return "Customer data has left the EU. Start again."
        return super().flaw(simulation) or slow_page(simulation)


class NoOverload(WithoutFrankfurt):
    system, requests = "regions", 80
    failing = "Requests are failing, because they go to a region that is lost or full."

    def flaw(self, simulation: Simulation) -> str:
        capacity_rps = setting(simulation, "capacity_rps")
        is_larger = capacity_rps > simulation.parameters["capacity_rps"]
        flaw = "The regions have more capacity than at the start." if is_larger else ""
        return super().flaw(simulation) or flaw


def deploy(kind: str, *regions: str) -> tuple[ScriptEntry, ...]:
    return tuple(at(1, "deploy", kind=kind, region=region) for region in regions)


def three_voters_to(region: str) -> tuple[ScriptEntry, ...]:
    return tuple(at(1, "move", node=f"n{n}-{m.HOME}", region=region) for n in (3, 4, 5))


EDGE = CODE.at(1, "edge")
LOSE, LATE_LOSE = (at(second, "lose_region", region=m.HOME) for second in (3, 9))

CHALLENGES = (
    Challenge(
        name="fast-page",
        title="Load a page in 20 ms",
        goal=FastPage,
        scenario="page",
        brief="Serve a page with five queries to the user in Frankfurt within 20 ms.",
        hints=("A single round trip to Washington is too much. What still crosses the ocean?",),
        solution=(EDGE, REPLICA.at(1, True)),
        near_miss=(EDGE,),
    ),
    Challenge(
        name="fast-everywhere",
        title="Load pages within 50 ms in four cities",
        goal=FastEverywhere,
        scenario="cities",
        brief="Place two edge functions and two read replicas so that a page with five queries "
        "loads within 50 ms in Washington, Madrid, Frankfurt and Tokyo.",
        hints=(
            "A page pays once for the way to its code, and five times for the way to its data.",
            "Madrid and Frankfurt are only 29 ms apart.",
        ),
        solution=(*deploy("edge", m.HOME, "tokyo"), *deploy("replica", m.HOME, "tokyo")),
        near_miss=(*deploy("edge", "madrid", "tokyo"), *deploy("replica", m.HOME, "tokyo")),
    ),
    Challenge(
        name="survive-in-europe",
        title="Survive the loss of Frankfurt, within Europe",
        goal=SurviveInEurope,
        scenario="voters",
        parameters={"residency": True},
        brief="The data must stay in Europe, and Frankfurt must keep a voter. Place the voters so "
        "that writes would go on without any one region, and then lose Frankfurt.",
        hints=(
            "No region may have three of the five voters.",
            "Wait until the voters have moved, because moving them needs a quorum too.",
        ),
        solution=(at(1, "place", **placed("2+2+1")), LATE_LOSE),
        near_miss=(at(1, "place", **placed("2+3")), LATE_LOSE),
    ),
    Challenge(
        name="survive-in-the-eu",
        title="Lose Frankfurt, stay fast and stay in the EU",
        goal=SurviveInTheEu,
        scenario="shop",
        brief="Customer data must never be stored outside the EU. Prepare the shop, and then lose "
        "Frankfurt. Writes must go on, and pages must load within 50 ms in all three cities.",
        hints=(
            "London is nearest to Frankfurt, but it is not in the EU.",
            "Three voters must survive, and they can only move while there is a quorum.",
            "The page's code is lost with Frankfurt too. Put an edge function next to the data.",
        ),
        solution=(*three_voters_to("madrid"), *deploy("edge", "madrid"), LATE_LOSE),
        near_miss=(*three_voters_to("london"), *deploy("edge", "london"), LATE_LOSE),
    ),
    Challenge(
        name="no-overload",
        title="Lose a region without an overload",
        goal=NoOverload,
        scenario="regions",
        brief="Lose Frankfurt, and serve all users for four seconds without adding capacity.",
        hints=("Washington is nearest to Frankfurt's users. Has it room for all of them?",),
        solution=(POLICY.at(1, "capacity"), LOSE),
        near_miss=(CAPACITY.at(1, 900), LOSE),
    ),
)
