"""The conclusions of the experiments hold over the range of their controls."""

from itertools import product

import pytest

from labs.catalog.access import LAB
from labs.catalog.access.experiments.intruder import CALLERS, ENCRYPTION, GRANTS, TARGETS
from labs.catalog.access.experiments.permissions import POLICIES
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play

S = 1_000_000


def play_moves(topic, *script, seconds=9):
    played = play(LAB, seconds * S, script, LAB.scenario(topic).parameters)
    assert not played.notes("failed")
    assert dump(load(LAB, dump(played.run))) == dump(played.run)
    return played


def read_scores(played):
    (end,) = played.notes("round_ended")
    return end.fields


def set_policies(login, customers, support):
    return (
        at(0, "check_logins", login=login),
        at(0.7, "grant_role", role="customers", policy=customers),
        at(2.3, "grant_role", role="support", policy=support),
    )


@pytest.mark.parametrize("choices", list(product(("off", "on"), POLICIES, POLICIES)), ids="-".join)
def test_a_login_stops_only_the_stranger_and_each_role_needs_its_own_policy(choices):
    login, customers, support = choices
    played = play_moves("permissions", *set_policies(*choices))
    mallory, alice = customers in ("any", "case"), customers in ("any", "own")
    assert read_scores(played) == {
        "leaks": mallory + (alice and login == "off") + (support == "any"),
        "locked": (not alice) + (support in ("own", "none")),
    }
    assert bool(played.notes("order_stolen")) == mallory
    assert ("confidentiality" in played.violations()) == mallory
    assert bool(played.notes("goal_met")) == (choices == ("on", "own", "case"))


def test_asking_for_your_own_order_does_not_meet_the_goal():
    script = (*set_policies("on", "any", "case"), at(3, "open_order", order=1043))
    played = play_moves("permissions", *script)
    assert read_scores(played) == {"leaks": 0, "locked": 0}
    assert not played.notes("goal_met")


@pytest.mark.parametrize("choices", list(product(ENCRYPTION, GRANTS, CALLERS)), ids="-".join)
def test_tls_stops_only_the_listener_and_zero_trust_only_the_intruder(choices):
    encryption, grant, callers = choices
    played = play_moves(
        "intruder",
        at(0, "guard_orders", grant=grant),
        at(0.7, "guard_database", callers=callers),
        at(2.9, "encrypt", encryption=encryption),
    )
    is_served = encryption != "owner" and grant != "none" and callers in ("all", "orders")
    has_open_way = callers in ("all", "invoices") or (grant == "all" and callers == "orders")
    assert read_scores(played) == {
        "wires": is_served * {"none": 2, "edge": 1}.get(encryption, 0),
        "copied": 0 if encryption == "owner" else 500 * has_open_way,
        "unserved": int(not is_served),
    }
    assert bool(played.notes("goal_met")) == (choices == ("wires", "one", "orders"))


@pytest.mark.parametrize("target", TARGETS)
def test_each_attack_works_alone_on_the_open_shop(target):
    played = play_moves("intruder", at(0, "attack", target=target))
    (note,) = played.notes("overheard") + played.notes("moved_on")
    assert note.fields["target"] == TARGETS[target]


@pytest.mark.parametrize(
    ("topic", "move"), [("permissions", "check_logins"), ("intruder", "encrypt")]
)
def test_the_labs_other_traffic_breaks_no_node_of_an_experiment(topic, move):
    played = play_moves(topic, at(0, move), at(1, "replay"), at(1, "break_in"), seconds=14)
    assert played.notes("round_ended")
