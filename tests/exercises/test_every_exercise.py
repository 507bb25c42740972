"""What must hold of every exercise and every planted bug."""

import re
from dataclasses import replace
from difflib import SequenceMatcher

import msgspec
import pytest

from labs.engine import text_log
from labs.engine.chunks import Run
from labs.engine.dump import dump, load
from labs.engine.events import CheckEvent, NoteEvent
from labs.engine.simulation import Simulation
from labs.engine.testing import commands_of, play
from labs.exercises import registry
from labs.exercises.case_run import CaseRun, chunks
from labs.exercises.judge import judge
from labs.releases import shipped
from tests.exercise_cases import SEARCHING, abridge
from tests.tiers import covering, repeats, sample

pytestmark = pytest.mark.slow

OPERATIONS_MAX, FAULTS_MAX = 10, 4  # of a small counterexample
EXERCISES, BUGS = registry.exercises(), registry.bugs()
TASKS = {slug: registry.find(slug) for slug in (*EXERCISES, *BUGS)}
WRONG = {
    f"{slug}-{one.name}": (of, one)
    for slug, of in TASKS.items()
    for one in of.wrong
    if one.test or not isinstance(of.tests[-1], SEARCHING)  # see test_generated_schedules.py
}

every_exercise = pytest.mark.parametrize("exercise", EXERCISES.values(), ids=EXERCISES)
# An exercise that was written for an earlier release need not meet later demands.
SHIPPED = {slug: one for slug, one in TASKS.items() if one.lab.slug in shipped()[-1].labs}
every_shipped_task = pytest.mark.parametrize("exercise", SHIPPED.values(), ids=SHIPPED)
every_wrong = pytest.mark.parametrize(
    ("exercise", "wrong"), covering(WRONG.values(), lambda of, _: {of.slug}), ids=WRONG
)
every_bug = pytest.mark.parametrize("bug", sample(BUGS.values(), 2), ids=BUGS)


def two_in_ci(tasks):
    cases = covering(tasks.values(), lambda one: {one.slug} & {"broadcast", "raft-election"})
    return pytest.mark.parametrize("exercise", cases, ids=tasks)


def cases(exercise):
    runs = (test for test in abridge(exercise).tests for _ in range(test.seeds))
    return [test.case(seed) for seed, test in enumerate(runs, 1)]


def hardest(exercise):
    return max(cases(exercise), key=lambda case: len({fault.action for fault in case.faults}))


@pytest.mark.quick
@every_exercise
def test_an_exercise_is_complete(exercise):
    assert len(exercise.wrong) >= 6
    assert len(exercise.hints) >= 3
    assert exercise.tiers
    assert len(exercise.lab.slug) <= 40
    assert msgspec.json.encode(exercise.lab.info())


@every_exercise
def test_the_reference_holds_and_reaches_the_best_tier(exercise):
    verdict = judge(abridge(exercise), exercise.reference)
    assert verdict.text == f"Passed all {len(cases(exercise))} test runs."
    assert verdict.tier == exercise.tiers[-1].name, verdict.figures


@pytest.mark.full
@every_exercise
@pytest.mark.parametrize("first_seed", range(10**9, 10**9 + repeats(200, 1000), 200))
def test_the_reference_gets_the_same_mark_on_other_seeds(exercise, first_seed):
    verdict = judge(exercise, exercise.reference, first_seed=first_seed)
    assert verdict.tier == exercise.tiers[-1].name, (verdict.text, verdict.figures)


@pytest.mark.quick
@every_exercise
def test_the_starter_and_an_empty_file_run_and_fail(exercise):
    empty = exercise.starter.replaced(((exercise.starter.text, ""),))
    for source in (exercise.starter, empty):
        violations = (CaseRun(exercise, source, case).violation() for case in cases(exercise))
        assert next(filter(None, violations)).rule.name != "keeps-running"


def catching(exercise, wrong):
    """The test that a wrong solution names, or else all."""
    return [one for one in exercise.tests if wrong.test in ("", one.name)]


def first_violation(exercise, wrong, first_seed):
    source = exercise.reference.replaced(wrong.replacements)
    drawn = (
        one.case(first_seed + n) for one in catching(exercise, wrong) for n in range(one.seeds)
    )
    return next(filter(None, (CaseRun(exercise, source, case).violation() for case in drawn)), None)


@pytest.mark.quick
@every_shipped_task
def test_every_rule_of_the_task_has_a_wrong_solution(exercise):
    quotes = {wrong.ignores for wrong in exercise.wrong}
    assert [quote for quote in quotes if not quote or quote not in exercise.brief] == []
    items = re.findall(r"^(?:-|\d\.) .*", exercise.brief, re.M)
    for demands in re.findall(r"\*\*(?:Break|Repair) it:\*\* ([^*\n]+)", exercise.brief):
        sentences = demands.strip().split(". ")
        items += sentences[:1] + [one for one in sentences if re.search(r"\b(must|need)\b", one)]
    assert [item for item in items if not any(quote in item for quote in quotes)] == []
    inherited = EXERCISES[exercise.continues].rules if exercise.continues else ()
    own = {rule.name for rule in exercise.rules if rule not in inherited}
    assert own <= {wrong.breaks for wrong in exercise.wrong}


@every_wrong
def test_a_wrong_solution_is_caught_by_its_test(exercise, wrong):
    violation = first_violation(exercise, wrong, 1)
    assert violation and violation.rule.name == wrong.breaks, violation and violation.finding.text


@pytest.mark.full
@every_wrong
def test_a_wrong_solution_is_caught_on_other_seeds_too(exercise, wrong):
    caught = [first_violation(exercise, wrong, seed) for seed in range(1000, 2000, 100)]
    assert sum(map(bool, caught)) >= 8


def shrinks_fairly(exercise, wrong):
    tests = tuple(replace(one, seeds=one.seeds + 2) for one in catching(exercise, wrong))
    only = replace(exercise, tests=tests, tiers=(), wrong=())
    found = judge(only, exercise.reference.replaced(wrong.replacements)).counterexample
    assert found.repeatable, found.text
    # The shrinker must not have made a case that no node can pass.
    assert CaseRun(exercise, exercise.reference, found.case).violation() is None
    return found.case


@two_in_ci(EXERCISES)
def test_a_counterexample_is_small(exercise):
    case = shrinks_fairly(exercise, exercise.wrong[0])
    assert len(case.calls) <= OPERATIONS_MAX
    assert len(case.faults) <= FAULTS_MAX


@pytest.mark.full
@every_wrong
def test_every_counterexample_is_fair(exercise, wrong):
    shrinks_fairly(exercise, wrong)


@every_shipped_task
def test_a_long_run_outlasts_the_other_tests_and_has_no_fixed_length(exercise):
    [long] = (test for test in exercise.tests if test.long)
    lengths = {long.case(seed).last_us for seed in range(20)}
    assert len(lengths) == 20
    written = (test for test in exercise.tests if not (test.long or isinstance(test, SEARCHING)))
    drawn = (test.case(seed) for test in written if not test.fixed for seed in range(test.seeds))
    assert max(lengths) > 2 * max(case.last_us for case in drawn)


AGEING = """
@node.every(250)
def age(ticks=[]):
    ticks.append(1)
    if len(ticks) == 1200:
        node._runtime.handlers.clear()
"""


@two_in_ci(SHIPPED)
def test_a_node_that_stops_after_five_minutes_of_ticks_does_not_pass(exercise):
    [long] = (test for test in exercise.tests if test.long)
    text = exercise.reference.text
    violation = CaseRun(
        exercise, exercise.reference.replaced(((text, text + AGEING),)), long.case(1)
    ).violation()
    assert violation and violation.rule.name != "keeps-running"


@two_in_ci(EXERCISES)
def test_jails_give_the_same_run_as_the_trusted_path(exercise):
    assert_same_run_in_jails(exercise, hardest(exercise))


def test_jails_give_the_same_run_after_a_fast_forward():
    broadcast = EXERCISES["broadcast"]
    assert_same_run_in_jails(broadcast, next(one for one in broadcast.tests if one.long).case(1))


def test_jails_give_the_same_run_under_faults_that_wait_for_a_step():
    lock = EXERCISES["lock"]
    drawn = map(lock.tests[-1].case, range(20))
    waiting = (case for case in drawn if any(fault.trigger for fault in case.faults))
    assert_same_run_in_jails(lock, min(waiting, key=lambda case: len(case.calls)))


def assert_same_run_in_jails(exercise, case):
    trusted, digests = CaseRun(exercise, exercise.reference, case, watching=True), []
    for chunk in trusted.chunks():
        digests.append(chunk.digest)
        for event in trusted.simulation.events:
            assert not isinstance(event, CheckEvent)
            if isinstance(event, NoteEvent):
                assert event.name in exercise.lab.notes
                assert text_log.words(exercise.lab, event)
    assert [chunk.digest for chunk in chunks(exercise, exercise.reference.text, case)] == digests


def end_of(bug):
    return max(at_us for at_us, *_ in bug.solution) + 6_000_000


@every_bug
def test_a_bug_shows_under_its_solution_and_not_by_itself(bug):
    assert len(bug.repair.lab.slug) <= 40
    assert play(bug.lab, end_of(bug), seed=bug.case.seed).violations() == {}
    assert play(bug.lab, end_of(bug), bug.solution, seed=bug.case.seed).goal("break") == 1


@every_bug
def test_a_live_run_of_a_bug_goes_on_from_a_checkpoint(bug):
    run = Run(Simulation(bug.lab, {}, bug.case.seed))
    commands = commands_of(bug.solution)
    run.next_chunk(commands)
    while run.frontier_us < end_of(bug):
        assert load(bug.lab, dump(run)).next_chunk(commands) == run.next_chunk(commands)


@every_bug
def test_the_fix_holds_and_the_faulty_node_does_not(bug):
    verdict = judge(bug.repair, bug.repair.reference)
    assert verdict.outcome == "holds", verdict.text
    only = replace(bug.repair, rules=(bug.repair.rule(bug.breaks),), wrong=())
    assert CaseRun(only, bug.source, only.tests[-1].fixed).violation().rule.name == bug.breaks


@pytest.mark.parametrize("bug", BUGS.values(), ids=BUGS)
def test_a_bug_gives_no_reference_solution_away(bug):
    for exercise in EXERCISES.values():
        words = (source.text.split() for source in (bug.repair.reference, exercise.reference))
        assert SequenceMatcher(None, *words).ratio() < 0.6, exercise.slug
