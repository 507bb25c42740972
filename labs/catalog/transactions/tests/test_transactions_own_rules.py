"""Rules and limits that are the lab's own, and no claim of a paper."""

import pytest

from labs.catalog.transactions import messages as m
from labs.catalog.transactions import stories
from labs.catalog.transactions.tests.setups import isolated_node, one_round
from labs.engine.testing import receive

pytestmark = pytest.mark.quick


def test_a_late_copy_of_a_first_query_does_not_revive_a_transaction_after_a_crash():
    database, ctx = isolated_node("lost sale", "database")
    start, database.disk.boot = m.Start(1, "lost sale", "serializable"), 2
    receive(database, ctx, "Ana", m.Query(start, "Ana-1", 0, 0, "read", "stock"))
    [(_, answer)] = receive(database, ctx, "Ana", m.Query(start, "Ana-1", 2, 1, "commit"))
    assert answer.status == "forgotten"


@pytest.mark.parametrize(("verb", "found"), [("read", 0), ("search", 2)])
def test_only_a_search_finds_rows_by_the_beginning_of_their_keys(verb, found, monkeypatch):
    def count(me):
        rows = yield stories.Statement(verb, "account")
        yield stories.Statement("commit", result=f"found {len(rows)}")

    monkeypatch.setitem(stories.STORIES["payment"].programs, "Ben", count)
    played = one_round("payment")
    assert played.simulation.processes["Ben"].node.disk.done.result == f"found {found}"
    assert played.notes("round_right")


@pytest.mark.parametrize(("level", "right"), [("repeatable read", False), ("serializable", True)])
def test_a_read_that_finds_no_row_still_counts_as_a_read(level, right, monkeypatch):
    def book(me):
        taken = yield stories.Statement("read", "booking Ben" if me == "Ana" else "booking Ana")
        if not taken:
            yield stories.Statement("write", f"booking {me}", 1)
        yield stories.Statement("commit", result="got no room" if taken else "got the room")

    for me in stories.PEOPLE:
        monkeypatch.setitem(stories.STORIES["double booking"].programs, me, book)
    played = one_round("double booking", isolation=level)
    assert played.notes("round_right" if right else "round_wrong")
    assert set(played.violations()) == (set() if right else {"serial-order", "serializability"})


def test_a_participant_says_nothing_about_a_payment_that_it_has_forgotten():
    shard, ctx = isolated_node("two shards", "shard-2")
    for round in range(1, 40):
        shard.settle(round, "committed", ctx)
    assert receive(shard, ctx, "shard-1", m.Inquiry(1)) == []
