"""The margin of a design: the multiple of its peak that it survives, also with a machine down.

The load is bisected on one seed. Another seed can move the result by a step or two, so it is shown
as "about", and earns no mark.
"""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Incident, Scenario
from labs.catalog.studio.design import Design
from labs.studio.judge import SEEDS, as_judged
from labs.studio.scenario_run import ScenarioRun
from labs.studio.search.faults import LOADS, describe_load, write_scenario
from labs.studio.trials import Trials
from labs.studio.verdict import Progress, ScenarioResult

FAILOVER_S = 3
LOST_ROLES = ("cache", "service", "database")  # the one that hurts most often comes first


class Margin(msgspec.Struct, frozen=True):
    """`times` is 0 if not even the peak is survived. `result` is the run of `scenario`, at the next
    load, in which the design gives way. Both are None if it survives the highest load.
    """

    times: int
    scenario: Scenario | None = None
    result: ScenarioResult | None = None


class Limits(msgspec.Struct, frozen=True):
    healthy: Margin
    degraded: Margin  # without the one machine that is missed most


def find_limits(
    design: Design,
    brief: Brief,
    progress: Callable[[Progress], object] | None = None,
    known: dict[str, Any] | None = None,
) -> Limits:
    """`progress` and `known` are as in `judge`."""
    design = as_judged(design)
    trials = Trials(brief, SEEDS, progress, {} if known is None else known)
    trials.total = 1 + len(LOST_ROLES)
    healthy = degraded = find_margin(trials, design, LOADS)
    for role in LOST_ROLES:
        trials.done += 1
        fault = Incident(what="crash", of=role)
        for turn in range(trials.count_victims(design, fault)):
            loads = [load for load in LOADS if load <= degraded.times]
            if loads and not _play(trials, design, loads[-1], fault, turn)[1].result.met:
                degraded = find_margin(trials, design, loads, fault, turn)
    return Limits(healthy, degraded)


def find_margin(
    trials: Trials,
    design: Design,
    loads: Sequence[int],
    fault: Incident | None = None,
    turn: int = 0,
) -> Margin:
    def breaks(load: int) -> bool:
        return not _play(trials, design, load, fault, turn)[1].result.met

    index = bisect_left(loads, True, key=breaks)
    if index == len(loads):
        return Margin(loads[-1])
    scenario, run = _play(trials, design, loads[index], fault, turn)
    return Margin((0, *loads)[index], scenario, replace(run.result, cause=run.measured))


def _play(
    trials: Trials, design: Design, load: int, fault: Incident | None, turn: int
) -> tuple[Scenario, ScenarioRun]:
    what = describe_load(load) + ", with a machine down" * bool(fault)
    scenario = write_scenario(what.capitalize(), load, fault, FAILOVER_S if fault else 1)
    scenario = replace(scenario, name="degraded" if fault else "healthy")
    return scenario, trials.play(f"Trying {what}", design, scenario, turn, trials.seeds[0])


def describe_margin(times: int) -> str:
    """Completes "It survives"."""
    if times == LOADS[-1]:
        return f"at least {describe_load(times)}"
    return {0: "less than the peak", 1: "little more than the peak"}.get(
        times, f"about {describe_load(times)}"
    )
