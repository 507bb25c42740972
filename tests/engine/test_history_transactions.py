"""Serializability: known anomalies, a comparison with trying all orders, and the command."""

import json
import random
import re
from collections import Counter
from itertools import permutations
from pathlib import Path

import pytest

from labs.engine.check import main
from labs.engine.histories import Budget, Operation
from labs.engine.histories.serializability import check

pytestmark = pytest.mark.quick

FUNCTIONS = {"?": "r", "=": "w", "+": "append", "*": "scan"}


def transaction(number, steps, outcome="ok"):
    at = 2 * number + 1
    end = None if outcome == "info" else at + 1
    return Operation(process=number, f="txn", value=steps, type=outcome, invoked=at, completed=end)


def history(text):
    """`x?1 y=2; x+3 fail`: the signs are those of FUNCTIONS, and no value means null."""
    found = []
    for number, part in enumerate(text.split(";")):
        words = re.findall(r"(\w+)([?=+*])(\S*)", part)
        steps = [[FUNCTIONS[f], key, json.loads(value or "null")] for key, f, value in words]
        outcome = next((word for word in ("fail", "info") if word in part), "ok")
        found.append(transaction(number, steps or None, outcome))
    return found


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("x=1; x?1 x=2; x?2", "serializable"),
        ("x=1; x?", "serializable"),
        ("x=1 info; x?1", "serializable"),
        ("x? x=1 info; x? x=2", "serializable"),
        ("x=1 y=1; x=2 z=1; x?1 z?1", "serializable"),
        ("x+1 y+1; x+2 y+2; x?[1,2] y?[2,1]", "G0"),
        ("x=1 fail; x?1", "G1a"),
        ("x=1 x=2; x?1", "G1b"),
        ("x=1 y?1; y=1 x?1", "G1c"),
        ("x? x=1; x? x=2", "G-single"),
        ("x=1 y=1; x? y?1", "G-single"),
        ("x=1 y=1; x=2 y=2; x?1 y?2", "G-single"),
        ('a1=1; a*{} a*{"a1":1}', "G-single"),
        ("x? y? x=1; x? y? y=1", "G2-item"),
        ("x+1; y+1; x?[1] y?[]; x?[] y?[1]", "G2-item"),
        ("a*{} a1=1; a*{} a2=1", "G2"),
        ("a*{} b1=1; a*{} b2=1", "serializable"),
        ("x=1 x?", "internal"),
        ("x?1 x=1", "internal"),
        ("x?1", "garbage-read"),
        ("x+1; x?1", "garbage-read"),
        ("x+1; x?[null]", "garbage-read"),
        ("x+1; x?[1,1]", "duplicate-elements"),
        ("x+1; x+2; x?[1]; x?[2]", "incompatible-order"),
        ("x+1 x+2; x?[2]", "incompatible-order"),
        ("x=1; x=1; x?1", "unknown"),
        ("info; x?1", "unknown"),
    ],
)
def test_a_known_history_gets_its_name(text, expected):
    verdict = check(history(text))
    assert (verdict.pattern or verdict.kind) == expected


def do(state, f, key, value):
    """Does a step, and gives the value that it has in a history."""
    if f == "scan":
        return dict(state)
    if f == "r":
        return state.get(key)
    state[key] = value if f == "w" else [*state.get(key, []), value]
    return value


def explains(order):
    state = {}
    return all(
        do(state, *step) == step[2] or one.type != "ok" for one in order for step in one.value
    )


def random_history(rng):
    """Each transaction works on an earlier state, and may change to another in the middle."""
    states, found = [{}], []
    writes = {key: rng.choice(["w", "w", "append"]) for key in "xyz"}
    for number in range(rng.randint(2, 5)):
        state, steps = dict(rng.choice(states[-3:])), []
        for at in range(rng.randint(1, 4)):
            if rng.random() < 0.15:
                state = dict(rng.choice(states))
            key = rng.choice("xyz")
            f, key = rng.choice([("scan", ""), *[("r", key)] * 3, *[(writes[key], key)] * 4])
            steps.append([f, key, do(state, f, key, 10 * number + at)])
        states.append(state)
        found.append((steps, rng.choice(["ok"] * 10 + ["fail", "info"])))
    rng.shuffle(found)
    return [transaction(number, *one) for number, one in enumerate(found)]


def test_the_verdict_is_that_of_trying_all_orders():
    rng, seen = random.Random(1), Counter()
    for _ in range(2000):
        made = random_history(rng)
        verdict = check(made)
        # An `info` transaction at the end of an order is as good as one that aborted.
        orders = permutations(one for one in made if one.type != "fail")
        assert verdict.outcome == ("holds" if any(map(explains, orders)) else "violated"), made
        tails = [edge[0] for edge in verdict.cycle]
        assert [edge[1] for edge in verdict.cycle] == tails[1:] + tails[:1]
        seen[verdict.pattern] += 1
    assert all(seen[pattern] for pattern in ("", "G1a", "G-single", "G2-item", "G2"))


def test_a_long_history_takes_few_steps_and_gives_small_evidence():
    text = ";".join(f"x?{n or ''} x={n + 1} y={n}" for n in range(2000))
    assert check(history(text), Budget(steps=60_000)).outcome == "holds"
    assert check(history(text), Budget(steps=100)).outcome == "unknown"
    assert check(history(text + "; x?5 x=0")).evidence == [11, 12, 4001, 4002]


@pytest.fixture
def run(tmp_path, capsys):
    def run(text):
        (path := tmp_path / "history.jsonl").write_text(text)
        return main([str(path), "--consistency", "serializable"]), *capsys.readouterr()

    return run


def test_the_command_prints_what_the_documentation_shows(run):
    page = (Path(__file__).parents[2] / "docs/extending/serializability.md").read_text()
    lines, output = re.findall(r"```(?:json|text)\n(.*?)```", page, re.S)
    code, out, _ = run(lines)
    assert code == 1
    assert out.startswith(output)
    assert run(lines.replace('"y", null', '"y", 1')) == (0, "serializable\n", "")


@pytest.mark.parametrize(
    ("f", "value", "reason"),
    [
        ("write", 1, "line 1: the f of a transaction"),
        ("txn", None, "line 2: an ok transaction needs a value"),
        ("txn", 5, "line 2: the value is a list"),
        ("txn", [["r", "x"]], "line 2: a step is"),
        ("txn", [["w", "x", [1]]], "line 2: a step is"),
        ("txn", [["scan", "a", {"b": 1}]], "line 2: a step is"),
        ("txn", [["w", "x", 1], ["append", "x", 2]], "either w or append"),
    ],
)
def test_what_is_no_transaction_is_refused_with_its_line(run, f, value, reason):
    invoke = {"process": 0, "type": "invoke", "f": f}
    code, _, err = run(
        json.dumps(invoke) + "\n" + json.dumps(invoke | {"type": "ok", "value": value})
    )
    assert code == 3
    assert reason in err
