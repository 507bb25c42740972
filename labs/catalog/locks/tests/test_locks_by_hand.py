"""Deadlock among four transfers, for every lock order."""

from itertools import permutations, product

import pytest

from labs.catalog.locks import LAB
from labs.catalog.locks.by_hand import JOBS
from labs.catalog.locks.scenarios import BY_HAND
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def take(*workers):
    return [at(second, "take_lock", worker=worker) for second, worker in enumerate(workers)]


@pytest.mark.parametrize("is_wedged", [False, True])
def test_a_rush_finishes_exactly_if_all_workers_follow_one_order_of_the_accounts(is_wedged):
    winners = []
    for swaps in product((False, True), repeat=len(JOBS)):
        swapped = [id for id, swap in zip(JOBS, swaps, strict=True) if swap]
        orders = [job.keys[::-1] if id in swapped else job.keys for id, job in JOBS.items()]
        is_agreed = any(
            all(ranks.index(first) < ranks.index(second) for first, second in orders)
            for ranks in permutations("ABC")
        )
        script = take("Ana", "Tom", "Ana", "Tom") if is_wedged else []
        script += [*(at(4, "swap_order", worker=id) for id in swapped), at(4, "rush")]
        played = play(LAB, 14 * S, script, BY_HAND)
        assert (len(played.notes("transferred")) == len(JOBS)) == is_agreed
        assert any(note.t_us > 4 * S for note in played.notes("circle")) != is_agreed
        assert set(played.violations()) <= {"no-deadlock"}
        assert not played.notes("failed")
        winners += [swapped] * is_agreed
    assert len(winners) == 6
    assert [] not in winners and list(JOBS) not in winners


def test_a_worker_that_gets_both_locks_makes_its_transfer():
    played = play(LAB, 40 * S, take("Ana", "Ana"), BY_HAND)
    assert [note.fields["worker"] for note in played.notes("transferred")] == ["Ana"]
    assert not played.violations()


def test_deadlocked_workers_renew_their_leases_every_second():
    played = play(LAB, 10 * S, take("Ana", "Tom", "Ana", "Tom"), BY_HAND)
    assert played.simulation.processes["lock1"].snapshot["renewals"] == (("A", 9), ("B", 8))


@pytest.mark.parametrize("cycle", [("Ana", "Tom"), ("Ana", "Ben", "Eva")])
def test_a_cycle_lasts_until_detection_aborts_a_worker_which_then_retries(cycle):
    script = [*take(*cycle, *cycle), at(12, "turn_on", rule="detection")]
    played = play(LAB, 22 * S, script, BY_HAND)
    assert not played.notes("expired")
    assert not played.simulation.processes["lock1"].snapshot["renewals"]
    assert len(played.notes("victim")) == 1
    assert [note.t_us > 12 * S for note in played.notes("transferred")] == [True] * len(cycle)
