"""Failure detection with a frozen and a dead node, for every timeout and pause."""

from itertools import product

import pytest

from labs.catalog.gossip import LAB
from labs.catalog.gossip.config import S
from labs.catalog.gossip.silence import PAUSE_MS, PAUSES_MS, TIMEOUTS_S
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

START = LAB.scenario("silence").parameters


def run_drill(timeout_s, pause_ms, before=(), start_s=0.1, seed=1):
    """Return whether Ana lost her basket, and for how many seconds Ben waited."""
    script = [
        *before,
        at(start_s, "try_pause", pause_ms=pause_ms),
        at(start_s + 0.1, "try_timeout", timeout_s=timeout_s),
    ]
    length_s = max(timeout_s, pause_ms / 1000) + 1.5
    played = play(LAB, round((start_s + length_s) * S), script, START, seed)
    assert not played.notes("failed")
    lists = {id: one.node.disk.opinions for id, one in played.simulation.processes.items()}
    removers = {id for id in lists if any(one[:2] == ("n4", "dead") for one in lists[id])}
    assert not removers or "n1" in removers, "Ana's outcome hides a false positive."
    assert [one.state for one in lists["n1"] if one.member == "n4"][-1] == "alive"
    (removal,) = (one for one in lists["n3"] if one[:2] == ("n5", "dead"))
    return bool(removers), round(removal.after_us / S, 1)


def test_a_timeout_spares_the_pauses_that_end_before_it_and_ben_waits_for_all_of_it():
    winners = []
    for timeout_s, pause_ms in product(TIMEOUTS_S, PAUSES_MS):
        is_lost, waited_s = run_drill(timeout_s, pause_ms)
        assert waited_s == timeout_s + 1
        assert is_lost == (pause_ms > waited_s * 1000)
        if pause_ms == PAUSE_MS and not is_lost and waited_s <= 4:
            winners.append(timeout_s)
    assert winners == [3]


@pytest.mark.parametrize("seed", range(1, 7))
def test_the_result_depends_on_neither_the_seed_nor_what_happened_before(seed):
    before = [at(0.3, "silence"), at(0.4, "pause", node="n2"), at(0.5, "cut", a="n1", b="n4")]
    assert run_drill(3, PAUSE_MS, before, 0.83 * seed, seed) == (False, 4)
    assert run_drill(2, PAUSE_MS, before, 0.83 * seed, seed) == (True, 3)
