"""The judge plays every scenario of a brief under each seed, and marks the design.

The worst run of a scenario counts. The mark is the share for the objectives times the share for the
cost. Further runs explain the result: a failed scenario is played again with possible remedies, and
a design that passes is played again with less of each expensive component.

A judgement can take longer than a worker may be held, so it can be interrupted between two runs.
The judge is deterministic, which lets it resume by starting over and reading the result of each
finished run from `known` instead of playing it.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio import LAB
from labs.catalog.studio.board import ESTIMATES
from labs.catalog.studio.brief import ORDINARY, Brief, Scenario
from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.design import Component, Design, changed, plain
from labs.catalog.studio.meter import ITEMS
from labs.catalog.studio.scenarios import turns
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.engine.errors import ParameterError
from labs.parts.pricing import MONTH_HOURS
from labs.studio import explanations
from labs.studio.problems import problems
from labs.studio.scenario_run import ScenarioRun, play
from labs.studio.verdict import ComponentResult, DesignVerdict, Progress, ScenarioResult

REWORDINGS = 5  # versions of the lab that left stored verdicts valid
VERSION = LAB.version - REWORDINGS  # rises whenever stored verdicts have to be judged again
SEEDS = (1, 2, 3)
PARTIAL_CREDIT_PERCENT = 50  # shared among the scenarios, while one of them fails
EXPLAINED_MAX = 8  # so many components, the most expensive ones, are tried with less
REMEDIES_MAX = 4  # so many are tried for a missed scenario
WITHOUT_CACHE_ASIDE = "It does better with cache-aside turned off, so those runs counted."
SURGES = "spikes and floods"  # an item of a bill


def judge(
    design: Design,
    brief: Brief,
    seeds: Sequence[int] = SEEDS,
    progress: Callable[[Progress], object] | None = None,
    explain: bool = True,
    known: dict[str, Any] | None = None,
) -> DesignVerdict:
    """`progress` is called before each run, and may raise to end the work. The result of each run
    is put into `known` as plain data; a later call with that dict goes on from there.
    """
    known = {} if known is None else known
    drawn = _Judge(as_judged(design), brief, tuple(seeds), progress, explain, known)
    verdict, direct = drawn.verdict(), turn_off_cache_aside(drawn.design, brief)
    if verdict.mark_percent == 100 or not verdict.days or direct == drawn.design:
        return verdict
    if not drawn.is_saved_by(direct):
        return verdict
    second = _Judge(direct, brief, drawn.seeds, progress, explain, known)
    second.played = drawn.played
    other = second.verdict()
    if other.met and (not verdict.met or other.mark_percent > verdict.mark_percent):
        return replace(other, text=f"{other.text} {WITHOUT_CACHE_ASIDE}", problems=verdict.problems)
    return verdict


def turn_off_cache_aside(design: Design, brief: Brief) -> Design:
    """Earlier releases left such a cache idle, and a design that passed that way still passes."""
    ids = {cache.id for cache, _ in Wiring(design, brief).list_lookups()}
    boxes = (one.having(aside=False) if one.id in ids else one for one in design.boxes)
    return replace(design, boxes=tuple(boxes))


def mark_percent(results: Sequence[ScenarioResult], cost_dollars: int, budget_dollars: int) -> int:
    """Above the budget, the mark is divided by the multiple of the budget that is spent."""
    share = 100 * 100 * len(results)
    if not all(one.met for one in results):
        credits = (100 if one.met else one.credit_percent for one in results)
        share = PARTIAL_CREDIT_PERCENT * sum(credits)
    return share * budget_dollars // (100 * len(results) * max(budget_dollars, cost_dollars))


def as_judged(design: Design) -> Design:
    """The people come as the brief says, whatever their load is set to."""
    components = (
        replace(one, settings={k: v for k, v in one.settings.items() if k != "load_percent"})
        for one in design.boxes
    )
    return replace(design, boxes=tuple(components))


def _rank(run: ScenarioRun) -> tuple[int, float, int]:
    """The worst run first."""
    return run.result.credit_percent, run.result.availability_percent, -run.result.p99_ms


@dataclass
class _Judge:
    design: Design
    brief: Brief
    seeds: tuple[int, ...]
    progress: Callable[[Progress], object] | None
    explain: bool
    known: dict[str, Any]

    def __post_init__(self) -> None:
        self.components = [one for one in self.design.boxes if one.part != "people"]
        self.explained = min(EXPLAINED_MAX, len(self.components)) if self.explain else 0
        self.scenarios = (ORDINARY_DAY, *self.brief.days)
        self.runs: list[ScenarioRun] = []  # of the design itself, without remedies or savings
        self.results: list[ScenarioResult] = []
        self.played = self.done = self.total = 0

    def verdict(self) -> DesignVerdict:
        verdict = DesignVerdict(
            text="The design cannot meet the brief yet. Fix what is marked on the board.",
            budget_dollars=self.brief.budget_dollars,
            seeds=self.seeds,
            problems=tuple(problems(self.design, self.brief)),
        )
        if any(problem.blocks for problem in verdict.problems):
            return verdict
        self.play_scenarios()
        met = all(result.met for result in self.results)
        rows = self.bill(met)
        cost = sum(row.cost_dollars for row in rows)
        usual = [run.components for run in self.runs if run.result.name == ORDINARY]
        meters = [meter for run in usual for meter in run.values()]
        measured = {
            name: round(sum(meter.get(field, 0) for meter in meters) / len(usual) / per, 1)
            for name, _, _, field, per in ESTIMATES
        }
        return replace(
            verdict,
            mark_percent=mark_percent(self.results, cost, self.brief.budget_dollars),
            met=met,
            problems=tuple(one for one in verdict.problems if met or not one.fix.remove),
            text=self.summary(cost),
            cost_dollars=cost,
            days=tuple(self.results),
            boxes=tuple(rows),
            measured=measured | {"cost_dollars": float(cost)},
        )

    def run(self, text: str, design: Design, scenario: Scenario, turn: int) -> ScenarioRun:
        """The next run. `text` is shown to the student while it is played."""
        self.played += 1
        if (key := str(self.played)) not in self.known:
            if self.progress:
                results = tuple(self.results)
                self.progress(Progress(done=self.done, total=self.total, text=text, days=results))
            seed = self.seeds[turn % len(self.seeds)]
            self.known[key] = plain(play(design, self.brief, scenario, seed, turn))
        return msgspec.convert(self.known[key], ScenarioRun)

    def turns(self, design: Design) -> list[int]:
        configs = list(configs_of(Wiring(design, self.brief)))
        return [turns(scenario, configs) for scenario in self.scenarios]

    def play_scenarios(self) -> None:
        counts = [max(len(self.seeds), count) for count in self.turns(self.design)]
        self.total = sum(counts) + self.explained
        for scenario, count in zip(self.scenarios, counts, strict=True):
            title = scenario.title or scenario.name
            for turn in range(count):
                self.runs.append(self.run(title, self.design, scenario, turn))
                self.done += 1
            worst = min(self.runs[-count:], key=_rank)
            result = worst.result if worst.result.met else self.with_cause(scenario, worst)
            extra = sum(self.extra_dollars(scenario, one.id) for one in self.components)
            self.results.append(replace(result, hours=scenario.billed_hours(), extra_dollars=extra))

    def is_saved_by(self, design: Design) -> bool:
        """Whether this other design passes the worst run of each missed scenario."""
        return all(
            self.run(f"Why was “{result.title}” missed?", design, scenario, result.turn).result.met
            for scenario, result in zip(self.scenarios, self.results, strict=True)
            if not result.met
        )

    def with_cause(self, scenario: Scenario, missed: ScenarioRun) -> ScenarioResult:
        """Names the first suspect whose remedy saves the same run, or else the likeliest."""
        result = missed.result
        remedied = [one for one in missed.suspects if one.remedy and self.explain]
        for suspect in remedied[:REMEDIES_MAX]:
            try:
                design = changed(self.design, suspect.change)
            except ParameterError:  # it has too many components or wires
                continue
            if any(problem.blocks for problem in problems(design, self.brief)):
                continue
            run = self.run(f"Why was “{result.title}” missed?", design, scenario, result.turn)
            if run.result.met:
                cause = f"{suspect.text} With {suspect.remedy}, the same run meets the objectives."
                return replace(result, cause=cause, culprit=suspect.culprit)
        return replace(result, cause=missed.suspects[0].text, culprit=missed.suspects[0].culprit)

    def mean_bill(self, scenario: Scenario, id: str) -> dict[str, int]:
        """A component's bill for a month in which every hour is like this scenario."""
        meters = [run.components[id] for run in self.runs if run.result.name == scenario.name]
        return {item: sum(meter.get(item, 0) for meter in meters) // len(meters) for item in ITEMS}

    def extra_dollars(self, scenario: Scenario, id: str) -> int:
        """What a component costs more in the hours of a month that are like this scenario."""
        hard, usual = (sum(self.mean_bill(one, id).values()) for one in (scenario, ORDINARY_DAY))
        return round(max(0, hard - usual) * scenario.billed_hours() / MONTH_HOURS)

    def items(self, id: str) -> dict[str, int]:
        surges = sum(self.extra_dollars(scenario, id) for scenario in self.scenarios)
        return self.mean_bill(ORDINARY_DAY, id) | {SURGES: surges}

    def bill(self, met: bool) -> list[ComponentResult]:
        """Only a design that meets every scenario is told what it could do without."""
        rows: list[ComponentResult] = []
        for one in sorted(self.components, key=lambda one: -sum(self.items(one.id).values())):
            why, items = explanations.measured(one, self.brief, self.runs), self.items(one.id)
            if met and len(rows) < self.explained:
                why += self.need_of(one)
                self.done += 1
            cost, price = sum(items.values()), explanations.price(one, self.brief, items)
            rows.append(
                ComponentResult(
                    id=one.id,
                    name=one.title,
                    part=one.part,
                    cost_dollars=cost,
                    why=why,
                    price=price,
                )
            )
        return rows

    def need_of(self, component: Component) -> str:
        """A sentence about the first scenario that fails with less of this component."""
        cheaper = explanations.cheaper(self.design, self.brief, component)
        if cheaper is None:
            return explanations.duty(self.design, self.brief, component)
        words, design = cheaper
        for scenario, count in zip(self.scenarios, self.turns(design), strict=True):
            for turn in range(count):
                result = self.run(f"Is {component.title} needed?", design, scenario, turn).result
                if not result.met:
                    return f" {words}, “{result.title}” fails. {result.text}"
        return f" {words}, every scenario still passed in one try, so you may not need it all."

    def summary(self, cost: int) -> str:
        met, budget = sum(result.met for result in self.results), self.brief.budget_dollars
        every = len(self.results)
        passed = "every scenario" if met == every else f"{met} of {every} scenarios"
        return (
            f"The design meets the objectives in {passed}. It costs {cost:,} dollars a month, "
            f"which is {'within' if cost <= budget else 'above'} the budget of {budget:,}."
        )
