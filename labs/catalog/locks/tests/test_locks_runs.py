"""Whole runs: scenarios, random faults, and challenges played at other moments."""

from pathlib import Path

import pytest

from labs.catalog.__main__ import main
from labs.catalog.locks import LAB
from labs.catalog.locks import scenarios as s
from labs.catalog.locks.challenges import at
from labs.engine.dump import dump, load
from labs.engine.testing import attempt, play

S = 1_000_000
BROKEN = {"race": {"one-buyer"}, "deadlock": {"no-deadlock"}}
CHALLENGES = {one.name: one for one in LAB.challenges}
SAFE = {
    "all rules": {},
    "tokens alone": s.FENCED | {"lease_ms": 1500, "workers": 3},
    "tokens of a quorum": s.FENCED | {"lease_ms": 1500, "workers": 3, "lock_servers": 3},
    "compare and set alone": {"locking": False, "job": "transfers", "workers": 3},
    "ordering": s.TRANSFERS | {"workers": 3, "lock_servers": 3},
    "detection": s.CROSSED | {"workers": 3, "detection": True},
}


def test_the_golden_trace(capsys):
    golden = Path(__file__).with_name("golden-fencing.txt").read_text(encoding="utf-8")
    command, trace = golden.split("\n", 1)
    main(command.split()[4:])
    assert capsys.readouterr().out == trace


@pytest.mark.parametrize("scenario", LAB.scenarios, ids=lambda one: one.name)
def test_a_scenario_breaks_only_what_it_is_about(scenario):
    played = play(LAB, 20 * S, scenario.script, scenario.parameters, scenario.seed)
    assert set(played.violations()) == BROKEN.get(scenario.name, set())


@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize("name", SAFE)
def test_random_faults_break_nothing_and_work_goes_on_afterwards(name, seed):
    script = [
        at(0, "chaos", per_minute=50),
        at(0, "duplicating_link", a="Ana", b="store", percent=50),
        at(0, "reordering_link", a="Ben", b="lock1", ms=500),
        *(at(second, "freeze", node="holder", seconds=4) for second in (2, 12, 22)),
        at(40, "chaos", per_minute=0),
        at(44, "heal"),
    ]
    played = play(LAB, 70 * S, script, SAFE[name], seed)
    assert played.violations() == {}
    assert not played.notes("failed")
    assert (played.notes("sold") + played.notes("transferred"))[-1].t_us > 55 * S
    assert all(one.t_us > 44 * S for one in played.simulation.operations.values())
    saved = dump(played.run)
    assert dump(load(LAB, saved)) == saved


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


@pytest.mark.parametrize("name", CHALLENGES)
def test_a_solution_needs_no_exact_timing_and_waiting_is_none(name):
    challenge = CHALLENGES[name]
    for shift_us in (-700_000, 700_000):
        deeds = [(at_us + shift_us, *deed) for at_us, *deed in challenge.solution]
        assert attempt(LAB, challenge, deeds, 36 * S) == 1
    assert attempt(LAB, challenge, [], 120 * S) < 1
    assert attempt(LAB, challenge, challenge.near_miss, 120 * S) < 1


@pytest.mark.parametrize(("rule", "frees"), [("time_outs", True), ("ordering", False)])
def test_a_time_out_frees_a_deadlock_and_ordering_comes_too_late(rule, frees):
    deeds = [at(7, "turn_on", rule=rule)]
    assert (attempt(LAB, CHALLENGES["free-the-deadlock"], deeds, 60 * S) == 1) == frees


def test_a_race_does_not_count_as_a_broken_lease():
    deeds = CHALLENGES["close-the-race"].solution[:1]
    assert attempt(LAB, CHALLENGES["break-the-lease"], deeds, 20 * S) == 0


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
