"""One test for each rule of the papers that stamps.py, versions.py and account.py name."""

from itertools import permutations

import pytest

from labs.catalog.clocks.messages import Update
from labs.catalog.clocks.stamps import Stamps, next_hybrid
from labs.catalog.clocks.tests.setups import Cluster

pytestmark = pytest.mark.quick


def test_a_clock_rises_with_each_event():
    """Lamport, "Logical Clocks", IR1: it increments "between any two successive events"."""
    cluster = Cluster()
    assert [cluster.do("A", "set_title", "x").clocks.lamport for _ in range(3)] == [1, 2, 3]


def test_an_arrival_is_later_than_its_message_and_the_event_before():
    """Lamport, "Logical Clocks", IR2: the receiver sets its clock "greater than or equal to its
    present value and greater than" the timestamp of the message.
    """
    cluster = Cluster()
    for heard, expected in ((7, 8), (2, 9)):
        b = cluster.do("B", "on_message", "A", Update("A1", Stamps(lamport=heard)))
        assert b.clocks.lamport == expected


@pytest.mark.parametrize("clock", ["wall", "lamport", "hybrid", "number"])
def test_the_name_of_the_server_breaks_a_tie(clock):
    """Lamport, "Ordering the Events Totally": "To break ties, we use any arbitrary total ordering"
    of the processes.
    """
    cluster = Cluster(conflicts="lww", clock=clock)
    cluster.do("A", "set_title", "Queen")
    cluster.do("B", "set_title", "Tiger")
    assert cluster.deliver("A", "B").read("title") == ("Tiger",)
    assert cluster.deliver("B", "A").read("title") == ("Tiger",)


def test_a_vector_learns_of_events_through_a_third_server():
    """Mattern, §7: "The receiver combines its own knowledge about global time" with the vector in
    the message.
    """
    cluster = Cluster()
    cluster.do("A", "set_title", "Queen", to="B")
    cluster.do("B", "set_title", "Tiger")
    assert cluster.deliver("B", "C").clocks.vector == (1, 2, 1)


@pytest.mark.parametrize(
    ("own", "heard", "wall_ms", "expected"),
    [
        ((30, 2), (30, 5), 10, (30, 6)),
        ((30, 2), (20, 5), 10, (30, 3)),
        ((10, 4), (30, 0), 10, (30, 1)),
        ((30, 2), (20, 5), 30, (30, 3)),
        ((30, 2), (30, 5), 31, (31, 0)),
    ],
)
def test_a_hybrid_clock_counts_until_the_wall_clock_passes_it(own, heard, wall_ms, expected):
    """Kulkarni and others, §3.3: the counter "is used for capturing causality updates only when l
    values are equal". Their l is the highest wall time heard of.
    """
    assert next_hybrid(own, heard, wall_ms) == expected


def test_versions_branch_and_a_write_that_knows_both_joins_them():
    """Dynamo, §4.4, figure 3: "the branches are collapsed into a single new version"."""
    cluster = Cluster(conflicts="siblings")
    cluster.do("A", "set_title", "D1")
    cluster.do("A", "set_title", "D2", to="BC")
    cluster.do("B", "set_title", "D3", to="A")
    cluster.do("C", "set_title", "D4", to="A")
    assert [one.vector for one in cluster.nodes["A"].held("title")] == [(2, 1, 0), (2, 0, 1)]
    assert [one.vector for one in cluster.do("A", "set_title", "D5").held("title")] == [(3, 1, 1)]


def two_carts(conflicts, added):
    cluster = Cluster(conflicts=conflicts)
    cluster.do("A", "add", "tuna", to="BC")
    cluster.do("B", "remove", "tuna")
    cluster.do("C", "add", added)
    return cluster


def test_the_merge_of_the_application_keeps_too_much():
    """Dynamo, §4.4: "deleted items can resurface"."""
    cluster = two_carts("merge", "milk")
    cluster.deliver("B", "C")
    (merged,) = cluster.do("C", "on_timer", "merge").held("cart")
    assert (merged.text, merged.vector) == ("milk + tuna", (1, 1, 2))


@pytest.mark.parametrize("added", ["milk", "tuna"])
def test_a_removal_takes_only_the_additions_that_it_saw_in_any_order_of_arrival(added):
    """Bieniusa and others optimize the observed-remove set. Its rule is in Shapiro and others, "A
    comprehensive study of Convergent and Commutative Replicated Data Types", §3.3.5: tags "observed
    at the source replica are removed, and only those".
    """
    for senders in permutations("BBC"):
        cluster = two_carts("crdt", added)
        for src in senders:
            cluster.deliver(src, "A")
        assert cluster.nodes["A"].read("cart") == (added,)


def test_a_booking_waits_for_its_cause_and_is_done_once():
    """Birman and others, CBCAST, rule 2: a receiver "delays delivery of m until" it has delivered
    all that the message m depends on.
    """
    cluster = Cluster()
    cluster.do("A", "book", 100, to="B")
    cluster.do("B", "book", -80)
    assert [cluster.deliver(src, "C").disk.balance for src in "BBAAB"] == [0, 0, 20, 20, 20]
