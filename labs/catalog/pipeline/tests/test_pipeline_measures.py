"""Each solver uses the tables alone, and agrees with the run."""

import pytest

from labs.catalog.pipeline import LAB
from labs.engine.actions import at
from labs.engine.measures import Unclear
from labs.engine.testing import agree, look

pytestmark = pytest.mark.quick

END_US = 22_000_000
SHOWS = [(given.name, END_US) for given in LAB.givens]


def charged(orders, rules, group):
    comes_again = rules["Acknowledge after the work"] == "on"
    times = {
        "": 1,
        "before the charge": int(comes_again),
        "after the charge": 1 + (comes_again and rules["Skip duplicates"] == "off"),
    }
    return sum(int(euros) * times[remark.partition(", ")[2]] for *_, euros, remark in orders)


def keys_from_poison_on(orders):
    first = [row[-1] for row in orders].index("poison message")
    return [int(row[2]) for row in orders[first:]]


def stuck(orders, rules, group):
    partitions = [
        key % int(rules["Partitions of the topic"]) for key in keys_from_poison_on(orders)
    ]
    return partitions.count(partitions[0]) if rules["The shop uses"] == "topic" else 1


def dead(orders, rules, group):
    keys = keys_from_poison_on(orders)
    return keys.count(keys[0]) if rules["Hold a customer's later events"] == "on" else 1


def reader(orders, rules, group):
    members = [name for name, state in group if state == "up"]
    return members[int(orders[-1][2]) % int(rules["Partitions of the topic"]) % len(members)]


CASES = {
    charged: [
        ("careless", at(2, "crash_at", moment=f"{moment} the charge"), rules)
        for moment in ("before", "after")
        for rules in ({}, {"ack_after_work": True}, {"ack_after_work": True, "idempotent": True})
    ],
    stuck: [
        ("steady", at(3, "poison"), {"dead_letters": False} | rules)
        for rules in ({"partitions": 2}, {"partitions": 3}, {"transport": "queue"})
    ],
    dead: [("steady", at(3, "poison"), {"hold_key": hold}) for hold in (True, False)],
    reader: [
        ("steady", at(1, "crash", node="pay1"), {"consumers": 4, "partitions": count})
        for count in (4, 5, 6)
    ],
}


@pytest.mark.parametrize("solve", CASES)
def test_the_tables_determine_the_answer(solve):
    def on_paper(tables):
        return solve(tables["orders"].rows, dict(tables["rules"].rows), tables["group"].rows)

    answers = set()
    for scenario, command, rules in CASES[solve]:
        script = [command, at(11, "traffic", orders_per_minute=0)]
        question = (solve.__name__, END_US), SHOWS, scenario, script
        answers |= agree(LAB, on_paper, *question, runs=5, least=1, services=1, **rules)
    assert len(answers) >= 3


def test_a_run_whose_orders_go_on_gives_no_answer():
    with pytest.raises(Unclear, match="still moving"):
        look(LAB, ("stuck", 4_000_000), [], 1, "steady")
