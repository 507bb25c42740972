"""Each rule of a workload, on the smallest history that shows it."""

import pytest

from labs.engine.histories import Budget
from labs.sandbox.maelstrom.history import Call
from labs.sandbox.maelstrom.workloads import WORKLOADS
from tests.maelstrom.virtual import options

pytestmark = pytest.mark.quick

REFUSED, DOUBTFUL = {"code": 11}, {"code": 13}


def checked(workload, steps):
    """The steps follow each other, and the last one is final."""
    calls = []
    for n, (f, request, reply) in enumerate(steps, start=1):
        call = Call(client="c1", node="n0", f=f, request=request, final=n == len(steps))
        call.invoked, call.completed = 2 * n - 1, 2 * n
        call.settle("error" if "code" in reply else "ok", reply)
        calls.append(call)
    found = WORKLOADS[workload](options(f"-w {workload} --nodes 1")).check(calls, Budget())
    return f"{found.outcome}: {found.text}"


def add(value, error=None):
    return "add", {"element": value, "delta": value}, error or {}


def read(value):
    return "read", {}, {"value": value}


def send(value, offset, error=None):
    return "send", {"key": "k", "msg": value}, error or {"offset": offset}


def poll(start, *pairs):
    return "poll", {"offsets": {"k": start}}, {"msgs": {"k": pairs}}


def commit(offset):
    return "commit_offsets", {"offsets": {"k": offset}}, {}


def listing(offset):
    return "list_committed_offsets", {"keys": ["k"]}, {"offsets": {"k": offset}}


LOG = [send(1, 10), send(2, 20), send(3, 30)]
ADDS = [add(1), add(-2, DOUBTFUL), add(5, DOUBTFUL), add(1, REFUSED)]
RULES = {
    "g-set": [
        ([add(1, DOUBTFUL), add(2, DOUBTFUL), read([2])], "holds"),
        ([add(1, DOUBTFUL), read([1]), read([])], "violated: The final read of n0 lacks 1"),
        ([add(1, REFUSED), read([1])], "violated: n0 has 1, which was refused"),
        ([read([1]), add(1), read([1])], "violated: n0 has 1, which no client"),
        ([add(1), ("read", {}, DOUBTFUL)], "unknown: No final read"),
        ([read([])], "unknown: The test was too short"),
    ],
    "pn-counter": [
        ([*ADDS, read(n)], "holds" if n in (-1, 1, 4, 6) else "violated") for n in range(-2, 8)
    ],
    "unique-ids": [([("generate", {}, {"id": one}) for one in (1, True, "1", [1])], "holds")],
    "lin-kv": [
        ([("write", {"key": 0, "value": 1}, {}), ("read", {"key": 0}, {"code": 20})], "violated")
    ],
    "txn-rw-register": [([("txn", {"txn": [["w", 0, 1]]}, {"txn": []})], "violated: A reply")],
    "kafka": [
        ([*LOG, poll(0, [10, 1]), commit(10), listing(20), poll(11, [20, 2])], "holds"),
        ([send(1, 0, DOUBTFUL), poll(0, [0, 1])], "holds"),
        ([*LOG, poll(0)], "unknown"),
        ([*LOG, poll(0, [20, 2])], "violated: Skip"),
        ([*LOG, poll(0, [10, 1], [30, 3])], "violated: Skip"),
        ([*LOG, poll(0, [10, 1], [10, 1])], "violated: Nonmonotonic poll"),
        ([*LOG, poll(11, [10, 1])], "violated: Nonmonotonic poll"),
        ([*LOG, send(4, 5)], "violated: Nonmonotonic send"),
        ([*LOG, send(4, 30)], "violated: Inconsistent offsets"),
        ([*LOG, poll(31, [40, 3])], "violated: Duplicate"),
        ([*LOG, poll(31, [40, 9])], "violated: Unknown message"),
        ([send(1, 0, REFUSED), poll(0, [0, 1])], "violated: Aborted read"),
        ([*LOG, commit(10), listing(30), commit(30)], "violated: Uncommitted offset"),
    ],
}


@pytest.mark.parametrize(
    ("workload", "steps", "expected"), [(name, *rule) for name in RULES for rule in RULES[name]]
)
def test_a_history_gets_its_verdict(workload, steps, expected):
    assert checked(workload, steps).startswith(expected)
