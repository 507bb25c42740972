"""What can be asked of a run: every `solve` reasons from the tables alone."""

import math
from functools import partial

import pytest

from labs.catalog.autoscale import LAB
from labs.engine import testing
from labs.engine.measures import Unclear
from labs.engine.testing import look
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
FEW = {"rate_per_s": 20, "work_ms": 200}  # as busy as with 100 requests of 40 ms
agree = partial(testing.agree, LAB, runs=repeats(3, 6), least=1)


def number(text):
    return float(text.split()[0].removeprefix("$"))


def by_the_rule(tables):
    busy = [number(percent) for _, percent in tables["signals"].rows]
    target, tolerance, _ = (number(text) for text in tables["rule"].rows[0])
    ratio = sum(busy) / len(busy) / target
    return len(busy) if abs(ratio - 1) * 100 <= tolerance else math.ceil(sum(busy) / target)


def test_the_rule_multiplies_the_replicas_by_value_over_target():
    at_us, answers = 3_900_000, set()
    for work_ms in (120, 240, 360):
        args = ("wanted", at_us), [("signals", at_us), ("rule", at_us)], "waves"
        answers |= agree(by_the_rule, *args, runs=3, load="none", rate_per_s=20, work_ms=work_ms)
    assert len(answers) >= 3


def test_the_number_falls_to_the_largest_of_the_window():
    at_us = 12_500_000

    def solve(tables):
        window_s = number(tables["rule"].rows[0][2])
        return max(
            int(replicas)
            for at, replicas in tables["asked"].rows
            if number(at) > at_us / S - window_s
        )

    args = ("falls_to", at_us), [("asked", at_us), ("rule", at_us)], "waves"
    answers = agree(solve, *args, window_s=5, **FEW) | agree(solve, *args, window_s=3, **FEW)
    assert len(answers) >= 2


def test_a_function_is_started_if_none_is_free():
    def solve(tables):
        ends = []
        for _, at, work in tables["requests"].rows:
            now = number(at)
            free = [end for end in ends if end <= now]
            if free:
                ends.remove(max(free))
            ends.append(now + number(work) / 1000 + (0 if free else 0.3))
        return len(ends)

    args = ("cold_starts", 4 * S), [("requests", 4 * S)], "quiet"
    agree(solve, *args, least=3, rate_per_s=2, work_ms=400)


def test_functions_are_cheaper_for_little_load_and_replicas_for_much():
    def solve(tables):
        replicas, requests, time = tables["prices"].rows
        fixed = number(replicas[1]) * number(replicas[2])
        a_month = number(requests[1]) * 730 * 3600 / 1e6
        used = a_month * (number(requests[2]) + number(time[1]) / 1000 * number(time[2]))
        return "replicas" if fixed < used else "functions"

    args = ("cheaper", 6 * S), [("prices", 6 * S)], "quiet"
    assert agree(solve, *args, runs=2) == {"functions"}
    assert agree(solve, *args, runs=2, rate_per_s=140, replicas=3, busy_percent=0) == {"replicas"}


def test_a_busy_run_shows_no_single_requests():
    with pytest.raises(Unclear, match="Not every request is shown"):
        look(LAB, ("cold_starts", 2 * S), [], 1, "spike")
