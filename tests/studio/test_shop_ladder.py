"""Each chapter of the shop needs its lesson's idea, and can be passed with it."""

from itertools import pairwise, product

import pytest
from msgspec.structs import replace

from labs.catalog.studio.design import Change, changed
from labs.catalog.studio.prices import quote
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.studio import fixes
from labs.studio.judge import judge
from labs.studio.scenario_run import play
from labs.studio.shop import carry, list_chapters, make_start, read_solution
from tests.tiers import choose_breadth, sample

pytestmark = pytest.mark.slow

CHAPTERS = list_chapters()
MACHINE_DOLLARS = 60  # the rent of a small one
NUMBERS = range(len(CHAPTERS))
CAUSES = (  # what the judge says of the design that arrives in each chapter
    "Shop is a single point of failure",
    "Database was overloaded",
    "Reviews was slow",
    "Database is a single point of failure",
    "Payment could not keep up",
    "fails over after a timeout",
    "Calls went to a machine that had stopped",
    "Shop was overloaded",
    "no rate limiter",
    "Database was overloaded",
    "nothing in another region",
)


def play_trouble(design, brief):
    """Plays two runs, in which the first and the second region, zone or machine is lost."""
    scenarios = {one.name: one for one in (ORDINARY_DAY, *brief.days)}
    return (play(design, brief, scenarios[brief.chapter.trouble], 1, turn) for turn in (0, 1))


def edit(design, id, **values):
    """Changes a component or a wire. Without values, its callers are wired past the component."""
    if wire := next((one for one in design.wires if one.id == id), None):
        return changed(design, fixes.rewired(wire, **values))
    [box] = [one for one in design.boxes if one.id == id]
    if not values:
        return changed(design, fixes.bypass(design, box))
    box = replace(box, zones=values.pop("zones", box.zones)).having(**values)
    return changed(design, Change(boxes=(box,)))


@pytest.mark.parametrize("number", NUMBERS)
def test_both_designs_of_the_previous_chapter_fail_for_this_chapters_reason(number):
    brief, arriving = CHAPTERS[number], [make_start(CHAPTERS[number])]
    if number:
        arriving.append(carry(read_solution(CHAPTERS[number - 1].slug).alternative, brief))
    for design in arriving:
        missed = next(run for run in play_trouble(design, brief) if not run.result.met)
        assert CAUSES[number] in missed.suspects[0].text


@pytest.mark.parametrize("number", NUMBERS)
def test_our_design_passes_and_leaves_little_of_the_budget(number):
    brief = CHAPTERS[number]
    verdict = judge(read_solution(brief.slug).design, brief, choose_breadth((1,), range(1, 7)))
    assert [(one.name, one.seed, one.text) for one in verdict.days if not one.met] == []
    assert verdict.mark_percent == 100
    assert verdict.cost_dollars >= 0.75 * brief.budget_dollars


@pytest.mark.parametrize("number", sample(NUMBERS, 2))
def test_the_alternative_passes(number):
    brief, solution = CHAPTERS[number], read_solution(CHAPTERS[number].slug)
    assert solution.alternative != solution.design
    assert judge(solution.alternative, brief).mark_percent == 100


@pytest.mark.full
def test_each_budget_rises_by_at_least_the_price_of_our_step():
    """So a student who spent all of the last budget can still afford the same step."""
    spare = [
        one.budget_dollars - judge(read_solution(one.slug).design, one, (1,)).cost_dollars
        for one in CHAPTERS
    ]
    assert [pair for pair in pairwise(spare) if pair[1] < pair[0]] == []


def list_enlargements(design, brief):
    """Every way to spend the whole budget on the rent of the service and the database."""

    def list_choices(box):
        if box.part not in ("service", "fleet", "database"):
            return [box]
        sizes = ["small", "medium", "large"]
        grown = [box.having(size=size) for size in sizes[sizes.index(box["size"]) :]]
        if box.part == "database":
            return grown
        most = {"most": 16} if box.part == "fleet" else {}
        counts = range(box["machines"], 17)
        return [one.having(machines=count, **most) for one in grown for count in counts]

    priced = [
        [(one, quote(one, brief)["rent"]) for one in list_choices(box)] for box in design.boxes
    ]
    for choice in product(*priced):
        if 0 <= brief.budget_dollars - sum(rent for _, rent in choice) < 2 * MACHINE_DOLLARS:
            yield replace(design, boxes=tuple(box for box, _ in choice))


@pytest.mark.parametrize("number", sample(NUMBERS, 2))
def test_more_or_larger_machines_alone_never_pass(number):
    brief = CHAPTERS[number]
    designs = list(list_enlargements(make_start(brief), brief))
    assert designs
    for design in designs:
        if all(run.result.met for run in play_trouble(design, brief)):
            assert judge(design, brief).mark_percent < 100, design


HALF_REMEDIES = [
    (4, "people", {"idempotency_key": "per-attempt"}, "slow-payment", "charged twice"),
    (5, "database", {"replicas": 1}, "partition", "2 of its 2 votes"),
    (0, "balancer", {}, "crash", "only the first machine"),
    (2, "shop-reviews", {"fallback": False}, "slow-reviews", "no fallback"),
    (2, "shop-reviews", {"timeout_ms": 50}, "ordinary", "timeout of 50 ms"),
    (3, "database", {"synchronous": False, "replicas": 2}, "database-crash", "asynchronously"),
    (5, "database", {"failover": "timeout"}, "partition", "two leaders"),
    (6, "balancer-shop", {"timeout_ms": 3000}, "crash", "timeout of 3,000 ms"),
    (6, "people", {"idempotency_key": "none"}, "slow-payment", "charged twice"),
    (7, "database", {"zones": ("a", "b")}, "dead-zone", "2 of its 3 votes"),
    (8, "limiter", {"per": "gateway", "requests": 130}, "bots", "refused real users"),
    (9, "database", {"size": "small"}, "sale", "Database was overloaded"),
    (9, "cdn", {}, "ordinary", "far from Sydney"),
    (10, "database", {"witness": "none"}, "dead-region", "3 of its 4 votes"),
]


@pytest.mark.parametrize(("number", "id", "values", "name", "why"), sample(HALF_REMEDIES, 2))
def test_half_a_remedy_fails_and_is_told_why(number, id, values, name, why):
    brief = CHAPTERS[number]
    verdict = judge(edit(read_solution(brief.slug).design, id, **values), brief)
    [result] = [one for one in verdict.days if one.name == name]
    assert not result.met and why in f"{result.text} {result.cause}"


UNDOINGS = [  # the chapter that brought a remedy, and how to take it out again
    (1, "cache", {}),
    (2, "shop-reviews", {"fallback": False}),
    (4, "queue", {}),
    (4, "people", {"idempotency_key": "none"}),
    (5, "database", {"failover": "timeout"}),
    (6, "balancer-shop", {"attempts": 1}),
    (7, "shop", {"zones": ("a",)}),
    (7, "shop", {"most": 2}),
    (8, "limiter", {}),
]


@pytest.mark.full
@pytest.mark.parametrize(("number", "id", "values"), UNDOINGS)
def test_later_chapters_still_need_an_earlier_remedy(number, id, values):
    """The scenarios change in the eighth chapter, and the requests in the tenth."""
    for brief in (CHAPTERS[later] for later in (7, 9) if later >= number):
        design = edit(read_solution(brief.slug).design, id, **values)
        verdict = judge(design, brief, (1,))
        assert verdict.days and not verdict.met, brief.slug
