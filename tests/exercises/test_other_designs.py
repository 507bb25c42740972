"""The rules accept right nodes that differ from the reference, and refuse shortcuts."""

from dataclasses import replace
from pathlib import Path

import pytest

from labs.exercises import registry
from labs.exercises.case_run import CaseRun
from labs.exercises.cases import Call, Case
from labs.exercises.changes.pools import find_alternative
from labs.exercises.judge import judge
from tests.exercise_cases import abridge

pytestmark = pytest.mark.quick


def first_broken_rule(exercise, source):
    tests = (test for test in exercise.tests for _ in range(test.seeds))
    runs = (CaseRun(exercise, source, test.case(seed)) for seed, test in enumerate(tests, 1))
    return next((violation.rule.name for run in runs if (violation := run.violation())), None)


@pytest.mark.slow
@pytest.mark.parametrize("slug", ["lock", "register", "consumer", "cache"])
def test_a_plain_design_holds_and_reaches_bronze(slug):
    exercise = registry.find(slug)
    verdict = judge(abridge(exercise), find_alternative(exercise))
    assert (verdict.outcome, verdict.tier) == ("holds", "Bronze"), verdict


@pytest.mark.parametrize(
    ("slug", "old", "new"),
    [
        ("lock", "released[msg.key] = free", "pass"),
        ("register", "node.nodes[:MAJORITY]", "node.nodes"),
        ("consumer", "BATCH_MS = 200", "BATCH_MS = 60"),
        ("cache", "REFRESH_MS = 1200", "REFRESH_MS = 2000"),
    ],
)
def test_the_reference_without_its_last_saving_reaches_silver(slug, old, new):
    exercise = registry.find(slug)
    measured = replace(exercise, tests=tuple(test for test in exercise.tests if test.measured))
    assert judge(measured, exercise.reference.replaced(((old, new),))).tier == "Silver"


@pytest.mark.parametrize(
    ("slug", "type", "answer", "rule"),
    [
        ("lock", "acquire", "msg.fail(22)", "grants-free"),
        ("lock", "acquire", "msg.fail(11)", "answered"),
        ("lock", "release", "msg.reply()", "grants-free"),
        ("lock", "release", "msg.fail(22)", "answered"),
        ("register", "write", "msg.fail(0)", "answered"),
        ("register", "read", "msg.fail(20)", "linearizable"),
        ("consumer", "payment", "node.send('broker', 'ack', receipts=[1])", "at-least-once"),
        ("consumer", "payment", "node.send('db', 'write', values={'a1': 2**53})", "at-most-once"),
        ("consumer", "payment", "node.send('db', 'write', values={'a1': []})", "at-least-once"),
        ("consumer", "payment", "node.send('broker', 'publish')", "at-least-once"),
        ("cache", "get", "msg.fail(11)", "answered"),
        ("cache", "get", "msg.reply(value=-1)", "fresh"),
        ("cache", "get", "node.send('db', 'put', key='z', value=1)", "writes-through"),
        ("cache", "put", "msg.reply()", "writes-through"),
    ],
)
def test_a_lazy_handler_is_refused(slug, type, answer, rule):
    exercise, handler = registry.find(slug), f'node.on("{type}")'
    lazy = exercise.reference.replaced(((f"@{handler}", f"{handler}(lambda msg: {answer})"),))
    assert first_broken_rule(exercise, lazy) == rule


def test_a_token_may_have_any_size():
    lock = registry.find("lock")
    text = (Path(__file__).with_name("designs") / "lock_wide_tokens.py").read_text()
    source = lock.starter.replaced(((lock.starter.text, text),))
    run = CaseRun(lock, source, lock.tests[0].case(1), watching=True)
    assert run.violation() is None and run.history.ok("release")[0].value > 2**64


def test_an_acquire_may_lose_a_race_with_the_release_of_an_expired_lease():
    lock, outcomes = registry.find("lock"), set()
    for at_us in range(2_470_000, 2_520_000, 10_000):
        calls = (Call(100_000, "c5", "n1", "acquire", "a"), Call(at_us, "c6", "n2", "acquire", "a"))
        run = CaseRun(lock, lock.reference, Case(seed=1, nodes=3, calls=calls))
        assert run.violation() is None
        outcomes |= {one.outcome for one in run.history.operations if one.client == "c6"}
    assert "fail" in outcomes


def test_a_release_that_checks_and_then_writes_is_refused():
    lock = registry.find("lock")
    blind = ('"cas", key=msg.key, old=lock, new', '"write", key=msg.key, value')
    assert first_broken_rule(lock, find_alternative(lock).replaced((blind,))) == "one-holder"
