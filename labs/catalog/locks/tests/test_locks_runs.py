"""Whole runs: lock servers that stop or pause, clocks that jump, and the size of the state."""

import pytest

from labs.catalog.locks import LAB
from labs.catalog.locks import scenarios as s
from labs.engine.actions import at
from labs.engine.dump import dump
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def test_three_lock_servers_survive_the_loss_of_one_but_not_of_two():
    script = [at(0, "crash", node="lock1"), at(11, "crash", node="lock2")]
    assert len(play(LAB, 30 * S, script, s.QUORUM).notes("sold")) == 2


def test_a_paused_lock_server_honours_the_renewals_that_waited_for_it():
    script = [at(1, "pause", node="lock1"), at(4.2, "resume", node="lock1")]
    assert not play(LAB, 6 * S, script, s.LONG_WORK).notes("expired")


def test_a_changed_rule_survives_a_power_loss():
    script = [
        at(0, "turn_on", rule="compare_and_set"),
        at(0, "power_loss", node="store"),
        at(1, "restart_all"),
    ]
    assert play(LAB, 6 * S, script, s.NO_LOCK).notes("changed")


def test_the_state_stays_small_for_ten_minutes():
    assert len(dump(play(LAB, 600 * S).run)) < 10_000


@pytest.mark.parametrize(
    ("monotonic", "ms", "ends_s", "said"),
    [(True, 10_000, 3.5, "monotonic"), (False, 10_000, 1.5, "early"), (False, -2_000, 5.5, "late")],
)
def test_a_clock_jump_moves_the_end_of_a_lease_only_on_the_wall_clock(monotonic, ms, ends_s, said):
    script = [at(1, "crash", node="Ana"), at(1.5, "clock_skew", node="lock1", ms=ms)]
    played = play(LAB, 6 * S, script, s.LEASE_ONLY | {"monotonic": monotonic}, seed=1)
    assert played.notes("expired")[0].t_us / S == pytest.approx(ends_s, abs=0.3)
    (jump,) = (one for one in played.events if getattr(one, "name", "") == "clock_skew")
    assert said in jump.text


@pytest.mark.parametrize(("ms", "expires"), [(2000, True), (10_000, False)])
def test_a_lease_that_is_changed_during_a_run_decides_whether_a_pause_is_survived(ms, expires):
    script = [at(0.3, "set_lease", ms=ms), at(1, "freeze", node="Ana", seconds=6)]
    played = play(LAB, 10 * S, script, s.LEASE_ONLY | {"lease_ms": 10_000 if expires else 3000})
    assert bool(played.notes("expired")) == bool(played.notes("oversold")) == expires
