"""Availability, detection time and false alarms against their formulas."""

from math import comb

import pytest

from labs.catalog.failover import LAB
from labs.engine.actions import at
from labs.engine.simulation import Simulation
from labs.engine.testing import agree, play

pytestmark = pytest.mark.quick

S = 1_000_000


def after(seconds, **parameters):
    simulation = Simulation(LAB, parameters, 1, record=False)
    simulation.start()
    for second in range(seconds):
        simulation.run_until((second + 1) * S)
    return simulation


@pytest.mark.parametrize(("spares", "mttr_ms"), [(0, 500), (1, 500), (1, 1000), (2, 1000)])
def test_availability_is_the_chance_that_two_independent_servers_are_up(spares, mttr_ms):
    one, n = 2000 / (2000 + mttr_ms), 2 + spares  # MTBF / (MTBF + MTTR)
    expected = sum(comb(n, up) * one**up * (1 - one) ** (n - up) for up in range(2, n + 1))
    run = after(600, cluster="active-active", spares=spares, mtbf_s=2, mttr_ms=mttr_ms)
    memory = run.processes["balancer"].node.memory
    assert memory.good_rounds / memory.rounds == pytest.approx(expected, abs=0.03)


def test_no_spare_helps_against_a_common_cause():
    parameters = {"cluster": "active-active", "spares": 2, "mtbf_s": 120}
    (outage,) = play(LAB, 4 * S, [at(1, "bad_deploy")], parameters).notes("outage")
    assert 1 * S < outage.t_us <= 1.2 * S


@pytest.mark.parametrize(("threshold", "interval_ms"), [(1, 2000), (3, 1000), (6, 500)])
def test_detection_takes_at_most_threshold_intervals_and_a_timeout(threshold, interval_ms):
    parameters = {"threshold": threshold, "interval_ms": interval_ms}
    (note,) = play(LAB, 10 * S, [at(3, "crash", node="db1")], parameters).notes("detected")
    most_us = (threshold * interval_ms + 300) * 1000
    assert most_us - (interval_ms + 60) * 1000 <= note.t_us - 3 * S <= most_us


def test_misses_below_the_threshold_never_stop_the_primary():
    played = play(LAB, 60 * S, (), {"loss_percent": 25, "threshold": 6, "interval_ms": 500})
    assert played.notes("fenced") == played.notes("detected") == []


def test_the_checks_so_far_determine_the_detection():
    def solve(tables):
        return max(float(t) for t, passed in tables["checks"].rows if passed == "yes") + 3.3

    stop = [at(3, "crash", node="db1")]
    agree(LAB, solve, ("detection", 8 * S), [("checks", 3 * S)], "standby", stop, off=0.011)


def test_the_servers_failures_determine_the_downtime():
    def solve(tables):
        spans = [(float(since), float(until)) for _, since, until in tables["failures"].rows]
        return sum(sum(a < t / 10 + 0.05 < b for a, b in spans) > 1 for t in range(150)) / 10

    question = ("downtime", 15 * S), [("failures", 15 * S)], "pool"
    agree(LAB, solve, *question, runs=5, off=0.35, spares=1, mtbf_s=8, mttr_ms=3000)


@pytest.mark.parametrize(
    ("arrangement", "load_per_s", "least", "most"),
    [
        ("active-passive", 3, 6, 8),  # those of the two seconds in which it takes over
        ("active-active", 3, 0, 1),
        ("active-active", 6, 8, 11),  # one a second, since the survivor handles five
        ("n-plus-1", 6, 0, 1),
    ],
)
def test_the_requests_that_fail_in_the_ten_seconds_after_a_crash(
    arrangement, load_per_s, least, most
):
    parameters = {"cluster": "compared", "arrangement": arrangement, "load_per_s": load_per_s}
    played = play(LAB, 12 * S, [at(2, "crash", node="s1")], parameters)
    failed = [one for one in played.events if getattr(one, "type", "") in ("fail", "info")]
    assert least <= sum(2 * S < one.t_us <= 12 * S for one in failed) <= most


def test_the_monitor_counts_the_failovers_of_each_threshold():
    script = [at(10, "set_threshold", value=8)]
    played = play(LAB, 20 * S, script, {"loss_percent": 25, "threshold": 1})
    low, high = played.simulation.processes["monitor"].snapshot["tally"]
    assert low == (1, 10_000, len(played.notes("detected")))
    assert (low[2] > 0, high[0], high[2]) == (True, 8, 0)


def test_orders_that_never_reached_the_standby_are_reported_as_lost():
    script = [at(2, "cut", a="db1", b="db2"), at(15, "crash", node="db1")]
    assert play(LAB, 22 * S, script).violations() == {
        "no-lost-writes": "db2 took over without 52 of the 60 acknowledged orders."
    }


def test_a_split_brain_loses_orders_when_the_old_primary_steps_down():
    played = play(LAB, 14 * S, [at(2, "cut_monitor"), at(15, "heal")], {"fencing": False})
    assert set(played.violations()) == {"one-primary"}
    assert "no-lost-writes" in played.advance(18 * S).violations()


def test_a_former_primary_catches_up_without_waiting_for_the_next_order():
    clients_stop = [at(18, "crash", node=client) for client in "AB"]
    script = [at(2, "crash", node="db1"), *clients_stop, at(19, "restart", node="db1")]
    played = play(LAB, 30 * S, [*script, at(22, "crash", node="db2")])
    assert len(played.notes("promoted")) == 2 and played.violations() == {}
