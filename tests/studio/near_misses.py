"""Designs that are one change from passing a run, so the true cause of their miss is known."""

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.design import Change, Component, Design, changed
from labs.catalog.studio.palette import CORES
from labs.studio import edits
from labs.studio.dealt import pools
from labs.studio.library import reference
from labs.studio.problems import problems
from labs.studio.savings import list_savings
from labs.studio.shop import list_chapters
from labs.studio.trials import Trials

UTILISATIONS = (85, 95, 105)
GROWTH_MAX = 2.5  # of the work, since much more misses the p99 on a machine of any size
PEAK = Scenario(name="peak", seconds=8)
WIRE_FAULTS = ({"timeout_ms": 20}, {"attempts": 1}, {"fallback": False})
BOX_FAULTS = ({"synchronous": False}, {"outbox": False}, {"idempotency_key": "none"})


class NearMiss(NamedTuple):
    """`design` misses this run, and passes it after one change at `culprit`."""

    trials: Trials
    design: Design
    scenario: Scenario
    turn: int
    culprit: str


def make_trials(brief: Brief) -> Trials:
    return Trials(brief, (1,), None, {})


def list_overloaded() -> Iterator[NearMiss]:
    for instance in pools.list_instances():
        witness, brief = instance.make_witness(), instance.make_brief()
        for box in (one for one in witness.boxes if one.role in ("compute", "database")):
            yield from _overload(witness, brief, box)


def _overload(design: Design, brief: Brief, box: Component) -> Iterator[NearMiss]:
    """The component is small, and gets as much work as takes it close to its limit."""
    sizes = ("small", "large")
    small, large = (changed(design, Change(boxes=(box.having(size=one),))) for one in sizes)
    work = "data_ms" if box.role == "database" else "work_ms"
    meter = make_trials(brief).play("", large, PEAK, 0).components[box.id]
    usual_percent = max(1, meter["peak_percent"]) * CORES["large"] // CORES["small"]
    for scenario in (PEAK, *(one for one in brief.days if one.name == "slow-partner")):
        growths = (percent / usual_percent for percent in UTILISATIONS)
        for growth in (one for one in growths if one <= GROWTH_MAX):
            kinds = (replace(k, **{work: round(getattr(k, work) * growth)}) for k in brief.requests)
            trials = make_trials(replace(brief, requests=tuple(kinds)))
            if _differ(trials, small, large, scenario, 0):
                yield NearMiss(trials, small, scenario, 0, box.id)


def list_broken() -> Iterator[NearMiss]:
    for brief in list_chapters():
        yield from _break(reference(brief.slug), brief, brief.chapter.trouble)
    for instance in pools.list_instances()[::4]:
        brief = instance.make_brief()
        yield from _break(instance.make_witness(), brief, brief.days[-1].name)


def _break(passing: Design, brief: Brief, name: str) -> Iterator[NearMiss]:
    """Each design lacks one component or setting, which it needs in the scenario of this name."""
    trials = make_trials(brief)
    scenario = trials.order_scenarios([name])[0]
    for culprit, design in _list_breakages(passing, brief):
        is_drawable = design != passing and not any(one.blocks for one in problems(design, brief))
        if is_drawable and _differ(trials, design, passing, scenario, 0):
            yield NearMiss(trials, design, scenario, 0, culprit)


def _list_breakages(design: Design, brief: Brief) -> Iterator[tuple[str, Design]]:
    for box in (one for one in design.boxes if one.role != "people"):
        yield from ((box.id, one.design) for one in list_savings(design, brief, box))
    for box in design.boxes:
        yield from ((box.id, changed(design, Change(boxes=(one,)))) for one in _weaken(box))
    for wire in design.wires:
        for fault in (one for one in WIRE_FAULTS if one.keys() <= wire.settings.keys()):
            yield wire.id, changed(design, edits.rewired(wire, **fault))


def _weaken(box: Component) -> Iterator[Component]:
    yield replace(box, zones=box.zones[:1])
    yield from (box.having(**one) for one in BOX_FAULTS if one.keys() <= box.settings.keys())


def _differ(trials: Trials, design: Design, passing: Design, scenario: Scenario, turn: int) -> bool:
    def is_met(one: Design) -> bool:
        return trials.play("", one, scenario, turn).result.met

    return not is_met(design) and is_met(passing)
