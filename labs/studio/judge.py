"""The judge plays every day of a brief under each seed. Its mark is the share for the objectives,
times the share for the cost.

Its work is a sequence of runs. A caller may take them one at a time, and store the results between.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Sequence
from functools import partial
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.board import ESTIMATES
from labs.catalog.studio.brief import ORDINARY, Brief, Day
from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.days import turns
from labs.catalog.studio.design import Box, Design, changed, plain
from labs.catalog.studio.meter import ITEMS
from labs.catalog.studio.tally import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.engine.errors import ParameterError
from labs.parts.bill import MONTH_HOURS
from labs.studio import purposes
from labs.studio.problems import problems
from labs.studio.trial import Trial, play
from labs.studio.verdict import BoxResult, DayResult, Progress, Verdict

SEEDS = (1, 2, 3)
SOME_DAYS_PERCENT = 50  # shared among the days, while one of them fails
EXPLAINED_MAX = 8  # so many boxes, the most expensive ones, are tried with less
REMEDIES_MAX = 4  # so many are tried for a missed day
SURGES = "spikes and floods"  # an item of a bill

Step = tuple[Progress, Callable[[], Trial]]


def judge(
    design: Design,
    brief: Brief,
    seeds: Sequence[int] = SEEDS,
    progress: Callable[[Progress], object] | None = None,
    explain: bool = True,
    known: dict[str, Any] | None = None,
) -> Verdict:
    """`progress` is called before each run, and may raise to end the work. The result of each run
    is put into `known` as plain data; a later call with that dict goes on from there.
    """
    known = {} if known is None else known
    steps, number = _Judging(design, brief, tuple(seeds), explain).steps(), 0
    try:
        told, run = next(steps)
        while True:
            number += 1
            if str(number) not in known:
                if progress:
                    progress(told)
                known[str(number)] = plain(run())
            told, run = steps.send(msgspec.convert(known[str(number)], Trial))
    except StopIteration as end:
        verdict: Verdict = end.value
        return verdict


def mark_percent(days: Sequence[DayResult], cost_dollars: int, budget_dollars: int) -> int:
    """Above the budget, the mark is divided by the multiple of the budget that is spent."""
    share = 100 * 100 * len(days)
    if not all(day.met for day in days):
        share = SOME_DAYS_PERCENT * sum(100 if day.met else day.credit_percent for day in days)
    return share * budget_dollars // (100 * len(days) * max(budget_dollars, cost_dollars))


def as_judged(design: Design) -> Design:
    """The people come as the brief says, whatever their settings."""
    boxes = (replace(box, settings={}) if box.part == "people" else box for box in design.boxes)
    return replace(design, boxes=tuple(boxes))


def _mean_bill(trials: list[Trial], day: str, box: Box) -> dict[str, int]:
    """Of a month in which every hour is like this day."""
    meters = [trial.boxes[box.id] for trial in trials if trial.result.name == day]
    return {item: sum(meter.get(item, 0) for meter in meters) // len(meters) for item in ITEMS}


def _extra_dollars(trials: list[Trial], day: Day, box: Box) -> int:
    """What a box costs more in the hours of a month that are like this day."""
    hard, usual = (sum(_mean_bill(trials, name, box).values()) for name in (day.name, ORDINARY))
    return round(max(0, hard - usual) * day.billed_hours() / MONTH_HOURS)


def _rank(trial: Trial) -> tuple[int, float, int]:
    """The worst run first."""
    return trial.result.credit_percent, trial.result.availability_percent, -trial.result.p99_ms


class _Judging:
    def __init__(self, design: Design, brief: Brief, seeds: tuple[int, ...], explain: bool) -> None:
        self.design, self.brief, self.seeds, self.explain = as_judged(design), brief, seeds, explain
        self.boxes = [box for box in self.design.boxes if box.part != "people"]
        self.explained = min(EXPLAINED_MAX, len(self.boxes)) if explain else 0
        self.days = (ORDINARY_DAY, *brief.days)
        self.results: list[DayResult] = []
        self.done = self.total = 0

    def steps(self) -> Generator[Step, Trial, Verdict]:
        design, brief = self.design, self.brief
        verdict = Verdict(
            text="The design cannot meet the brief yet. Fix what is marked on the board.",
            budget_dollars=brief.budget_dollars,
            seeds=self.seeds,
            problems=tuple(problems(design, brief)),
        )
        if any(problem.blocks for problem in verdict.problems):
            return verdict
        trials = yield from self.all_days()
        usual = [trial.boxes for trial in trials if trial.result.name == ORDINARY]
        boxes = yield from self.bill(trials)
        met = all(result.met for result in self.results)
        cost = sum(box.cost_dollars for box in boxes)
        meters = [meter for run in usual for meter in run.values()]
        measured = {
            name: round(sum(meter.get(field, 0) for meter in meters) / len(usual) / per, 1)
            for name, _, _, field, per in ESTIMATES
        }
        return replace(
            verdict,
            mark_percent=mark_percent(self.results, cost, brief.budget_dollars),
            met=met,
            problems=tuple(one for one in verdict.problems if met or not one.fix.remove),
            text=self.summary(cost),
            cost_dollars=cost,
            days=tuple(self.results),
            boxes=tuple(boxes),
            measured=measured | {"cost_dollars": float(cost)},
        )

    def step(self, text: str, design: Design, day: Day, turn: int) -> Step:
        told = Progress(done=self.done, total=self.total, text=text, days=tuple(self.results))
        seed = self.seeds[turn % len(self.seeds)]
        return told, partial(play, design, self.brief, day, seed, turn)

    def turns(self, design: Design) -> list[int]:
        configs = list(configs_of(Wiring(design, self.brief)))
        return [turns(day, configs) for day in self.days]

    def all_days(self) -> Generator[Step, Trial, list[Trial]]:
        runs = [max(len(self.seeds), count) for count in self.turns(self.design)]
        self.total = sum(runs) + self.explained
        trials = []
        for day, count in zip(self.days, runs, strict=True):
            for turn in range(count):
                trials.append((yield self.step(day.title or day.name, self.design, day, turn)))
                self.done += 1
            worst = min(trials[-count:], key=_rank)
            result = worst.result if worst.result.met else (yield from self.with_cause(day, worst))
            extra = sum(_extra_dollars(trials, day, box) for box in self.boxes)
            self.results.append(replace(result, hours=day.billed_hours(), extra_dollars=extra))
        return trials

    def with_cause(self, day: Day, missed: Trial) -> Generator[Step, Trial, DayResult]:
        """Names the first suspect whose remedy saves the same run, or else the likeliest."""
        result = missed.result
        remedied = [one for one in missed.suspects if one.remedy and self.explain]
        for suspect in remedied[:REMEDIES_MAX]:
            try:
                design = changed(self.design, suspect.change)
            except ParameterError:  # it has too many boxes or wires
                continue
            if any(problem.blocks for problem in problems(design, self.brief)):
                continue
            trial = yield self.step(f"Why was “{result.title}” missed?", design, day, result.turn)
            if trial.result.met:
                cause = f"{suspect.text} With {suspect.remedy}, the same run meets the objectives."
                return replace(result, cause=cause, culprit=suspect.culprit)
        return replace(result, cause=missed.suspects[0].text, culprit=missed.suspects[0].culprit)

    def bill(self, trials: list[Trial]) -> Generator[Step, Trial, list[BoxResult]]:
        """Only a design that meets every day is told what it could do without."""
        boxes, met = self.boxes, all(result.met for result in self.results)
        bills = {
            box.id: _mean_bill(trials, ORDINARY, box)
            | {SURGES: sum(_extra_dollars(trials, day, box) for day in self.days)}
            for box in boxes
        }
        costs = {id: sum(items.values()) for id, items in bills.items()}
        rows: list[BoxResult] = []
        for box in sorted(boxes, key=lambda box: -costs[box.id]):
            why, cost = purposes.measured(box, self.brief, trials), costs[box.id]
            if met and len(rows) < self.explained:
                why += yield from self.need_of(box)
                self.done += 1
            row = BoxResult(id=box.id, name=box.title, part=box.part, cost_dollars=cost, why=why)
            rows.append(replace(row, price=purposes.price(box, self.brief, bills[box.id])))
        return rows

    def need_of(self, box: Box) -> Generator[Step, Trial, str]:
        """The first day that the design misses with less of this box."""
        cheaper = purposes.cheaper(self.design, self.brief, box)
        if cheaper is None:
            return purposes.duty(self.design, self.brief, box)
        words, design = cheaper
        for day, count, result in zip(self.days, self.turns(design), self.results, strict=True):
            for turn in range(count):
                trial = yield self.step(f"Is {box.title} needed?", design, day, turn)
                if not trial.result.met:
                    return f" {words}, “{result.title}” fails. {trial.result.text}"
        return f" {words}, every day was still met in one try, so you may not need it all."

    def summary(self, cost: int) -> str:
        met, budget = sum(result.met for result in self.results), self.brief.budget_dollars
        days = "every day" if met == len(self.days) else f"{met} of {len(self.days)} days"
        return (
            f"The design meets the objectives on {days}. It costs {cost:,} dollars a month, which "
            f"is {'within' if cost <= budget else 'above'} the budget of {budget:,}."
        )
