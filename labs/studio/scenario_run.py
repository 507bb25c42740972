"""One run of the judge: a design, a scenario and a seed. Every request counts, not a sample."""

from collections import Counter
from typing import Any

import msgspec
from msgspec.structs import asdict

from labs.catalog.studio import LAB, board
from labs.catalog.studio.brief import ORDINARY, Brief, Scenario
from labs.catalog.studio.design import Design, read
from labs.catalog.studio.harm import Harm
from labs.catalog.studio.invariants import list_newest_leaders
from labs.catalog.studio.load_generator import CLIENT_TIMEOUT_US, LoadGenerator
from labs.catalog.studio.meter import LOOKS_PER_S, month_bill
from labs.catalog.studio.scenarios import begin, list_unstruck, nodes
from labs.catalog.studio.server import StudioServer
from labs.catalog.studio.stats import INCOMPLETE, ScenarioStats
from labs.catalog.studio.stores import Queue
from labs.engine import limits
from labs.engine.faults import words
from labs.engine.simulation import Simulation
from labs.parts.servers.server import LOOK_US
from labs.studio.causes import Evidence, Suspect, suspects
from labs.studio.causes.measurements import describe_measurements
from labs.studio.verdict import ScenarioResult

STEPS_MAX = 1_500_000  # messages and timers of one run
PEAK_LOOKS = (
    4 * LOOKS_PER_S
)  # peak utilisation is a mean over 4 s, as a shorter one is mostly noise


class ScenarioRun(msgspec.Struct, frozen=True):
    """`components`: id -> the meters and totals of its servers, summed when the scenario
    ended, and the `peak_percent` of its busiest server.
    `suspects`: of a missed scenario, the likeliest first. `measured`: what such a run showed.
    """

    result: ScenarioResult
    components: dict[str, dict[str, int]]
    suspects: tuple[Suspect, ...] = ()
    measured: str = ""


class _CountingSimulation(Simulation):
    """A run that records no events, and counts every request in `stats`."""

    __slots__ = ("stats",)
    stats: ScenarioStats

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations[operation]
        self.stats.count(invoked.f, self.now_us - invoked.t_us, outcome, value, invoked.t_us)
        super().complete(operation, outcome, value)


def play(design: Design, brief: Brief, scenario: Scenario, seed: int, turn: int = 0) -> ScenarioRun:
    """`turn` chooses the zone, region or machine that is lost."""
    simulation = _CountingSimulation(LAB, board.parameters(design, brief), seed, record=False)
    simulation.metrics_us = limits.RUN_US_MAX  # one window for the whole scenario
    simulation.stats = ScenarioStats.of(brief, scenario)
    simulation.start()
    lost = [] if scenario.name == ORDINARY else begin(simulation, scenario, turn)
    end_us, servers = scenario.seconds * 10**6, list(nodes(simulation, StudioServer))
    lost += _explain_zones(scenario, servers)
    busy: list[list[int]] = []  # the meter of each server, at each look
    for t_us in range(0, end_us + 1, LOOK_US):
        whole = _run(simulation, t_us)
        busy.append([server.disk.meter.busy_percent for server in servers])
        if not whole:
            break
    components = _meters(servers, busy)
    whole = whole and _drain(simulation, brief, end_us)
    result = _result(simulation, turn, whole, lost)
    if result.met:
        return ScenarioRun(result, components)
    peaks = {id: meter["peak_percent"] for id, meter in components.items()}
    evidence = Evidence(design, servers, simulation.stats, result, Harm.measure(simulation), peaks)
    return ScenarioRun(result, components, suspects(evidence), describe_measurements(evidence))


def _explain_zones(scenario: Scenario, servers: list[StudioServer]) -> list[str]:
    regions = {server.config.region for server in servers if server.config.zone}
    loses_zone = any(incident.what == "dead-zone" for incident in scenario.incidents)
    return ["This scenario takes that zone down in every region."] * (
        loses_zone and len(regions) > 1
    )


def _run(simulation: Simulation, through_us: int) -> bool:
    simulation.run_until(through_us + 1)
    return not simulation.halted and simulation.order < STEPS_MAX


def _drain(simulation: Simulation, brief: Brief, from_us: int) -> bool:
    """Nobody comes any more, and what was begun gets its time."""
    generators = list(nodes(simulation, LoadGenerator))
    queues = list(nodes(simulation, Queue))
    for generator in generators:
        generator.memory.spike = ((0, 0),)
        generator.come(simulation.processes[generator.config.id].context)
    longest_us = 2 * CLIENT_TIMEOUT_US + max(kind.later_s for kind in brief.requests) * 10**6
    for t_us in range(from_us, from_us + longest_us, LOOK_US):
        if not _run(simulation, t_us):
            return False
        is_waiting = any(one.memory.asked for one in generators)
        is_waiting |= any(one.disk.log.outbox for one in list_newest_leaders(simulation))
        if not is_waiting and not any(queue.disk.backlog for queue in queues):
            break
    return True


def _meters(servers: list[StudioServer], busy: list[list[int]]) -> dict[str, dict[str, int]]:
    components: dict[str, Counter[str]] = {}
    for server, meter in zip(servers, zip(*busy, strict=True), strict=True):
        disk, config = server.disk, server.config
        if config.role == "autoscaler":
            continue
        sums = components.setdefault(config.component.id, Counter())
        stored_bytes = server.daily_bytes() * config.brief.keep_days
        sums.update(month_bill(config.price, disk.meter, stored_bytes, config.brief))
        sums.update(asdict(disk.meter) | disk.totals | {"queue_most": disk.queue_most})
        windows = (end - start for start, end in zip(meter, meter[PEAK_LOOKS:], strict=False))
        sums["peak_percent"] = max(sums["peak_percent"], max(windows, default=0) // PEAK_LOOKS)
    return {id: dict(sums) for id, sums in components.items()}


def _result(
    simulation: _CountingSimulation, turn: int, whole: bool, setting: list[str]
) -> ScenarioResult:
    stats, scenario = simulation.stats, simulation.stats.scenario
    harm = Harm.measure(simulation)
    lost, anomalies = harm.lost, harm.list_anomalies()
    late = sum(queue.late(limits.RUN_US_MAX) for queue in nodes(simulation, Queue))
    missed = [] if whole else ["The run was stopped, because the design sent too many messages."]
    missed += anomalies + stats.missed(lost, late, with_reason=False)
    missed += _explain_incomplete(stats, read(simulation.parameters["brief"], Brief))
    unstruck = list_unstruck(scenario, [one.config for one in nodes(simulation, StudioServer)])
    missed += unstruck
    is_harmful = not whole or late or anomalies or (lost and stats.objectives.no_lost_writes)
    credit = 0 if is_harmful or unstruck else min(99, int(100 * max(0, 2 - stats.overshoot())))
    return ScenarioResult(
        name=scenario.name,
        title=scenario.title or scenario.name,
        met=not missed,
        text=" ".join([*setting, *missed]) if missed else "All objectives were met.",
        seed=simulation.seed,
        p99_ms=stats.p99_ms(),
        p99_ms_max=stats.objectives.p99_ms,
        availability_percent=stats.availability()[0],
        availability_percent_min=stats.objectives.availability_percent,
        lost_writes=lost,
        late_jobs=late,
        anomalies=len(anomalies),
        worst_kind=stats.availability()[1],
        turn=turn,
        cause=" ".join(unstruck),
        credit_percent=credit if missed else 100,
    )


def _explain_incomplete(stats: ScenarioStats, brief: Brief) -> list[str]:
    """A fallback answers the user, so nobody would guess that the request counts as failed."""
    is_unavailable = stats.availability()[0] < stats.objectives.availability_percent
    if not (is_unavailable and INCOMPLETE in stats.reasons):
        return []
    names = words([f"“{one.name}”" for one in brief.providers if one.optional])
    return [f"On an ordinary day, an answer without {names} does not count as served."]
