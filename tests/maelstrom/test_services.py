"""Each service keeps its promise, and no stronger one."""

from random import Random

import msgspec
import pytest

from labs.engine.histories import CHECKERS, Budget, Operation, check_history
from labs.sandbox.services import services

pytestmark = pytest.mark.quick


def asking(name):
    service = services(Random(1))[name]

    def ask(kind, sender="n0", **fields):
        reply = service.answer(sender, {"type": kind, **fields})
        return msgspec.json.decode(msgspec.json.encode(reply))

    return ask


def test_lin_kv_compares_json_and_creates_keys_on_request():
    ask, swap = asking("lin-kv"), {"key": [1], "from": {"a": 1, "b": 2}, "to": None}
    assert ask("read", key=[1])["code"] == ask("cas", **swap)["code"] == 20
    assert ask("cas", **swap, create_if_not_exists=True) == {"type": "cas_ok"}
    assert ask("read", key=[1]) == {"type": "read_ok", "value": None}
    assert ask("write", key=[1], value={"a": True, "b": 2}) == {"type": "write_ok"}
    assert ask("cas", **swap, create_if_not_exists=True)["code"] == 22
    ask("write", key=[1], value={"b": 2, "a": 1})
    assert ask("cas", **swap) == {"type": "cas_ok"}
    assert [ask(kind)["code"] for kind in ("ts", [], "read")] == [10, 10, 12]


def test_seq_kv_is_sequential_and_not_linearizable():
    ask, rng, history = asking("seq-kv"), Random(1), []
    for n in range(1, 300):
        f, node, key = rng.choice(["read", "write"]), rng.choice("abc"), rng.choice("xy")
        reply = ask(f, node, key=key, value=n)
        value = n if f == "write" else reply.get("value")
        span = {"invoked": 2 * n, "completed": 2 * n + 1}
        history.append(Operation(process=node, f=f, key=key, value=value, type="ok", **span))
    assert CHECKERS["sequential"].check(history, Budget()).outcome == "holds"
    assert check_history(history).outcome == "violated"
    ask("write", key="x", value=0)
    assert [ask("read", "a", key="x") for _ in range(30)][-1]["value"] == 0


def test_lww_kv_disagrees_with_itself_and_then_converges():
    ask = asking("lww-kv")
    for value in range(20):
        ask("write", key="x", value=value)
    seen = [ask("read", key="x").get("value") for _ in range(100)]
    assert len(set(seen)) > len(set(seen[50:])) == 1
    assert seen[-1] >= 16


def test_lin_tso_counts_up_for_all_nodes():
    ask = asking("lin-tso")
    assert [ask("ts", node) for node in "aba"] == [{"type": "ts_ok", "ts": n} for n in range(3)]
