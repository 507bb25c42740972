"""The judge plays every scenario of a brief under each seed, and marks the design.

The worst run of a scenario counts. The mark is the share for the objectives times the share for the
cost. A missed scenario is played again with possible remedies, and a suspect is named as its
cause only if its remedy saves that run. What to do about it is for `advisor` to say.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio import LAB
from labs.catalog.studio.board import ESTIMATES
from labs.catalog.studio.brief import ORDINARY, Brief, Scenario
from labs.catalog.studio.design import Design
from labs.catalog.studio.meter import ITEMS
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.parts.pricing import MONTH_HOURS
from labs.studio import explanations
from labs.studio.problems import problems
from labs.studio.repairs import Repair, list_repairs
from labs.studio.savings import list_trims
from labs.studio.scenario_run import ScenarioRun
from labs.studio.trials import Trials
from labs.studio.verdict import ComponentResult, DesignVerdict, Load, Progress, ScenarioResult

REWORDINGS = 6  # versions of the lab that left stored verdicts valid
VERSION = LAB.version - REWORDINGS  # rises whenever stored verdicts have to be judged again
SEEDS = (1, 2, 3)
PARTIAL_CREDIT_PERCENT = 50  # shared among the scenarios, while one of them fails
ONE_MISS_PERCENT = 30  # of a brief that marks strictly
OVERSPEND_PERCENT_MAX = 4  # at which its mark reaches zero
STRICT_RULE = (
    f"A design earns {ONE_MISS_PERCENT} % if it misses one scenario, and nothing if it misses more "
    "or misses the ordinary day. Above the budget the mark falls steeply, and it reaches zero at "
    f"{OVERSPEND_PERCENT_MAX} % over."
)
REMEDIES_MAX = 4  # so many are tried for a missed scenario
UNPROVEN = "No single cause was proven."
WITHOUT_CACHE_ASIDE = "It does better with cache-aside turned off, so those runs counted."
SURGES = "spikes and floods"  # an item of a bill


def judge(
    design: Design,
    brief: Brief,
    seeds: Sequence[int] = SEEDS,
    progress: Callable[[Progress], object] | None = None,
    explain: bool = True,
    known: dict[str, Any] | None = None,
    first: Sequence[str] = (),
) -> DesignVerdict:
    """`progress` is called before each run, and may raise to end the work. The result of each run
    is put into `known` as plain data; a later call with that dict goes on from there. The scenarios
    named in `first` are played first, and then a chapter's new one. That changes no verdict.
    A brief that has its own seeds is always judged on those.
    """
    trials = Trials(brief, brief.seeds or tuple(seeds), progress, {} if known is None else known)
    first = (*first, brief.chapter.trouble) if brief.chapter else first
    drawn = _Judge(as_judged(design), trials, explain, first)
    verdict, direct = drawn.verdict(), turn_off_cache_aside(drawn.design, brief)
    if verdict.mark_percent == 100 or not verdict.days or direct == drawn.design:
        return verdict
    if not drawn.is_saved_by(direct):
        return verdict
    other = _Judge(direct, trials, explain, first).verdict()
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


def mark_strictly(results: Sequence[ScenarioResult], cost_dollars: int, budget_dollars: int) -> int:
    """`STRICT_RULE`, under which a design that was drawn for another brief earns almost nothing."""
    missed = [one.name for one in results if not one.met]
    if len(missed) > 1 or ORDINARY in missed:
        return 0
    allowance = budget_dollars * OVERSPEND_PERCENT_MAX
    left = max(0, allowance - 100 * max(0, cost_dollars - budget_dollars))
    return (ONE_MISS_PERCENT if missed else 100) * left // allowance


def as_judged(design: Design) -> Design:
    """The people come as the brief says, whatever their load is set to."""
    components = (
        replace(one, settings={k: v for k, v in one.settings.items() if k != "load_percent"})
        for one in design.boxes
    )
    return replace(design, boxes=tuple(components))


def explain_run(
    trials: Trials, design: Design, scenario: Scenario, run: ScenarioRun, reruns: int = REMEDIES_MAX
) -> ScenarioResult:
    """A missed run gets the first suspect whose remedy saves it, or else its measurements."""
    if run.result.met or run.result.cause:  # an incident that struck nothing needs no proof
        return run.result
    repairs = _choose_tests(list_repairs(design, trials.brief, run))
    for suspect, repaired in islice(repairs, reruns):
        if _is_saved(trials, repaired, scenario, run.result):
            return replace(
                run.result, cause=suspect.text, symptom=suspect.symptom, culprit=suspect.culprit
            )
    return replace(run.result, cause=f"{UNPROVEN} {run.measured}")


def _choose_tests(repairs: Iterable[Repair]) -> Iterator[Repair]:
    """One suspect must not use up the reruns, so each begins with its first and last remedy."""
    by_cause: dict[str, list[Repair]] = {}
    for repair in repairs:
        by_cause.setdefault(repair.suspect.text, []).append(repair)
    for first, *later in by_cause.values():
        yield from (first, *later[-1:])
    for same in by_cause.values():
        yield from reversed(same[1:-1])


def _is_saved(trials: Trials, design: Design, scenario: Scenario, missed: ScenarioResult) -> bool:
    """Whether another design meets the objectives in the same run."""
    text = f"Why was “{missed.title}” missed?"
    return trials.play(text, design, scenario, missed.turn).result.met


def _rank(run: ScenarioRun) -> tuple[int, float, int]:
    """The worst run first."""
    return run.result.credit_percent, run.result.availability_percent, -run.result.p99_ms


@dataclass
class _Judge:
    design: Design
    trials: Trials
    explain: bool
    first: Sequence[str]

    def __post_init__(self) -> None:
        self.brief, self.scenarios = self.trials.brief, self.trials.order_scenarios()
        self.components = [one for one in self.design.boxes if one.part != "people"]
        self.runs: list[ScenarioRun] = []  # of the design itself, without remedies
        self.results: list[ScenarioResult] = []

    def verdict(self) -> DesignVerdict:
        verdict = DesignVerdict(
            text="The design cannot meet the brief yet. Fix what is marked on the board.",
            budget_dollars=self.brief.budget_dollars,
            seeds=self.trials.seeds,
            problems=tuple(problems(self.design, self.brief)),
        )
        if any(problem.blocks for problem in verdict.problems):
            return verdict
        self.play_scenarios()
        met = all(result.met for result in self.results)
        rows = self.bill()
        cost = sum(row.cost_dollars for row in rows)
        usual = [run.components for run in self.runs if run.result.name == ORDINARY]
        meters = [meter for run in usual for meter in run.values()]
        measured = {
            name: round(sum(meter.get(field, 0) for meter in meters) / len(usual) / per, 1)
            for name, _, _, field, per in ESTIMATES
        }
        mark = mark_strictly if self.brief.marks_strictly else mark_percent
        verdict = replace(
            verdict,
            mark_percent=mark(self.results, cost, self.brief.budget_dollars),
            met=met,
            problems=tuple(one for one in verdict.problems if met or not one.fix.remove),
            text=self.summary(cost),
            cost_dollars=cost,
            days=tuple(self.results),
            boxes=tuple(rows),
            measured=measured | {"cost_dollars": float(cost)},
        )
        if self.explain and self.brief.chapter and cost > self.brief.budget_dollars:
            return replace(verdict, trims=list_trims(self.trials, self.design, verdict))
        return verdict

    def play_scenarios(self) -> None:
        trials = self.trials
        trials.total += sum(trials.count_runs(self.design, one) for one in self.scenarios)
        trials.days = ()
        results = {one.name: self.play_scenario(one) for one in trials.order_scenarios(self.first)}
        for scenario in self.scenarios:
            extra = sum(self.extra_dollars(scenario, one.id) for one in self.components)
            result = results[scenario.name]
            self.results.append(replace(result, hours=scenario.billed_hours(), extra_dollars=extra))

    def play_scenario(self, scenario: Scenario) -> ScenarioResult:
        """One missed run decides a scenario, so the student hears of it before the other runs."""
        trials, ended, runs = self.trials, self.trials.days, []
        for turn in range(trials.count_runs(self.design, scenario)):
            runs.append(trials.play(scenario.title or scenario.name, self.design, scenario, turn))
            trials.done += 1
            worst = min(runs, key=_rank)
            trials.days = ended if worst.result.met else (*ended, worst.result)
        reruns = REMEDIES_MAX if self.explain else 0
        result = explain_run(trials, self.design, scenario, worst, reruns)
        trials.days = (*ended, result)
        self.runs += runs
        meters = worst.components.items()
        loads = {id: Load(meter["peak_percent"], meter["queue_most"]) for id, meter in meters}
        return replace(result, loads=loads)

    def is_saved_by(self, design: Design) -> bool:
        """Whether this other design passes the worst run of each missed scenario."""
        return all(
            _is_saved(self.trials, design, scenario, result)
            for scenario, result in zip(self.scenarios, self.results, strict=True)
            if not result.met
        )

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

    def bill(self) -> list[ComponentResult]:
        rows: list[ComponentResult] = []
        runs = [run for one in self.scenarios for run in self.runs if run.result.name == one.name]
        for one in sorted(self.components, key=lambda one: -sum(self.items(one.id).values())):
            why, items = explanations.measured(one, self.brief, runs), self.items(one.id)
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

    def summary(self, cost: int) -> str:
        met, budget = sum(result.met for result in self.results), self.brief.budget_dollars
        every = len(self.results)
        passed = "every scenario" if met == every else f"{met} of {every} scenarios"
        return (
            f"The design meets the objectives in {passed}. It costs {cost:,} dollars a month, "
            f"which is {'within' if cost <= budget else 'above'} the budget of {budget:,}."
        )
