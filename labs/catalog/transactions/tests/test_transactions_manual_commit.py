"""What a crash does after each of the coordinator's steps, with and without the shards' timeout."""

import pytest

from labs.catalog.transactions import LAB
from labs.engine.actions import at
from labs.engine.testing import play

S = 1_000_000
PREPARE = ("prepare shard-1", "prepare shard-2")
WRITTEN = (*PREPARE, "write commit")
UNPAID, PAID = (100, 100), (80, 120)
# The steps before the crash, whether the rows stay locked, and the balances with each policy.
CRASHES = [
    ((), False, UNPAID, UNPAID),
    (PREPARE[:1], False, UNPAID, UNPAID),
    (PREPARE[1:], False, UNPAID, UNPAID),
    (PREPARE, True, UNPAID, UNPAID),
    (WRITTEN, True, PAID, UNPAID),
    ((*WRITTEN, "commit shard-1"), False, PAID, (80, 100)),
    ((*WRITTEN, "commit shard-2"), False, PAID, (100, 120)),
    ((*WRITTEN, "commit shard-1", "commit shard-2"), False, PAID, PAID),
]


def lead(moves, *script, step_s=1, **parameters):
    steps = [at(1 + i * step_s, "coordinate", move=move) for i, move in enumerate(moves)]
    return play(LAB, 0, [*steps, *script], LAB.scenario("manual-commit").parameters | parameters)


def read_shards(played, read):
    return tuple(read(played.simulation.processes[id].node) for id in ("shard-1", "shard-2"))


def read_balances(played):
    return read_shards(played, lambda shard: shard.disk.balance)


@pytest.mark.parametrize(("moves", "blocks", "waited", "timed_out"), CRASHES)
def test_shards_either_wait_or_risk_the_money(moves, blocks, waited, timed_out):
    for waits, balances in ((True, waited), (False, timed_out)):
        script = at(6, "crash_coordinator"), at(15, "restart", node="coordinator")
        played = lead(moves, *script, wait_in_doubt=waits).advance(12 * S)
        assert (
            read_shards(played, lambda shard: shard.memory.waiting > 2) == (blocks and waits,) * 2
        )
        played.advance(20 * S)
        assert read_balances(played) == balances
        assert read_shards(played, lambda shard: shard.memory.waiting) == (0, 0)
        assert bool(played.notes("commit_untold")) == (moves == WRITTEN)
        assert ("money-adds-up" in played.violations()) == (sum(balances) != 200)


@pytest.mark.parametrize("waits", [True, False])
def test_no_shard_times_out_while_a_slow_coordinator_is_running(waits):
    played = lead(CRASHES[-1][0], step_s=8, wait_in_doubt=waits).advance(36 * S)
    assert read_balances(played) == PAID and played.notes("acknowledged")
    assert not played.notes("in_doubt") and not played.notes("gave_up")


def test_steps_out_of_order_and_a_new_payment_on_locked_rows_do_nothing():
    moves = ("prepare shard-1", "write commit", "commit shard-1")
    played = lead(moves, at(4, "next_payment")).advance(6 * S)
    assert read_balances(played) == UNPAID and not played.notes("decided")
    assert read_shards(played, lambda shard: bool(shard.promise(1))) == (True, False)


def test_the_next_payment_begins_with_fresh_balances():
    played = lead(CRASHES[-1][0], at(7, "next_payment")).advance(9 * S)
    assert read_balances(played) == UNPAID and not played.violations()
    assert played.simulation.processes["coordinator"].node.list_moves() == PREPARE
