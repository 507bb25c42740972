"""Whole runs of the shop."""

import pytest

from labs.catalog.pipeline import LAB
from labs.catalog.pipeline.broker import BACKLOG_MAX, DEAD_MAX
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def shown(played, node):
    return played.simulation.processes[node].snapshot


@pytest.mark.parametrize("scenario", LAB.scenarios, ids=lambda one: one.name)
def test_a_scenario_goes_on_the_same_from_a_dump(scenario):
    played = play(LAB, 20 * S, scenario.script, scenario.parameters, scenario.seed)
    assert load(LAB, dump(played.run)).next_chunk([]).events == played.run.next_chunk([]).events


@pytest.mark.parametrize(("transport", "wait_ms"), [("log", 200), ("queue", 200), ("calls", 2100)])
def test_only_with_calls_do_customers_wait_for_the_services_and_fail_with_them(transport, wait_ms):
    played = play(LAB, 10 * S, [at(4, "crash", node="mail")], {"transport": transport})
    assert set(played.series("ok.order_us.p50")) == {wait_ms * 1000}
    assert bool(shown(played, "people")["turned_away"]) == (transport == "calls")


def test_pauses_double_and_a_dead_letter_that_is_not_repaired_comes_back():
    played = play(
        LAB, 12 * S, [at(0, "poison"), at(6, "redrive", repair="no")], {"orders_per_minute": 0}
    )
    assert [one.fields["ms"] for one in played.notes("retry")] == [500, 1000] * 2
    assert len(played.notes("dead_letter")) == shown(played, "broker")["dead"] == 2


@pytest.mark.parametrize(("remember_s", "broken"), [(60, []), (2, ["effect-once"])])
def test_a_replay_is_harmless_only_within_the_window_of_seen_ids(remember_s, broken):
    played = play(LAB, 8 * S, [at(5, "rewind")], {"remember_s": remember_s})
    assert list(played.violations()) == broken


def test_the_parts_of_a_delay_are_told_apart():
    played = play(LAB, 4 * S, [at(0, "two_coffees")], {"orders_per_minute": 0})
    assert shown(played, "broker")["delays"][0] == ("Ana #2", 100, 100, 1000, 0, 1000)


def test_full_stores_make_the_shop_refuse_and_lose_nothing():
    parameters = {
        "services": 1,
        "orders_per_minute": 300,
        "fail_percent": 100,
        "backpressure": False,
    }
    played = play(LAB, 40 * S, (), parameters)
    broker = shown(played, "broker")
    assert (broker["payment_lag"], broker["dead"]) == (BACKLOG_MAX, DEAD_MAX)
    assert played.notes("turned_away")
    assert list(played.violations()) == ["in-time"]


@pytest.mark.parametrize(
    ("changed", "twice"),
    [
        ({}, True),
        ({"commit_s": 0}, False),
        ({"idempotent": True}, False),
        ({"ack_after_work": False}, False),
    ],
)
def test_adding_a_consumer_repeats_the_events_since_the_last_commit(changed, twice):
    parameters = LAB.scenario("sale").parameters | {"idempotent": False} | changed
    played = play(LAB, 14 * S, [at(4, "scale", consumers=3)], parameters, seed=1)
    assert ("effect-once" in played.violations()) == twice


def test_what_was_committed_does_not_come_again():
    script = [at(4, "traffic", orders_per_minute=0), at(11, "scale", consumers=2)]
    played = play(LAB, 14 * S, script, {"consumers": 1, "spares": 1, "idempotent": False}, seed=1)
    assert played.notes("charged")
    assert not played.notes("uncommitted")
    assert not played.violations()
