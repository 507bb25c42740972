"""One test for each rule that the lab takes from a paper.

Dynamo: DeCandia and others, "Dynamo: Amazon's Highly Available Key-value Store", 2007.
Sessions: Terry and others, "Session Guarantees for Weakly Consistent Replicated Data", 1994.
CAP: Gilbert and Lynch, "Brewer's Conjecture and the Feasibility of Consistent, Available,
Partition-Tolerant Web Services", 2002.
Raft: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
"""

import pytest

from labs.catalog.replication import merkle
from labs.catalog.replication import messages as m
from labs.catalog.replication.config import DESIGNS, NO_LEADER
from labs.catalog.replication.rows import EMPTY, Row, Version, with_row
from labs.catalog.replication.scripts import cut_off, read, stop, write
from labs.catalog.replication.switches import MISSED_WRITE
from labs.catalog.replication.tests.setups import run, seen, server
from labs.engine.actions import at
from labs.engine.testing import receive

pytestmark = pytest.mark.quick

ROW = Row("post", "cat", Version(0, 5, "s1"))


@pytest.mark.parametrize(("r", "value"), [(1, None), (2, "cat")])
def test_a_read_meets_a_write_if_the_quorums_overlap(r, value):
    """Dynamo, 4.5: "R + W > N yields a quorum-like system"."""
    assert seen(run(*MISSED_WRITE, read(4, "s3", "Ben"), design=NO_LEADER, r=r)) == [value]


@pytest.mark.parametrize(("w", "ms"), [(1, 200), (2, 400), (3, 673)])
def test_a_write_takes_as_long_as_the_last_copy_that_it_needs(w, ms):
    """Dynamo, 4.5: latency is "dictated by the slowest of the R (or W) replicas"."""
    [saved] = run(write(1, "s1"), design=NO_LEADER, places="two regions", w=w).notes("saved")
    assert saved.fields["ms"] == pytest.approx(ms, rel=0.08)


def test_a_stand_in_counts_and_later_hands_the_write_to_its_home():
    """Dynamo, 4.6: operations use "the first N healthy nodes from the preference list"."""
    script = (stop(1, "s3"), write(2, "s1"), at(5, "restart_all"))
    played = run(*script, design=NO_LEADER, servers=4, w=3, strict_quorum=False, anti_entropy=False)
    assert played.notes("saved")
    assert played.simulation.processes["s3"].snapshot["picture"] == "cat"
    assert played.simulation.processes["s4"].node.disk.hints == ()


def test_replicas_follow_only_the_branches_that_differ():
    """Dynamo, 4.7: "each branch of the tree can be checked independently"."""
    node, ctx = server(design=NO_LEADER)
    own, other = merkle.tree(EMPTY), merkle.tree(with_row(EMPTY, ROW))

    def answer(tree, *places):
        hashes = m.Hashes(tuple((place, tree[place]) for place in places))
        return [body for _, body in receive(node, ctx, "s1", hashes)]

    assert answer(own, 1) == []
    assert answer(other, 2, 3) == [m.Hashes(((6, own[6]), (7, own[7])))]
    assert answer(other, 6, 7) == [m.Leaf(Row("post"))]


def test_answers_that_come_after_the_reply_still_repair():
    """Dynamo, 5: after its reply, the coordinator waits "to receive any outstanding responses"."""
    reads = (read(5, "s3", "Ben"), read(6, "s3", "Ben"))
    played = run(*MISSED_WRITE, *reads, design=NO_LEADER, r=1, anti_entropy=False)
    assert seen(played) == [None, "cat"]


@pytest.mark.parametrize("design", DESIGNS)
@pytest.mark.parametrize(("sessions", "value"), [(True, "cat"), (False, None)])
def test_a_session_sees_what_it_wrote_and_what_it_read(design, sessions, value):
    """Sessions, 3.1 and 3.2. In the words of section 1, "read operations reflect
    previous writes".
    """
    before = (cut_off(1, "s3"), write(1, "s1"), read(1.5, "s1", "Ben"), at(2.2, "heal"))
    reads = (read(2.2, "s3"), read(2.2, "s3", "Ben"))
    played = run(*before, *reads, design=design, sessions=sessions, reads="own copy", r=1)
    assert seen(played) == ["cat", value, value]


@pytest.mark.parametrize(("reads", "answers"), [("leader", False), ("own copy", True)])
def test_behind_a_partition_a_read_fails_or_is_wrong(reads, answers):
    """CAP, 3.1, theorem 1: if messages are lost, availability together with atomic consistency is
    "impossible in the asynchronous network model".
    """
    played = run(cut_off(1, "s3"), write(2, "s1"), read(3, "s3", "Ben"), reads=reads)
    assert bool(seen(played)) == answers == ("linearizability" in played.violations())


def test_a_server_votes_once_in_an_epoch_and_then_refuses_older_epochs():
    """Raft, 5.2: a server will "vote for at most one candidate in a given term". For old terms, see
    5.1.
    """
    node, ctx = server()
    ask = m.AskVote(2, Version(), trial=False)
    assert receive(node, ctx, "s3", ask) == [("s3", m.Vote(2, trial=False))]
    assert receive(node, ctx, "s1", ask) == []
    assert receive(node, ctx, "s1", m.Replicate(1, 1, Version(), (ROW,))) == [("s1", m.Fenced(2))]
    assert node.disk.store == EMPTY
