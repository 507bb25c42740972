"""How often an event is tried, and what counts as a try."""

import pytest

from labs.catalog.pipeline import LAB
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
QUIET = {"services": 1, "orders_per_minute": 0}
AT_MOST_ONCE = QUIET | {"ack_after_work": False, "idempotent": False}
LINK = {"a": "pay1", "b": "broker"}
# The broker delivers the first coffee at 0.3 s, and has its acknowledgement at 0.5 s.
FAULTS = {
    "ack is lost": ([at(0, "lose_ack")], [1, 2]),
    "consumer is replaced": (
        [(350_000, "pause", {"node": "pay1"}), at(7, "resume", node="pay1")],
        [1, 2],
    ),
    "broker loses power": (
        [(450_000, "power_loss", {"node": "broker"}), at(3, "restart_all")],
        [1, 2],
    ),
    "confirmation is lost": ([(550_000, "cut", LINK), at(1, "heal")], [2]),
}


def coffees(script, parameters):
    played = play(LAB, 12 * S, [at(0, "two_coffees"), *script], parameters)
    assert not played.notes("failed")
    return played


def told(played, note, field):
    return sorted(one.fields[field] for one in played.notes(note))


@pytest.mark.parametrize("transport", ["log", "queue"])
@pytest.mark.parametrize("fault", FAULTS)
def test_a_consumer_that_acknowledges_first_charges_at_most_once(fault, transport):
    script, charged = FAULTS[fault]
    played = coffees(script, AT_MOST_ONCE | {"transport": transport})
    assert told(played, "charged", "id") == charged


def test_an_event_that_a_living_consumer_does_not_answer_becomes_a_dead_letter():
    script = [at(0, "crash_at"), at(3, "crash_at"), at(8, "redrive")]
    played = coffees(script, QUIET | {"tries": 2, "consumers": 1})
    assert told(played, "dead_letter", "reason") == ["no acknowledgement"]
    assert told(played, "charged", "id") == [1, 2]
    assert not played.violations()


def test_the_silence_of_a_stopped_consumer_is_no_try():
    played = coffees(
        [(S // 2, "crash", {"node": "pay1"})], QUIET | {"tries": 1, "ack_timeout_ms": 1500}
    )
    assert played.notes("no_ack")
    assert not played.notes("dead_letter")


def test_a_failure_by_chance_is_not_called_a_time_out():
    played = coffees([], QUIET | {"fail_percent": 100})
    assert set(told(played, "retry", "reason")) == {"a temporary error in the consumer"}
