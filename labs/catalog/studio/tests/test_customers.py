"""“What do the customers see?”: its keys are clear, follow from the question, and resist memory."""

from collections import Counter, defaultdict

import pytest
from msgspec.structs import replace

from labs.catalog.studio import LAB
from labs.catalog.studio.customers import cases, outcomes, questions
from labs.catalog.studio.customers.descriptions import describe_shop
from labs.catalog.studio.customers.outcomes import FAIL, FINE, LOST, SLOW, TWICE
from labs.catalog.studio.customers.reasoning import Reasoning
from labs.catalog.studio.customers.shops import (
    KINDS,
    Fault,
    Shop,
    build_parameters,
    write_command,
)
from labs.catalog.studio.customers.topics import TOPICS
from labs.engine.events import OperationEvent
from labs.engine.measures import Unclear
from labs.engine.testing import look, play

BLIND_SHARE_MAX = 0.35
TIPS = Shop(suggested=("page",), provider_ms=50, provider_timeout_ms=200)
QUEUED = Shop(payment="queued", provider_ms=50, provider_timeout_ms=400)
PAIR = Shop(followers=1, failover="majority")
SLOW_PROVIDER, PARTITION = Fault("slow provider", 20), Fault("partition")


def observe(shop, fault, seed=1):
    return outcomes.observe(LAB, build_parameters(shop, "shop"), write_command(fault), seed)[0]


def propose(slug, seed):
    return next(cases.propose_cases(slug, seed, 1))


def score_best_answers(pairs):
    """The share that the best answer for each clue gets right, given (clue, outcome) pairs."""
    counts = defaultdict(Counter)
    for clue, outcome in pairs:
        counts[clue][outcome] += 1
    return sum(max(one.values()) for one in counts.values()) / len(pairs)


@pytest.mark.parametrize(
    ("shop", "fault", "expected"),
    [
        (TIPS, SLOW_PROVIDER, (FAIL, FINE)),
        (replace(TIPS, provider_timeout_ms=2_500), SLOW_PROVIDER, (SLOW, FINE)),
        (replace(QUEUED, has_key=False), SLOW_PROVIDER, (FINE, TWICE)),
        (Shop(followers=1, is_synchronous=False), Fault("dead leader"), (FINE, LOST)),
        (PAIR, PARTITION, (FAIL, FAIL)),
        (replace(PAIR, has_witness=True), PARTITION, (FINE, FINE)),
        # Round robin would send every page to one machine, and every order to the other.
        (Shop(), Fault("errors"), (FAIL, FAIL)),
    ],
)
def test_the_run_and_the_reasoning_give_the_known_outcome(shop, fault, expected):
    assert observe(shop, fault) == Reasoning(shop, fault).outcome == expected


@pytest.mark.parametrize("fate", [FAIL, SLOW])
def test_a_share_between_5_and_20_percent_is_unclear(fate):
    assert outcomes.find_fate(Counter({fate: 5, FINE: 95})) == FINE
    assert outcomes.find_fate(Counter({fate: 20, FINE: 80})) == fate
    for count in (6, 19):
        with pytest.raises(Unclear):
            outcomes.find_fate(Counter({fate: count, FINE: 100 - count}))


@pytest.mark.parametrize("dissenter", range(3))
def test_no_shop_is_dealt_unless_three_seeds_agree(monkeypatch, dissenter):
    seed = 900 + dissenter
    expected = propose("shop-2", seed).reasoning.outcome

    def observe(lab, parameters, fault, run_seed):
        return (outcomes.Outcome(FINE, LOST) if run_seed == seed + dissenter else expected), ""

    monkeypatch.setattr(questions, "observe", observe)
    with pytest.raises(Unclear):
        questions.deal_shop("shop-2", LAB, seed)


def test_the_key_is_counted_in_the_run_that_the_student_watches():
    deal = questions.deal_shop("shop-6", LAB, 3)
    watched = play(LAB, 14_000_000, deal.script, deal.parameters, seed=3)
    counted = outcomes.simulate(LAB, deal.parameters, deal.script[0], 3)
    counted.run_until(14_000_000)
    users = [
        run.processes["people.Washington"].node.memory for run in (watched.simulation, counted)
    ]
    assert len({(one.served, one.failed, one.arrived) for one in users}) == 1
    assert {one.f for one in watched.events if isinstance(one, OperationEvent)} == set(KINDS)


@pytest.mark.parametrize("slug", TOPICS)
def test_the_picture_shows_every_value_that_decides_the_outcome(slug):
    shown = [propose(slug, seed) for seed in range(20)]
    values = {name: {getattr(one.after, name) for one in shown} for name in Shop.__struct_fields__}
    for case in shown:
        has_zones = bool(case.fault.zone)
        rows = list(describe_shop(case.before, has_zones))
        kept = (name for name in values if getattr(case.before, name) == getattr(case.after, name))
        for other in ({name: value} for name in kept for value in values[name]):
            if list(describe_shop(replace(case.before, **other), has_zones)) == rows:
                outcome = cases.find_outcome(replace(case.after, **other), case.fault)
                assert outcome == case.reasoning.outcome, other


@pytest.mark.parametrize("slug", TOPICS)
def test_no_answer_for_a_change_and_a_fault_is_often_right(slug):
    """This bounds the most frequent answer too, and the answers of any fixed design."""
    pairs = [(goal.plot[:2], goal.plot.outcome) for goal in cases.list_goals(slug)]
    assert score_best_answers(pairs) <= BLIND_SHARE_MAX


def test_every_goal_is_dealt_about_equally_often():
    counts = Counter(propose("shop-5", seed).plot for seed in range(400))
    assert counts.keys() == {goal.plot for goal in cases.list_goals("shop-5")}
    assert max(counts.values()) < 2 * counts.total() / len(counts)


@pytest.mark.full
@pytest.mark.parametrize("slug", TOPICS)
def test_the_runs_nearly_always_end_as_the_reasoning_says(slug):
    """Otherwise the dealer would hide a wrong rule by discarding the shops that show it."""
    misses = Counter()
    for seed in range(50):
        case = propose(slug, seed)
        try:
            misses[case.change] += observe(case.after, case.fault, seed) != case.reasoning.outcome
        except Unclear:
            misses[case.change] += 1
    assert misses.total() <= 4, misses


def test_the_measure_needs_a_dealt_shop():
    with pytest.raises(Unclear, match="choose a dealer"):
        look(LAB, ("customers", 0), (), 1, "free-play")
