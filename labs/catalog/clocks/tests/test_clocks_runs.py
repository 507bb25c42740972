"""Whole runs: what each rule for conflicts loses, comparisons, and the size of the state."""

import pytest

from labs.catalog.clocks import LAB
from labs.catalog.clocks.scenarios import QUEEN, QUIET
from labs.engine.actions import at
from labs.engine.dump import dump
from labs.engine.events import FaultEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


@pytest.mark.parametrize("clock", ["wall", "lamport", "hybrid", "number"])
def test_only_the_wall_clock_loses_a_later_write_but_all_lose_a_concurrent_one(clock):
    parameters = QUIET | {"conflicts": "lww", "clock": clock}
    later = play(LAB, 4 * S, [QUEEN, at(2, "write", node="B", title="Tiger")], parameters)
    titles = {process.snapshot["title"] for process in later.simulation.processes.values()}
    assert titles == {"Queen" if clock == "wall" else "Tiger"}
    assert bool(later.violations()) == (clock == "wall")
    assert list(play(LAB, S, [at(1, "write_both")], parameters).violations()) == ["no-lost-write"]


@pytest.mark.parametrize(
    ("second", "said"),
    [("b1", "A1 happened before B1"), ("a1", "name different events"), ("Z9", "Z9 is not among")],
)
def test_a_comparison_answers_or_says_why_it_cannot(second, said):
    played = play(LAB, 4 * S, [QUEEN, at(2, "compare", first="A1", second=second)], QUIET)
    assert said in [event for event in played.events if isinstance(event, FaultEvent)][-1].text


def test_the_state_is_small_after_ten_minutes():
    played = play(LAB, 600 * S)
    assert played.violations() == {}
    assert len(dump(played.run)) < 12_000


@pytest.mark.parametrize(
    ("change", "title"),
    [
        (at(0, "set_skew", ms=0), "Tiger"),
        (at(0, "set_skew", ms=5000), "Queen"),
        (at(1.5, "set_skew", ms=0), "Queen"),  # which keeps the timestamp that it has
        (at(1.5, "set_timestamps", clock="lamport"), "Tiger"),
    ],
)
def test_the_skew_and_the_kind_of_timestamp_can_change_during_a_run(change, title):
    script = [change, QUEEN, at(2, "write", node="B", title="Tiger")]
    played = play(LAB, 4 * S, script, QUIET | {"conflicts": "lww", "skew_ms": 20_000})
    assert {one.snapshot["title"] for one in played.simulation.processes.values()} == {title}
