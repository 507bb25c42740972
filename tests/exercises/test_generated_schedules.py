"""Generated schedules and their patterns fail rare bugs, and never a right program."""

from dataclasses import replace
from pathlib import Path

import msgspec
import pytest

from academy.operations.bench import schedules
from labs.engine.events import FaultEvent, MessageEvent
from labs.exercises import patterns, registry
from labs.exercises.case_run import CaseRun
from labs.exercises.cases import Case, Fault, Trigger
from labs.exercises.changes.pools import find_alternative
from labs.exercises.judge import draw_case, judge
from labs.exercises.steps import ask, away
from labs.exercises.story import tell_story
from tests.exercise_cases import SEARCHING
from tests.tiers import repeats

EXERCISES = registry.exercises()
LOCK, COUNTER = EXERCISES["lock"], EXERCISES["counter"]
RARE = {
    f"{slug}-{wrong.name}": (exercise, wrong)
    for slug, exercise in EXERCISES.items()
    for wrong in exercise.wrong
    if not wrong.test
}
DESIGNS = {
    path.stem: (exercise, exercise.starter.replaced(((exercise.starter.text, path.read_text()),)))
    for slug, exercise in EXERCISES.items()
    for path in sorted(Path(__file__).with_name("designs").glob(f"{slug.replace('-', '_')}_*.py"))
} | {
    f"{slug}_alternative": (exercise, program)
    for slug, exercise in EXERCISES.items()
    if (program := find_alternative(exercise))
}
RIGHT = DESIGNS | {slug: (exercise, exercise.reference) for slug, exercise in EXERCISES.items()}


def list_searching(exercise):
    return [test for test in exercise.tests if isinstance(test, SEARCHING)]


def acquire_under(*faults):
    """n1 reads the lock's row in its first step, and swaps it in the second."""
    case = Case(seed=1, nodes=3, calls=(ask(100, "n1", "acquire", "a", by="c6"),), faults=faults)
    run = CaseRun(LOCK, LOCK.reference, case)
    return run.events(), run.history


def disturb(verb, way, trigger=None):
    args = {"node": "n1", "way": way, "peer": "", "every": False}
    return Fault(100_000, 300_000, f"{verb}_messages", args, trigger)


@pytest.mark.quick
def test_a_reply_of_a_service_is_held_back_and_no_progress_is_demanded():
    _, history = acquire_under(disturb("hold", "to", Trigger("steps", 2)))
    [acquire] = history.operations
    assert acquire.outcome == "ok" and 400_000 < acquire.completed_us < 430_000
    assert not history.calm(399_000, 400_000) and history.calm(400_001, 900_000)


@pytest.mark.quick
def test_only_the_chosen_message_is_lost_or_repeated():
    events, _ = acquire_under(disturb("repeat", "from"))
    copies = [one for one in events if isinstance(one, MessageEvent) and one.fate == "duplicate"]
    assert [(one.body.type, one.arrives_us) for one in copies] == [("read", 400_000)]
    events, _ = acquire_under(disturb("lose", "from", Trigger("steps", 2)))
    sent = [one.body.type for one in events if isinstance(one, MessageEvent)]
    assert sent == ["acquire", "read", "read_ok", "cas", "error"]


@pytest.mark.quick
@pytest.mark.parametrize(("number", "struck"), [(3, ["crash", "restart"]), (4, [])])
def test_a_fault_waits_for_its_step_and_ends(number, struck):
    crash = Fault(100_000, 300_000, "crash", {"node": "n1"}, Trigger("steps", number))
    events, history = acquire_under(crash)
    assert [one.name for one in events if isinstance(one, FaultEvent)] == ["await", *struck]
    assert history.operations[0].outcome == "ok" and not history.conditions[-1].away


@pytest.mark.quick
def test_a_node_that_freezes_again_as_it_wakes_up_loses_no_input():
    again = Fault(200_000, 900_000, "pause", {"node": "n1"}, Trigger("answers", 1))
    calls = (ask(300, "n1", "add", value=5), ask(4000, "n2", "read"))
    case = Case(seed=1, nodes=2, calls=calls, faults=(away(100, 800, "pause", "n1"), again))
    run = CaseRun(COUNTER, COUNTER.reference, case)
    assert run.violation() is None and run.history.operations[-1].result == 5


@pytest.mark.quick
def test_a_generated_case_is_data_that_its_seed_decides():
    test = LOCK.tests[-1]
    assert msgspec.json.decode(msgspec.json.encode(test.case(7)), type=Case) == test.case(7)
    assert test.case(7).faults != test.case(8).faults


@pytest.mark.slow
def test_a_generated_failure_is_shrunk_and_told():
    [wrong] = (one for one in LOCK.wrong if one.name == "undoes-after-timeout")
    source = LOCK.reference.replaced(wrong.replacements)
    found = judge(replace(LOCK, tests=LOCK.tests[-1:], tiers=()), source).counterexample
    assert found.repeatable and len(found.case.calls) <= 4 and len(found.case.faults) <= 2
    events = CaseRun(LOCK, source, found.case, watching=True).events()
    told = [part.row for part in tell_story(LOCK, events, found.at_us).parts]
    faults = [row.title for row in told if row.kind == "fault"]
    assert faults and not any("waits for" in title for title in faults)


def is_caught(exercise, wrong, first_seed):
    source = exercise.reference.replaced(wrong.replacements)
    runs = ((test, number) for test in list_searching(exercise) for number in range(test.seeds))
    cases = (draw_case(*run, source, seed) for seed, run in enumerate(runs, first_seed))
    violation = next(
        filter(None, (CaseRun(exercise, source, one).violation() for one in cases)), None
    )
    return bool(violation) and violation.rule.name != "keeps-running"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["lock-releases-by-owner", "register-ignores-failed-write-back"])
def test_a_pattern_catches_its_bug(name):
    assert is_caught(*RARE[name], first_seed=1)


@pytest.mark.full
@pytest.mark.parametrize(("exercise", "wrong"), RARE.values(), ids=RARE)
def test_a_rare_bug_fails_on_19_of_20_first_seeds(exercise, wrong):
    assert sum(is_caught(exercise, wrong, seed) for seed in range(1, 20_000, 1000)) >= 19


@pytest.mark.full
@pytest.mark.parametrize(("exercise", "source"), RIGHT.values(), ids=RIGHT)
def test_a_right_program_holds_on_200_seeds(exercise, source):
    for test in list_searching(exercise):
        for seed in range(10**9, 10**9 + repeats(200, 2000)):
            assert CaseRun(exercise, source, test.case(seed)).violation() is None


@pytest.mark.full
@pytest.mark.parametrize(("exercise", "source"), DESIGNS.values(), ids=DESIGNS)
def test_a_right_program_passes(exercise, source):
    verdict = judge(exercise, source, timed=False)
    assert verdict.outcome == "holds", verdict.text


@pytest.mark.full
def test_the_benchmark_finds_and_keeps_a_pattern(tmp_path):
    cache = EXERCISES["cache"]
    bare = replace(cache, tests=(replace(cache.tests[-1], seeds=1),), tiers=())
    _, wrong = RARE["cache-last-reply-wins"]
    target = schedules.Target(bare, cache.reference.replaced(wrong.replacements))
    _, pattern = schedules.Search(bare, 3000).examine(target)
    schedules.save(tmp_path, "cache", wrong.name, pattern)
    [test] = patterns.load_patterns(str(tmp_path / "exercise.py"), "cache")
    assert test.patterns == (pattern,)
    assert any(target.play(test.case(seed)) for seed in range(test.seeds))
