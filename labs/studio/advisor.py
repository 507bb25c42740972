"""Advice on a design that has its verdict. It takes many more runs, so it waits to be asked.

A design that misses a scenario is repaired one step at a time. Each step is tried on top of the
earlier ones, and the result is judged like any design, so the advice is known to work as a whole.
A design that meets every scenario is played again with less of each expensive component.
"""

from collections.abc import Callable
from itertools import islice
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.design import Change, Component, Design, changed
from labs.catalog.studio.meter import ITEMS
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.engine.faults import words
from labs.studio import explanations, savings
from labs.studio.judge import WITHOUT_CACHE_ASIDE, as_judged, judge, turn_off_cache_aside
from labs.studio.problems import problems
from labs.studio.repairs import describe_changes, list_repairs
from labs.studio.scenario_run import ScenarioRun
from labs.studio.trials import Trials
from labs.studio.verdict import Advice, DesignVerdict, Progress

SAVINGS_MAX = 8  # so many components, the most expensive ones, are tried with less
CHAPTER_SAVINGS_MAX = 16  # a chapter's budget is so tight that cheap waste matters too
STEPS_MAX = 10  # of a repair
REMEDIES_MAX = 6  # so many are tried for one step
HELPFUL = 0.8  # a remedy must shrink some harm to this share, since less may be chance
NOT_FOUND = "The judge found no change that repairs this design. Start from the cause and its run."


def advise(
    design: Design,
    brief: Brief,
    verdict: DesignVerdict,
    progress: Callable[[Progress], object] | None = None,
    known: dict[str, Any] | None = None,
) -> Advice:
    """For a verdict with scenarios. `progress` and `known` are as in `judge`."""
    design = as_judged(design)
    trials = Trials(brief, verdict.seeds, progress, {} if known is None else known)
    if not verdict.met:
        return _repair(trials, design, verdict)
    if WITHOUT_CACHE_ASIDE in verdict.text:
        design = turn_off_cache_aside(design, brief)
    return _find_savings(trials, design, verdict)


def _repair(trials: Trials, design: Design, verdict: DesignVerdict) -> Advice:
    """If some scenario stays missed, the advice goes as far as it helps and breaks nothing."""
    missed = [day.name for day in verdict.days if not day.met]
    tried, miss, trials.total = [design], None, STEPS_MAX
    while len(tried) <= STEPS_MAX and (miss := trials.find_miss(tried[-1], missed)):
        repaired = _take_step(trials, tried, *miss)
        if repaired is None:
            break
        tried.append(repaired)
        trials.done += 1
    if miss is None and tried[2:]:
        tried.append(_undo_needless(trials, design, tried[-1], missed))
    for repaired in reversed(tried[1:]):
        result = _judge_again(trials, repaired)
        still = {day.name for day in result.days if not day.met}
        if still < set(missed):
            advised, result = _fit_budget(trials, repaired, result)
            steps = tuple(describe_changes(design, advised))
            return Advice(text=_summarise(result), steps=steps, design=advised)
    return Advice(text=NOT_FOUND)


def _fit_budget(
    trials: Trials, design: Design, verdict: DesignVerdict
) -> tuple[Design, DesignVerdict]:
    """A chapter's budget can be too tight for a remedy until something else is removed."""
    if trials.brief.chapter and verdict.met and verdict.cost_dollars > verdict.budget_dollars:
        trims = [saving.design for _, saving in savings.find_trims(trials, design, verdict)]
        if trims and (cheaper := _judge_again(trials, trims[-1])).met:
            return trims[-1], cheaper
    return design, verdict


def _undo_needless(trials: Trials, drawn: Design, repaired: Design, first: list[str]) -> Design:
    """A later step can make an earlier one needless. The key and the single layer of retries stay,
    since a design can pass without them by luck.
    """
    boxes, wires = ({one.id: one for one in some} for some in (repaired.boxes, repaired.wires))
    undos = [
        Change(boxes=(one,)) for one in drawn.boxes if one.part != "people" and one != boxes[one.id]
    ]
    for one in drawn.wires:
        now = wires[one.id]
        if one != now == replace(one, settings=now.settings) and one["attempts"] <= now["attempts"]:
            undos.append(Change(wires=(one,)))
    for undo in undos:
        simpler = changed(repaired, undo)
        can_work = not any(problem.blocks for problem in problems(simpler, trials.brief))
        if can_work and not trials.find_miss(simpler, first):
            repaired = simpler
    return repaired


def _take_step(
    trials: Trials, tried: list[Design], scenario: Scenario, missed: ScenarioRun
) -> Design | None:
    """The first remedy that saves the run within the budget, or else the one that helps most.
    Of those that save it above the budget, the cheapest is best.
    """
    repairs = (one for one in list_repairs(tried[-1], trials.brief, missed) if one[1] not in tried)
    helpful, before = [], _measure_miss(missed, tried[-1])
    for suspect, design in islice(repairs, REMEDIES_MAX):
        text = f"Trying {suspect.remedy}"
        run = trials.play(text, design, scenario, missed.result.turn)
        pairs = zip(_measure_miss(run, design), before, strict=True)
        if not run.result.met and not any(now < HELPFUL * then for now, then in pairs):
            continue
        meters = trials.play(text, design, ORDINARY_DAY, 0).components.values()
        cost = sum(meter.get(item, 0) for meter in meters for item in ITEMS)
        is_too_costly = cost > trials.brief.budget_dollars
        if run.result.met and not is_too_costly:
            return design
        rank: tuple[float, ...] = (False, cost) if run.result.met else _measure_miss(run, design)
        helpful.append((is_too_costly, rank, design))
    return min(helpful, key=lambda one: one[:2])[2] if helpful else None


def _measure_miss(run: ScenarioRun, design: Design) -> tuple[float, ...]:
    """The gravest harm first. Unlike the credit, it tells a wide miss from a wider one."""
    result, clients = run.result, next(one for one in design.boxes if one.part == "people")
    return (
        not result.met,
        result.anomalies,
        result.lost_writes,
        result.late_jobs,
        max(0, result.availability_percent_min - result.availability_percent),
        max(0, result.p99_ms - result.p99_ms_max),
        run.components[clients.id]["dropped"],
    )


def _judge_again(trials: Trials, design: Design) -> DesignVerdict:
    def report(progress: Progress) -> None:
        if trials.progress:
            trials.progress(replace(progress, done=trials.done, total=trials.total, days=()))

    return judge(design, trials.brief, trials.seeds, report, explain=False, known=trials.known)


def _summarise(repaired: DesignVerdict) -> str:
    cost, budget = repaired.cost_dollars, repaired.budget_dollars
    if missed := [f"“{day.title}”" for day in repaired.days if not day.met]:
        return f"These changes help, but the design then still misses {words(missed)}."
    return (
        f"With these changes, the design meets every scenario for ${cost:,} a month. That is "
        f"{'within' if cost <= budget else 'above'} the budget of ${budget:,}."
    )


def _find_savings(trials: Trials, design: Design, verdict: DesignVerdict) -> Advice:
    components = {component.id: component for component in design.boxes}
    rows = verdict.boxes[:SAVINGS_MAX]
    if trials.brief.chapter:
        rows = tuple(row for row in verdict.boxes[:CHAPTER_SAVINGS_MAX] if row.cost_dollars)
    dearest = [components[row.id] for row in rows]
    steps, trials.total = [], len(dearest)
    for component in dearest:
        steps.append(f"{component.title}: {_try_with_less(trials, design, component)}")
        trials.done += 1
    text = "The judge tried each change alone. These experiments do not count towards the verdict."
    return Advice(text=text, steps=tuple(steps))


def _try_with_less(trials: Trials, design: Design, component: Component) -> str:
    """A sentence about the first saving that passes, or else about the first that fails."""
    failures = []
    for saving in savings.list_savings(design, trials.brief, component):
        missed = savings.find_miss(trials, component, saving.design, trials.order_scenarios())
        if missed is None:
            worth = f" That saves ${saving.dollars:,} a month." * bool(saving.dollars)
            passed = "every scenario still passed in one try, so you may not need it all"
            return f"{saving.words}, {passed}.{worth}"
        failures.append(f"{saving.words}, “{missed.title}” would fail. {missed.text}")
    return failures[0] if failures else explanations.duty(design, trials.brief, component)
