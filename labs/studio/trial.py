"""One run of the judge: a design, a day and a seed. Every request counts, not a sample."""

from __future__ import annotations

from collections import Counter
from itertools import groupby
from typing import Any

import msgspec
from msgspec.structs import asdict

from labs.catalog.studio import LAB, board, days
from labs.catalog.studio.brief import ORDINARY, Brief, Day
from labs.catalog.studio.design import Design
from labs.catalog.studio.invariants import lost_writes
from labs.catalog.studio.machine import Machine
from labs.catalog.studio.meter import month_bill
from labs.catalog.studio.people import PATIENCE_US, People
from labs.catalog.studio.stores import Queue
from labs.catalog.studio.tally import Tally
from labs.engine import limits
from labs.engine.simulation import Simulation
from labs.parts.box import LOOK_US
from labs.studio.causes import Evidence, Suspect, suspects
from labs.studio.verdict import DayResult

STEPS_MAX = 1_500_000  # messages and timers of one run


class Trial(msgspec.Struct, frozen=True):
    """`boxes`: id -> the meters and totals of its machines, summed when the day ended.
    `suspects`: of a missed day, the likeliest first.
    """

    result: DayResult
    boxes: dict[str, dict[str, int]]
    suspects: tuple[Suspect, ...] = ()


class _Counted(Simulation):
    """A run that records no events, and puts every request into one tally."""

    __slots__ = ("tally",)
    tally: Tally

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations[operation]
        self.tally.count(invoked.f, self.now_us - invoked.t_us, outcome, value, invoked.t_us)
        super().complete(operation, outcome, value)


def play(design: Design, brief: Brief, day: Day, seed: int, turn: int = 0) -> Trial:
    """`turn` chooses the zone, region or machine that is lost."""
    simulation = _Counted(LAB, board.parameters(design, brief), seed, record=False)
    simulation.metrics_us = limits.RUN_US_MAX  # one window for the whole day
    simulation.tally = Tally.of(brief, day)
    simulation.start()
    lost = [] if day.name == ORDINARY else days.begin(simulation, day, turn)
    end_us = day.seconds * 10**6
    whole = all(_run(simulation, t_us) for t_us in range(0, end_us + 1, LOOK_US))
    boxes = _meters(simulation)
    whole = whole and _drain(simulation, brief, end_us)
    result = _result(simulation, turn, whole, lost)
    if result.met:
        return Trial(result, boxes)
    machines = list(days.nodes(simulation, Machine))
    return Trial(result, boxes, suspects(Evidence(design, machines, simulation.tally, result)))


def _run(simulation: Simulation, through_us: int) -> bool:
    simulation.run_until(through_us + 1)
    return not simulation.halted and simulation.order < STEPS_MAX


def _drain(simulation: Simulation, brief: Brief, from_us: int) -> bool:
    """Nobody comes any more, and what was begun gets its time."""
    crowds, queues = list(days.nodes(simulation, People)), list(days.nodes(simulation, Queue))
    for people in crowds:
        people.memory.spike = ((0, 0),)
        people.come(simulation.processes[people.config.id].context)
    longest_us = 2 * PATIENCE_US + max(kind.later_s for kind in brief.requests) * 10**6
    for t_us in range(from_us, from_us + longest_us, LOOK_US):
        if not _run(simulation, t_us):
            return False
        if not any(one.memory.asked for one in crowds) and not any(q.disk.backlog for q in queues):
            break
    return True


def _meters(simulation: Simulation) -> dict[str, dict[str, int]]:
    boxes = {}
    machines = (one for one in days.nodes(simulation, Machine) if one.config.role != "autoscaler")
    for id, some in groupby(machines, key=lambda machine: machine.config.box.id):
        sums = Counter[str]()
        for machine in some:
            disk, config = machine.disk, machine.config
            stored_bytes = machine.daily_bytes() * config.brief.keep_days
            sums.update(month_bill(config.price, disk.meter, stored_bytes, config.brief))
            sums.update(asdict(disk.meter) | disk.totals | {"queue_most": disk.queue_most})
        boxes[id] = dict(sums)
    return boxes


def _result(simulation: _Counted, turn: int, whole: bool, setting: list[str]) -> DayResult:
    tally, day = simulation.tally, simulation.tally.day
    lost = sum(lost_writes(simulation).values())
    late = sum(queue.late(limits.RUN_US_MAX) for queue in days.nodes(simulation, Queue))
    missed = [] if whole else ["The run was stopped, because the design sent too many messages."]
    missed += tally.missed(lost, late, with_reason=False)
    is_harmful = not whole or late or (lost and tally.objectives.no_lost_writes)
    credit = 0 if is_harmful else min(99, int(100 * max(0, 2 - tally.overshoot())))
    return DayResult(
        name=day.name,
        title=day.title or day.name,
        met=not missed,
        text=" ".join([*setting, *missed]) if missed else "All objectives were met.",
        seed=simulation.seed,
        p99_ms=tally.p99_ms(),
        p99_ms_max=tally.objectives.p99_ms,
        availability_percent=tally.availability()[0],
        availability_percent_min=tally.objectives.availability_percent,
        lost_writes=lost,
        late_jobs=late,
        turn=turn,
        credit_percent=credit if missed else 100,
    )
