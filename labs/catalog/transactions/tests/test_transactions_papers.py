"""The rules of the papers, in this project's words unless they stand in quotation marks.

- Critique: Berenson and others, "A Critique of ANSI SQL Isolation Levels", 1995.
- BHG: Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems".
- Commit: Gray and Lamport, "Consensus on Transaction Commit", 2006.
- Sagas: Garcia-Molina and Salem, "Sagas", 1987.
"""

import pytest

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.database import LEVELS
from labs.catalog.transactions.server import AFTER, BEFORE, HALFWAY, POINTS
from labs.catalog.transactions.tests.setups import isolated_node, one_round
from labs.engine.actions import at
from labs.engine.histories import check_run
from labs.engine.testing import receive

pytestmark = pytest.mark.quick


def balances(played):
    return [played.simulation.processes[id].node.disk.balance for id in ("shard-1", "shard-2")]


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize(
    ("story", "anomaly", "prevented_from"),
    [
        ("cancelled payment", "Aborted read (G1a)", "read committed"),
        ("lost sale", "Lost update (G-single)", "repeatable read"),
        ("last ticket", "Lost update (G-single)", "repeatable read"),
        ("report", "Read skew (G-single)", "repeatable read"),
        ("missing vet", "Write skew (G2-item)", "serializable"),
        ("double booking", "Phantom (G2)", "serializable"),
    ],
)
def test_each_level_allows_its_anomalies_and_no_others(story, anomaly, prevented_from, level):
    """Critique, sections 4.1 and 4.2. Repeatable read here is its snapshot isolation, which is
    "even stronger than READ COMMITTED" (4.2).
    """
    played = one_round(story, isolation=level)
    if LEVELS.index(level) < LEVELS.index(prevented_from):
        assert played.notes("round_wrong")
        assert played.violations().keys() == {"serial-order", "serializability"}
        assert played.violations()["serializability"].startswith(anomaly)
        assert played.violations()["serial-order"].startswith(anomaly.split(" (")[0] + ": ")
    else:
        assert played.notes("round_right") and not played.violations()
        assert check_run("serializable", played.events, {})[0].outcome == "holds"


def test_the_first_committer_wins_and_a_reader_never_aborts():
    """Critique, section 4.2: "First-committer-wins prevents lost updates"."""
    [note] = one_round("lost sale", isolation="repeatable read").notes("conflict")
    assert (note.fields["winner"], note.fields["transaction"]) == ("Ana-1", "Ben-1")
    assert not one_round("report", isolation="serializable").notes("conflict")


@pytest.mark.parametrize(("point", "ben"), [(HALFWAY, 100), (BEFORE, 100), (AFTER, 80)])
def test_recovery_keeps_all_of_a_committed_transaction_and_nothing_of_another(point, ben):
    """PostgreSQL manual, section 3.4: a transaction is "a single, all-or-nothing operation"."""
    played = one_round("payment", at(0, "hang", point=point), at(4, "reboot", node="database"))
    found = played.notes("recovered")[0].fields["found"]
    assert found == f"account Ana = {200 - ben}, account Ben = {ben}"
    assert len(played.notes("committed")) == len(played.notes("round_right")) == 1


def test_a_missing_vote_aborts():
    """Commit, section 3.1: "spontaneous aborting can be triggered by a timeout"."""
    played = one_round("two shards", at(0, "crash", node="shard-2"))
    assert played.notes("decided")[0].fields["outcome"] == "aborted"
    assert balances(played) == [100, 100]


@pytest.mark.parametrize(("point", "after"), [(BEFORE, [100, 100]), (AFTER, [80, 120])])
def test_uncertain_participants_are_blocked_until_the_coordinator_recovers(point, after):
    """Commit, section 3.3: the failure of the coordinator "can cause the protocol to block". The
    shards cannot tell the two cases apart, and their restart does not help.
    """
    script = at(0, "hang", point=point), at(3, "reboot", node="shard-1")
    played = one_round("two shards", *script, at(8, "reboot", node="coordinator"))
    assert [note.t_us > 8_000_000 for note in played.notes("freed")] == [True, True]
    assert (balances(played), list(played.violations())) == (after, ["short-locks"])


def test_a_participant_that_is_asked_before_it_votes_aborts():
    """Commit, section 2: a participant "may spontaneously decide to abort its part of the
    transaction". Asking the others is the cooperative termination protocol of BHG.
    """
    shard, ctx = isolated_node("two shards", "shard-2")
    assert receive(shard, ctx, "shard-1", m.Inquiry(1)) == [("shard-1", m.Decision(1, "aborted"))]
    assert receive(shard, ctx, "coordinator", m.Prepare(1, 20))[0][1] == m.Vote(1, False)


def test_the_steps_that_were_done_are_compensated_in_reverse_order():
    """Sagas, section 1: a refund "undoes, from a semantic point of view", by a new fact."""
    played = one_round("wrong address")
    assert [note.node for note in played.notes("performed")] == ["stock", "payment"]
    assert [note.node for note in played.notes("compensated")] == ["payment", "stock"]
    assert played.simulation.processes["payment"].snapshot["rows"][0][1] == "charged, refunded"


@pytest.mark.parametrize("point", POINTS)
def test_a_saga_is_not_left_half_done_by_a_crash(point):
    """Sagas, section 1: the steps "should not be left unfinished"."""
    played = one_round("order", at(0, "hang", point=point), at(4, "reboot", node="coordinator"))
    assert played.notes("hung") and played.notes("order_completed")
    assert len(played.notes("performed")) == 4


def test_sagas_do_not_wait_for_each_other():
    """Sagas, section 1: the steps "can be interleaved in any way with other transactions"."""
    played = one_round("order", at(0.4, "play_story"))
    assert [note.fields["round"] for note in played.notes("performed")] == [1, 2] * 4
