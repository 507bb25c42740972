"""One test for each rule of the sources. Only words in quotation marks are theirs.

Gray and Cheriton, "Leases" (1989); Burrows, "The Chubby lock service" (2006); Kleppmann, "How to do
distributed locking" (2016); Coffman, Elphick and Shoshani, "System deadlocks" (1971).
"""

import pytest

from labs.catalog.locks import LAB
from labs.catalog.locks import messages as m
from labs.engine.testing import RecordingContext, receive

pytestmark = pytest.mark.quick

KEY, TIMER, LEASE_US = "jacket", "lease of jacket", 3_000_000


def started(id, **parameters):
    node, ctx = LAB.setup(LAB.check_parameters(parameters)).nodes[id], RecordingContext(id, ())
    node.on_start(ctx)
    return node, ctx


def ana_holds_and_ben_waits():
    server, ctx = started("lock1")
    assert receive(server, ctx, "Ana", m.Acquire(1, KEY)) == [("Ana", m.Granted(1, KEY, 1))]
    assert receive(server, ctx, "Ben", m.Acquire(1, KEY)) == []
    assert ctx.timers.pop(TIMER) == LEASE_US
    return server, ctx


def test_the_server_needs_no_answer_from_a_holder_whose_lease_has_ended():
    """Leases, section 2: if a holder is unreachable, "the delay continues until the
    lease expires".
    """
    server, ctx = ana_holds_and_ben_waits()
    ctx.clock_us = LEASE_US
    server.on_timer(TIMER, ctx)
    assert ctx.taken() == [("Ben", m.Granted(1, KEY, 2))]
    receive(server, ctx, "Ana", m.Release(1))
    assert server.disk.locks[KEY].holder == "Ben"


def test_a_server_honours_its_leases_after_a_crash():
    """Leases, section 2: a server "must honor the leases it granted before it crashed"."""
    server, ctx = ana_holds_and_ben_waits()
    server.memory = server.Memory()
    server.on_start(ctx)
    assert receive(server, ctx, "Ben", m.Acquire(1, KEY)) == []
    assert ctx.timers == {TIMER: LEASE_US}


def test_only_the_holder_keeps_its_lease_alive():
    """Chubby, section 2.8: a session is "maintained by periodic handshakes called KeepAlives"."""
    server, ctx = ana_holds_and_ben_waits()
    receive(server, ctx, "Ben", m.Renew(1))
    assert not ctx.timers
    receive(server, ctx, "Ana", m.Renew(1))
    assert ctx.timers == {TIMER: LEASE_US}


def test_locks_are_advisory():
    """Chubby, section 2.4: locks "conflict only with other attempts to acquire the same lock"."""
    store, ctx = started("store")
    receive(store, ctx, "Ana", m.Read(1, (KEY,), (5,)))
    write = m.Write(1, (KEY,), None, (0,), (0,), 1)
    assert receive(store, ctx, "Ben", write) == [("Ben", m.Written(1))]


def test_each_holder_gets_a_higher_token():
    """Kleppmann, on fencing: "a fencing token is simply a number that increases"."""
    server, ctx = ana_holds_and_ben_waits()
    assert receive(server, ctx, "Ana", m.Release(1)) == [("Ben", m.Granted(1, KEY, 2))]
    receive(server, ctx, "Ben", m.Release(1))
    assert receive(server, ctx, "Ana", m.Acquire(2, KEY)) == [("Ana", m.Granted(2, KEY, 3))]


def test_the_store_refuses_an_older_token():
    """Kleppmann, on fencing: after 34, the store "rejects the request with token 33"."""
    store, ctx = started("store", compare_and_set=False)
    for worker, token, answer in (("Ben", 34, m.Written), ("Ana", 33, m.Refused)):
        write = m.Write(1, (KEY,), (token,), (token,), (0,), 1)
        assert receive(store, ctx, worker, write) == [(worker, answer(1))]
    assert store.disk.rows[KEY].value == 34


def test_a_majority_stores_the_highest_token_before_it_is_used():
    """Kleppmann, on fencing: "Keeping counters on several nodes would mean they would go out of
    sync". The remedy here is the lab's own.
    """
    worker, ctx = started("Ana", lock_servers=3)
    worker.begin(ctx)
    assert receive(worker, ctx, "lock1", m.Granted(1, KEY, 7)) == []
    assert ("lock2", m.Confirm(1, KEY, 7)) in receive(worker, ctx, "lock2", m.Granted(1, KEY, 2))
    for _ in range(2):
        assert receive(worker, ctx, "lock1", m.Confirmed(1, KEY)) == []
    assert receive(worker, ctx, "lock2", m.Confirmed(1, KEY)) == [
        ("store", m.Read(1, (KEY,), (7,)))
    ]


def test_with_one_order_both_transfers_begin_with_the_same_lock():
    """Coffman and others, condition 4 of a deadlock: "A circular chain of tasks exists". One order
    of the locks excludes it.
    """
    for id in ("Ana", "Ben"):
        worker, ctx = started(id, job="transfers")
        worker.begin(ctx)
        assert ctx.taken() == [("lock1", m.Acquire(1, "A"))]


def test_a_circle_is_opened_by_taking_the_locks_of_one_worker():
    """Coffman and others, condition 3 of a deadlock: "Resources cannot be forcibly removed from the
    tasks holding them". An abort ends this condition.
    """
    server, ctx = started("lock1")
    for worker, key in (("Ana", "A"), ("Ben", "B"), ("Ana", "B")):
        receive(server, ctx, worker, m.Acquire(1, key))
    sent = receive(server, ctx, "Ben", m.Acquire(1, "A"))
    assert sent == [("Ana", m.Granted(1, "B", 2)), ("Ben", m.Aborted(1))]
    assert server.waits() == ()
