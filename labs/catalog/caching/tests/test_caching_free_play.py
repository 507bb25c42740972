"""Somebody who turns on single flight in free play sees what it does within ten seconds."""

import pytest

from labs.catalog.caching import LAB
from labs.catalog.caching.free_play import SCENARIO
from labs.catalog.caching.switches import SINGLE_FLIGHT
from labs.engine.actions import at
from labs.engine.testing import play

FLUSH_S, SWITCH_S, WATCHED_S = 2, 3, 6


def read_database(script, seconds, seed):
    played = play(LAB, int(seconds * 1e6), script, SCENARIO.parameters, seed)
    return played.simulation.processes["db"].node.snapshot()


@pytest.mark.parametrize("seed", range(3))
def test_single_flight_ends_a_stampede_that_would_still_last(seed):
    flush, until_s = at(FLUSH_S, "flush"), SWITCH_S + WATCHED_S * SCENARIO.speed
    assert read_database((flush,), until_s, seed)["queue"] >= 8
    assert read_database((flush, SINGLE_FLIGHT.at(SWITCH_S, True)), until_s, seed)["queue"] <= 2


@pytest.mark.parametrize("seed", range(3))
def test_with_single_flight_an_empty_cache_refuses_nobody(seed):
    flush = at(FLUSH_S, "flush")
    assert read_database((flush,), 5, seed)["refused"] > 10
    assert read_database((SINGLE_FLIGHT.at(1, True), flush), 5, seed)["refused"] == 0


@pytest.mark.parametrize("switch_s", [2.5, 3, 3.5])
@pytest.mark.parametrize("seed", range(3))
def test_nobody_waits_for_a_query_that_the_database_has_refused(seed, switch_s):
    script = (at(FLUSH_S, "flush"), SINGLE_FLIGHT.at(switch_s, True), at(switch_s + 0.05, "flush"))
    processes = play(LAB, 10_000_000, script, SCENARIO.parameters, seed).simulation.processes
    assert [processes[id].node.snapshot()["parked"] for id in ("n1", "n2")] == [0, 0]
