"""The objectives of the brief as a promise of a run, and the result of a rehearsal.

A run is a row of days: ordinary ones, and those that are rehearsed. A request belongs to the day
on which it began. A day is missed as soon as its error budget is spent, or when it is over.
"""

from __future__ import annotations

from typing import Any

import msgspec

from labs.catalog.studio.brief import ORDINARY, Brief, Day
from labs.catalog.studio.days import nodes
from labs.catalog.studio.invariants import late_jobs, lost_writes
from labs.catalog.studio.people import PATIENCE_US, People
from labs.catalog.studio.stores import Queue
from labs.catalog.studio.tally import ORDINARY_DAY, Tally
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.parts.box import LOOK_US

RECOVERY_US = PATIENCE_US  # after a rehearsal. The judge does not look at that time either.


class OpenDay(msgspec.Struct):
    """`harm`: the lost writes and late jobs of the run before it."""

    tally: Tally
    from_us: int
    until_us: int
    harm: tuple[int, int]

    def is_over(self, simulation: Simulation) -> bool:
        """Whether its requests have ended, and its jobs are done or late."""
        now_us, until_us = simulation.now_us, self.until_us
        if now_us < until_us:
            return False
        asked = (one.t_us for one in simulation.operations.values())
        if now_us < until_us + 2 * PATIENCE_US and any(t_us < until_us for t_us in asked):
            return False
        return not any(
            now_us <= job.due_us < until_us + queue.config.kinds[job.request.kind].later_s * 10**6
            for queue in nodes(simulation, Queue)
            for job in queue.disk.backlog.values()
        )


class ObjectivesMet(Invariant):
    name = "objectives-met"
    title = "The objectives are met"
    failure = "An objective is missed"
    text = "each day has the p99 and the availability that the brief demands"
    watches = frozenset()
    every_us = LOOK_US
    operations = True

    class State(msgspec.Struct):
        days: list[OpenDay] = []
        next_day_us: int = 0
        next_look_us: int = 0

    state: State

    def begin(self, simulation: Simulation, brief: Brief, day: Day, from_us: int) -> None:
        """A day that is cut short by this one gets no result."""
        state, until_us = self.state, from_us + day.seconds * 10**6
        tally = Tally.of(brief, day)
        state.days = [one for one in state.days if one.until_us <= from_us]
        state.days.append(OpenDay(tally, from_us, until_us, _harm(simulation)))
        state.next_day_us = until_us + (0 if day.name == ORDINARY else RECOVERY_US)

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome == "info":  # the people were removed
            return None
        while invoked.t_us >= self.state.next_day_us:
            brief = simulation.processes[invoked.process].node.config.brief
            self.begin(simulation, brief, ORDINARY_DAY, self.state.next_day_us)
        for day in self.state.days:
            if day.from_us <= invoked.t_us < day.until_us:
                took_us, began_us = simulation.now_us - invoked.t_us, invoked.t_us - day.from_us
                day.tally.count(invoked.f, took_us, outcome, value, began_us)
        # a broken promise gets no ticks, and rehearsals still need their results
        is_due = self.violated and simulation.now_us >= self.state.next_look_us
        return self.tick(simulation) if is_due else None

    def tick(self, simulation: Simulation) -> Violation | None:
        self.state.next_look_us = simulation.now_us + LOOK_US
        crowds, violation = list(nodes(simulation, People)), None
        for day in list(self.state.days) if crowds else ():
            tally, is_over = day.tally, day.is_over(simulation)
            is_decided = is_over or tally.is_budget_spent(crowds[0].config.brief)
            if missed := tally.missed() if is_decided else []:
                text = " ".join([f"{self.failure}: “{_title(day)}” fails.", *missed])
                violation = Violation(text, [one.config.id for one in crowds], [])
            if tally.day.name != ORDINARY:
                outcome, text = _result(simulation, day) if is_over else _interim(day, missed)
                crowds[0].disk.rehearsal = {"rehearsal": outcome, "rehearsal_text": text}
                if is_over:
                    simulation.note(crowds[0].config.id, "rehearsed", {"result": text})
            if is_over:
                self.state.days.remove(day)
        return violation


def _title(day: OpenDay) -> str:
    return day.tally.day.title or day.tally.day.name


def _harm(simulation: Simulation) -> tuple[int, int]:
    return sum(lost_writes(simulation).values()), sum(late_jobs(simulation).values())


def _interim(day: OpenDay, missed: list[str]) -> tuple[str, str]:
    until = f"“{_title(day)}” lasts until {day.until_us / 10**6:.0f} s"
    if missed:
        return "missed", " ".join([f"{until}, and can no longer be met.", *missed])
    return "under way", f"{until}. The result follows when its requests and jobs are done."


def _result(simulation: Simulation, day: OpenDay) -> tuple[str, str]:
    tally, wanted = day.tally, day.tally.objectives
    harm = (max(0, now - before) for now, before in zip(_harm(simulation), day.harm, strict=True))
    if missed := tally.missed(*harm) if tally.asked else ["Nobody sent a request."]:
        return "missed", " ".join([f"“{_title(day)}” failed.", *missed])
    return "met", (
        f"“{_title(day)}” had a p99 of {tally.p99_ms():,} ms (limit {wanted.p99_ms:,}), and "
        f"{tally.availability()[0]:g} % were served (at least {wanted.availability_percent:g})."
    )
