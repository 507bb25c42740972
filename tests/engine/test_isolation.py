"""Isolation levels: known anomalies, and a comparison with trying every order."""

from itertools import combinations, permutations
from random import Random

import pytest

from labs.engine.histories import Budget, Operation
from labs.engine.histories.isolation import LEVELS, check

pytestmark = pytest.mark.quick


def transaction(process, steps, invoked, completed):
    span = {"invoked": invoked, "completed": completed}
    return Operation(process=process, f="txn", value=steps, type="ok", **span)


def history(text):
    """`a wx1 ry0, b rx1`: process a writes x = 1 and finds no y. Then process b reads x = 1."""
    return [
        transaction(process, [[f, k, int(v) or None] for f, k, v in steps], 2 * n, 2 * n + 1)
        for n, (process, *steps) in enumerate(map(str.split, text.split(",")), start=1)
    ]


@pytest.mark.parametrize(
    ("text", "weakest", "pattern"),
    [
        ("a wx1 ry1 wy2, b wy1 rx1 wx2", "read-uncommitted", "G0"),
        ("a rx1", "read-uncommitted", "garbage-read"),
        ("a wx1 wx2, b rx1", "read-committed", "G1b"),
        ("a wx1 ry1, b wy1 rx1", "read-committed", "G1c"),
        ("a wx1 rx2, b wx2", "snapshot-isolation", "internal"),
        ("a rx0 wx1, b rx0 wx2", "snapshot-isolation", "G-single"),
        ("a wx1 wy1, b rx0 ry1", "snapshot-isolation", "G-single"),
        ("a wx1, b wy1, c rx1 ry0, d rx0 ry1", "snapshot-isolation", "G-nonadjacent"),
        ("a rx0 wy1, b ry0 wx1", "serializable", "G2-item"),
        ("a wx1, a rx0", "strong-session-serializable", "G-single-process"),
        ("a wx1, b wx2, c rx1", "strict-serializable", "G-single-realtime"),
    ],
)
def test_an_anomaly_is_forbidden_from_its_level_on(text, weakest, pattern):
    allowed = list(LEVELS).index(weakest)
    expected = [level if n < allowed else f"not {level}" for n, level in enumerate(LEVELS)]
    assert [check(history(text), level).kind for level in LEVELS] == expected
    assert check(history(text), weakest).pattern == pattern


def test_a_very_stale_read_is_shown_with_two_transactions():
    verdict = check(history("a wx1," + "b ry0," * 50 + "c rx0"), "strict-serializable")
    assert [one.process for one in verdict.operations] == ["a", "c"]


def test_many_blind_writes_that_ended_in_the_wrong_order_are_settled_together():
    text = ",".join(f"a w{k}2, c w{k}1, c r{k}2" for k in map(chr, range(300, 500)))
    found = history(text)
    assert check(found, "strong-session-serializable", Budget(100_000)).outcome == "holds"


def random_history(rng):
    """Runs transactions one after another, and gives them random times."""
    state, moments = {}, rng.sample(range(1, 11), 10)
    for n in range(5):
        steps = []
        for at in range(rng.randint(1, 3)):
            f, key = rng.choice("rw"), rng.choice("xy")
            if f == "w":
                state[key] = 10 * n + at
            steps.append([f, key, state.get(key)])
        yield transaction(n, steps, *sorted(moments[2 * n : 2 * n + 2]))


def explains(order):
    state = {}
    for f, key, value in (step for one in order for step in one.value):
        if f == "r" and state.get(key) != value:
            return False
        state[key] = value
    return all(a.invoked < b.completed for a, b in combinations(order, 2))


def test_strict_serializability_agrees_with_trying_every_order():
    for seed in range(400):
        found = list(random_history(Random(seed)))
        expected = "holds" if any(map(explains, permutations(found))) else "violated"
        assert check(found, "strict-serializable").outcome == expected, seed
        assert check(found, "snapshot-isolation").outcome == "holds", seed
