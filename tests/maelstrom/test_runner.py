"""Workloads, network and clients together, in virtual time."""

import pytest

from labs.sandbox.maelstrom import limits, nemesis
from labs.sandbox.maelstrom.workloads import WORKLOADS
from labs.sandbox.maelstrom.workloads.topologies import neighbours
from tests.maelstrom import nodes
from tests.maelstrom.virtual import judged

pytestmark = pytest.mark.quick

FAULTS = "--latency 20 --latency-dist exponential --nemesis partition --concurrency 2n"
CASES = {
    "echo": (nodes.Echo, nodes.LoudEcho, "differs"),
    "unique-ids": (nodes.Ids, nodes.LocalIds, "twice"),
    "broadcast": (nodes.Broadcast, nodes.BroadcastOnce, "lacks"),
    "g-set": (nodes.Set, nodes.SetOnce, "lacks"),
    "g-counter": (nodes.Counter, nodes.CounterOnce, "additions come to"),
    "pn-counter": (nodes.Counter, nodes.CounterOnce, "additions come to"),
    "lin-kv": (nodes.Proxy, nodes.StaleProxy, "not linearizable"),
    "kafka": (nodes.Database, nodes.LossyDatabase, "Inconsistent offsets"),
    "txn-list-append": (nodes.Database, nodes.LossyDatabase, "not strict-serializable"),
    "txn-rw-register": (nodes.Database, nodes.LossyDatabase, "not strict-serializable"),
}


def echoing(handler):
    return type("Odd", (nodes.Node,), {"on_echo": handler})


@pytest.mark.slow
@pytest.mark.parametrize("patience", ["", "--timeout 0.1"])
@pytest.mark.parametrize("workload", WORKLOADS)
def test_a_right_node_holds(workload, patience):
    results = judged(CASES[workload][0], f"-w {workload} {FAULTS} {patience}")
    assert (results.verdict, results.warnings) == ("holds", []), results.reason


@pytest.mark.parametrize("workload", WORKLOADS)
def test_a_wrong_node_gets_a_small_counterexample(workload):
    _, wrong, words = CASES[workload]
    results = judged(wrong, f"-w {workload} {FAULTS}")
    assert results.verdict == "violated"
    assert words in results.reason
    assert 1 <= len(results.counterexample) <= 5


@pytest.mark.parametrize("workload", ["txn-list-append", "txn-rw-register"])
def test_stale_transactions_are_serializable_but_not_strictly(workload):
    assert "-realtime" in judged(nodes.StaleDatabase, f"-w {workload}").reason
    models = "--consistency-models read-committed,snapshot-isolation,strong-session-serializable"
    assert judged(nodes.StaleDatabase, f"-w {workload} {models}").verdict == "holds"


def test_the_final_polls_read_every_log_to_its_end():
    assert judged(nodes.Database, "-w kafka --max-writes-per-key 9").reason.endswith("a message.")


def test_latency_is_between_servers_and_the_rate_is_that_of_all_clients():
    results = judged(nodes.Ids, "-w unique-ids --latency 30")
    assert results.requests["all"].latency_ms == {"p50": 60, "p95": 60, "p99": 60, "max": 60}
    assert results.operations == pytest.approx(200, abs=20)
    assert results.messages["servers"].per_operation == 2
    assert results.messages["clients"].count == 2 * (results.operations + 3)


def test_stable_latency_is_the_time_in_which_reads_still_lack_a_value():
    results = judged(nodes.BroadcastOnce, "-w broadcast --latency 500")
    assert (results.verdict, results.dropped) == ("holds", 0)
    assert 300 < results.stable_latency_ms["p50"] < results.stable_latency_ms["max"] <= 500


@pytest.mark.parametrize("code", [0, 1, 10, 11, 12, 13, 14, 20, 21, 22, 30, 31, 1000])
def test_only_definite_errors_fail_and_errors_alone_prove_nothing(code):
    results = judged(echoing(lambda *_: {"type": "error", "code": code}), "-w echo --operations 2")
    assert (results.verdict, results.errors) == ("unknown", {code: 2})
    assert results.requests["echo"].fail == (0 if code in (0, 13, 31, 1000) else 2)


def test_a_request_that_is_passed_on_does_not_cross_a_partition():
    def pass_on(node, body):
        if node.name == "n0":
            return {"echo": body["echo"]}
        return node.send("n0", body, src=node.message["src"])

    assert judged(echoing(pass_on), "-w echo --availability total").verdict == "holds"
    assert judged(echoing(pass_on), f"-w echo {FAULTS} --availability 0.5").verdict == "holds"
    cut = judged(echoing(pass_on), f"-w echo {FAULTS} --availability total")
    assert (cut.verdict, cut.errors) == ("violated", {0: cut.dropped})


def test_a_late_reply_is_not_taken_for_the_next_request():
    results = judged(nodes.Ids, "-w unique-ids --latency 600 --timeout 1")
    assert (results.errors, results.warnings) == ({0: results.operations}, [])


def test_a_request_to_nobody_gets_node_not_found():
    def ask_nobody(node, body):
        return (yield "n9", body)

    results = judged(echoing(ask_nobody), "-w echo --operations 1")
    assert results.errors == {1: 1}
    assert results.warnings == ['n0 wrote to "n9", which does not exist.']


@pytest.mark.parametrize(
    ("handler", "verdict", "words"),
    [
        (lambda *_: {}, "violated", 'lacks the field "echo"'),
        (lambda *_: {"type": ["echo"]}, "violated", 'the type "echo_ok" or "error"'),
        (lambda *_: {"type": "error", "code": True}, "violated", 'a wrong "code"'),
        (lambda node, _: node.send("n1", {}, src="me"), "violated", 'the src "me"'),
        (lambda node, _: node.send(node.message["src"], {}), "unknown", "its in_reply_to"),
        (lambda _, body: {"echo": body["echo"], "x": 1}, "holds", "not in the protocol: x"),
    ],
)
def test_an_odd_reply_is_named(handler, verdict, words):
    results = judged(echoing(handler), "-w echo --operations 2")
    assert results.verdict == verdict
    assert words in " ".join([results.reason, *results.warnings])


def test_a_node_that_does_not_answer_init_is_told_to_flush():
    results = judged(type("Mute", (nodes.Node,), {"on_init": lambda *_: None}), "-w echo")
    assert results.verdict == "unknown"
    assert "flush" in results.reason


@pytest.mark.parametrize(
    ("limit", "words"), [("IN_FLIGHT", "in flight"), ("REPLY", "replies"), ("SERVICE", "a service")]
)
def test_a_limit_ends_the_trial(monkeypatch, limit, words):
    monkeypatch.setattr(limits, f"{limit}_BYTES_MAX", 400)
    results = judged(nodes.Proxy, "-w lin-kv")
    assert results.verdict == "unknown"
    assert f"{words} passed the limit" in results.reason


@pytest.mark.parametrize("count", range(4, 10))
def test_in_a_ring_every_node_reaches_a_majority_but_not_all(count):
    cut = nemesis.ring([f"n{n}" for n in range(count)]).cut
    assert count / 2 < count - sum(a == "n0" for a, _ in cut) < count


@pytest.mark.parametrize(
    ("topology", "expected"),
    [("grid", "bd ace b ae bd"), ("line", "b ac bd ce d"), ("tree3", "bcd ae a a b")],
)
def test_topologies(topology, expected):
    assert " ".join(map("".join, neighbours(topology, list("abcde")).values())) == expected
