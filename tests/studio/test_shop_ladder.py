"""Each chapter of the shop needs its lesson's idea, and can be passed with it."""

import re
from itertools import product

import pytest
from msgspec.structs import replace

from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.design import Change, Component, Wire, changed
from labs.catalog.studio.palette import WIRE, ZONES
from labs.catalog.studio.prices import quote
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.studio import edits
from labs.studio.advisor import advise
from labs.studio.judge import SEEDS, explain_run, judge
from labs.studio.problems import problems
from labs.studio.scenario_run import play
from labs.studio.shop import carry, list_chapters, make_start, read_solution
from labs.studio.trials import Trials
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
    "two leaders",
    "Calls went to a machine that had stopped",
    "Shop was overloaded",
    "no rate limiter",
    "Database was overloaded",
    "went down",
)

REMEDIES = re.compile("replica|follower|no queue|timeout|majority|attempt|retry|limiter|cache")


def play_trouble(design, brief):
    """Plays two runs, in which the first and the second region, zone or machine is lost."""
    scenarios = {one.name: one for one in (ORDINARY_DAY, *brief.days)}
    return (play(design, brief, scenarios[brief.chapter.trouble], 1, turn) for turn in (0, 1))


def edit(design, id, **values):
    """Changes a component or a wire. Without values, its callers are wired past the component."""
    if wire := next((one for one in design.wires if one.id == id), None):
        return changed(design, edits.rewired(wire, **values))
    [box] = [one for one in design.boxes if one.id == id]
    if not values:
        return changed(design, edits.bypass(design, box))
    fields = {name: values.pop(name) for name in ("region", "zones") if name in values}
    box = replace(box, **fields).having(**values)
    return changed(design, Change(boxes=(box,)))


@pytest.mark.parametrize("number", sample(NUMBERS, 3))
def test_both_designs_of_the_previous_chapter_fail_for_this_chapters_reason(number):
    brief, arriving = CHAPTERS[number], [make_start(CHAPTERS[number])]
    if number:
        arriving.append(carry(read_solution(CHAPTERS[number - 1].slug).alternative, brief))
    for design in arriving:
        missed = next(run for run in play_trouble(design, brief) if not run.result.met)
        trials = Trials(brief, (1,), None, {})
        result = explain_run(
            trials, design, trials.order_scenarios([missed.result.name])[0], missed
        )
        assert CAUSES[number] in f"{result.text} {result.cause}"
        if brief.chapter.unguided and result.culprit:
            assert not REMEDIES.search(result.symptom or result.cause)


@pytest.mark.parametrize("number", sample(NUMBERS, 4))
def test_our_design_passes_and_leaves_little_of_the_budget(number):
    brief = CHAPTERS[number]
    verdict = judge(read_solution(brief.slug).design, brief, choose_breadth((1,), range(1, 7)))
    assert [(one.name, one.seed, one.text) for one in verdict.days if not one.met] == []
    assert verdict.mark_percent == 100
    spare = MACHINE_DOLLARS if brief.chapter.unguided else brief.budget_dollars / 4
    assert brief.budget_dollars - verdict.cost_dollars < spare


@pytest.mark.parametrize("number", sample(NUMBERS, 3))
def test_the_design_that_we_hand_out_has_the_mark_that_earns_nothing(number):
    brief = CHAPTERS[number]
    verdict = judge(make_start(brief), brief, explain=False)
    assert verdict.mark_percent == brief.chapter.start_percent


@pytest.mark.parametrize("number", sample(NUMBERS, 2))
def test_the_alternative_passes(number):
    brief, solution = CHAPTERS[number], read_solution(CHAPTERS[number].slug)
    assert solution.alternative != solution.design
    assert judge(solution.alternative, brief).mark_percent == 100


def take_our_step(design, brief):
    """Makes the changes that lead from the design which we hand out to ours."""
    start, ours = make_start(brief), read_solution(brief.slug).design
    before, own = ({one.id: one for one in some.boxes} for some in (start, design))
    boxes = [one for one in ours.boxes if one.id not in before]
    for box in (one for one in ours.boxes if one.id in before and one.id in own):
        old, mine = before[box.id], own[box.id]
        fields = {
            n: getattr(box, n) for n in ("part", "zones") if getattr(box, n) != getattr(old, n)
        }
        old = replace(old, part=box.part)  # so that it has the defaults of a new type
        names = [name for name in old.settings | box.settings if box[name] != old[name]]
        boxes.append(replace(mine, **fields).having(**{name: box[name] for name in names}))
    then, now, mine = (
        {(w.source, w.target): w for w in one.wires} for one in (start, ours, design)
    )
    wires = [
        replace(wire, id=mine.get(ends, wire).id)
        for ends, wire in now.items()
        if ends not in then or then[ends].settings != wire.settings
    ]
    gone = [mine[ends].id for ends in then if ends not in now and ends in mine]
    return changed(design, Change(boxes=tuple(boxes), wires=tuple(wires), remove=tuple(gone)))


def continue_alternative(number):
    """The alternative of the previous chapter with our step, and with what it needs besides."""
    brief = CHAPTERS[number]
    design = carry(read_solution(CHAPTERS[number - 1].slug).alternative, brief)
    design = take_our_step(design, brief)
    if number == 1:
        return changed(design, Change(wires=(Wire(id="w", source="shop-2", target="cache"),)))
    if number == 3:  # as in our design, the cache pays for the second follower
        return edit(design, "cache")
    if number == 4:  # our step has brought a follower and the cache
        return changed(design, Change(remove=("follower-1", "follower-2")))
    if number == 5:  # the rush needs a cache
        wire = Wire(id="shop-cache", source="shop", target="cache")
        return changed(design, Change(boxes=(Component(id="cache", part="cache"),), wires=(wire,)))
    if number == 10:  # each shard would need a witness
        return edit(design, "database", shards=1, size="large")
    return design


@pytest.mark.parametrize("number", sample([5, 4, 1, 2, 3, 6, 7, 8, 9, 10]))
def test_a_chapter_can_be_passed_from_the_previous_alternative(number):
    verdict = judge(continue_alternative(number), CHAPTERS[number], choose_breadth((1,), SEEDS))
    assert [(one.name, one.text) for one in verdict.days if not one.met] == []
    assert verdict.mark_percent == 100, verdict.text


def sum_rent(design, brief):
    return sum(quote(one, brief)["rent"] for one in design.boxes)


@pytest.mark.parametrize(("number", "difference"), [(5, -60), (10, 60)])
def test_an_earlier_choice_changes_the_price_of_the_step(number, difference):
    """Followers instead of a cache are votes already, and each shard needs a witness of its own."""
    brief, previous = CHAPTERS[number], read_solution(CHAPTERS[number - 1].slug)
    ours, other = (carry(one, brief) for one in (previous.design, previous.alternative))
    steps = [
        sum_rent(take_our_step(one, brief), brief) - sum_rent(one, brief) for one in (ours, other)
    ]
    assert steps[1] - steps[0] == pytest.approx(difference, abs=2)


def test_no_budget_is_lower_than_the_one_before():
    """So a design that has passed never arrives above its budget."""
    budgets = [one.budget_dollars for one in CHAPTERS]
    assert budgets == sorted(budgets)


@pytest.mark.parametrize(("number", "id"), [(7, "shop"), (9, "database")])
def test_a_prediction_has_one_clear_answer(number, id):
    brief = CHAPTERS[number]
    run = next(play_trouble(make_start(brief), brief))
    machines = [one.id for one in make_start(brief).boxes if one.type.placed == "zones"]
    peaks = {one: run.components[one]["peak_percent"] for one in machines}
    assert brief.chapter.predicts and peaks.pop(id) > 15 + max(peaks.values())


def test_a_design_above_the_budget_is_told_what_to_trim():
    brief, ours = CHAPTERS[3], read_solution("shop-3").design
    [trim] = judge(edit(ours, "shop", machines=4), brief, (1,)).trims
    assert trim.startswith("Shop: With 2 of its 4 machines, you save $120 a month")
    assert judge(ours, brief, (1,)).trims == ()
    assert trim in judge(edit(make_start(brief), "shop", machines=4), brief, (1,)).trims


def test_advice_names_a_follower_too_many_although_the_others_are_needed():
    brief = CHAPTERS[3]
    design = edit(read_solution(brief.slug).design, "database", replicas=3)
    advice = advise(design, brief, judge(design, brief, (1,), explain=False))
    assert advice.steps[0].startswith("Database: With 2 of its 3 followers, every scenario still")
    assert advice.steps[0].endswith("That saves $60 a month.")


@pytest.mark.full
def test_advice_names_waste_that_is_cheaper_than_most_of_the_capstone():
    brief, ours = CHAPTERS[10], read_solution("shop-10").design
    spare = edits.new_component(ours, "balancer", "london", 0, 900)
    wire = next(one for one in ours.wires if one.id == "l-limiter-l-shop")
    design = changed(ours, edits.insert(ours, replace(spare, name="Spare"), [wire]))
    steps = advise(design, brief, judge(design, brief, (1,), explain=False)).steps
    assert any(one.startswith("Spare: Without it, every scenario still passed") for one in steps)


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


def is_passed(design, brief, first):
    """Plays as few runs as it can, and begins with the scenarios named `first`."""
    if sum_rent(design, brief) > brief.budget_dollars:
        return False
    if any(problem.blocks for problem in problems(design, brief)):
        return False
    trials = Trials(brief, SEEDS, None, {})
    if trials.find_miss(design, first):
        return False
    return judge(design, brief, explain=False, known=trials.known).mark_percent == 100


def list_values(item, name):
    if name in ("region", "zones"):
        return {"region": ["london"], "zones": [ZONES]}[name]
    settings = WIRE if isinstance(item, Wire) else item.type.settings
    [setting] = [one for one in settings if one.name == name]
    if isinstance(setting.default, bool):
        return [not item[name]]
    if setting.choices:
        return [one for one in setting.choices if one != item[name]]
    return [item[name] + 1, item[name] + 2, setting.max]


def list_single_settings(design, brief):
    """The design with one of the settings changed that the chapter opens."""
    for owner, name in (setting.split(".") for setting in brief.chapter.settings):
        items = design.wires if owner == "wire" else [b for b in design.boxes if b.part == owner]
        for item in items:
            yield from (edit(design, item.id, **{name: one}) for one in list_values(item, name))


def add_new_components(design, brief):
    """The chapter's new types of component at their defaults, where our design has them."""
    ours = read_solution(brief.slug).design
    new = [replace(one, settings={}) for one in ours.boxes if one.part in brief.chapter.parts]
    boxes = {one.id: one for one in (*design.boxes, *new)}
    others = tuple(one.id for one in ours.boxes if one.id not in boxes)
    return changed(ours, Change(boxes=tuple(boxes.values()), remove=others))


@pytest.mark.parametrize("number", sample(NUMBERS[3:]))
def test_the_newest_component_or_setting_alone_never_passes(number):
    brief, start = CHAPTERS[number], make_start(CHAPTERS[number])
    designs = list(list_single_settings(start, brief))
    if brief.chapter.parts:
        designs.append(add_new_components(start, brief))
    assert designs
    first = ["dead-zone"] * (number == 7) + [brief.chapter.trouble]  # a sale takes long to play
    assert [one for one in designs if is_passed(one, brief, first)] == []


FIRST_GUESSES = [  # the right idea, at sizes that the numbers of the task rule out
    (3, {"database": {"replicas": 1, "synchronous": True}}),
    (3, {"database": {"replicas": 2, "synchronous": True}}),
    (5, {"database": {"replicas": 2, "failover": "majority"}, "cache": {}}),
    (7, {"shop": {"zones": ZONES}, "database": {"zones": ZONES}}),
    (7, {"shop": {"zones": ZONES, "machines": 3}, "database": {"zones": ZONES}}),
    (9, {"database": {"size": "medium"}}),
    (9, {"database": {"size": "large"}}),
    (9, {"database": {"shards": 2}}),
]


@pytest.mark.parametrize(("number", "changes"), sample(FIRST_GUESSES))
def test_the_first_guess_does_not_pass(number, changes):
    brief, design = CHAPTERS[number], make_start(CHAPTERS[number])
    if brief.chapter.parts:
        design = add_new_components(design, brief)
    for id, values in changes.items():
        design = edit(design, id, **values)
    assert not is_passed(design, brief, [brief.chapter.trouble])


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
    (9, "database", {"size": "medium"}, "sale", "Database was overloaded"),
    (9, "cdn", {}, "ordinary", "far from Sydney"),
    (10, "database", {"witness": "none"}, "dead-region", "2 of its 2 votes"),
    (10, "l-database", {"zones": ("c",)}, "dead-zone", "the same zone from every region"),
    (10, "l-limiter", {}, "region-bots", "no rate limiter"),
    (3, "database", {"replicas": 0, "shards": 2}, "database-crash", "single point of failure"),
    (3, "database", {"replicas": 1}, "database-crash", "Database was overloaded"),
    (
        6,
        "balancer-shop",
        {"timeout_ms": 600, "attempts": 4, "budget_percent": 0},
        "storm",
        "had no budget",
    ),
    (6, "database", {"outbox": False}, "slow-payment", "dual write"),
    (6, "cache", {}, "storm", "Database was overloaded"),
    (7, "shop", {"most": 6}, "sale", "Shop was overloaded"),
    (8, "limiter", {"requests": 5, "burst": 5}, "bots", "100 requests per second"),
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
    (7, "shop", {"most": 3}),
    (4, "database", {"outbox": False}),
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


def test_failover_by_operator_prevents_split_brain_but_loses_the_crash():
    brief = CHAPTERS[5]
    design = edit(make_start(brief), "database", failover="operator")
    [missed] = [one for one in judge(design, brief, (1,)).days if not one.met]
    assert missed.name == "database-crash" and "waited for an operator" in missed.cause


def test_a_region_whose_shop_cannot_reach_the_other_database_is_told_so():
    design = changed(read_solution("shop-10").design, Change(remove=("shop-l-database",)))
    run = play(design, CHAPTERS[10], CHAPTERS[10].days[0], 1)
    assert run.suspects[0].text == "London database could take over, but Shop has no wire to it."


def test_a_witness_takes_the_zone_that_neither_region_uses():
    design = edit(read_solution("shop-10").design, "database", zones=("a",))
    servers = configs_of(Wiring(design, CHAPTERS[10]))
    assert sorted(one.zone for one in servers if one.component.role == "database") == list("abc")
