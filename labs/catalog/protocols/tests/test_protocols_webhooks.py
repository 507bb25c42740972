"""Webhooks are delivered at least once, and only the receiver can make that exactly one ticket."""

from itertools import pairwise

import pytest

from labs.catalog.protocols import LAB
from labs.catalog.protocols import messages as m
from labs.engine.events import MessageEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def run(seconds, script, **parameters):
    played = play(LAB, seconds * S, script, {"topic": "webhooks"} | parameters)
    assert not played.notes("failed")
    return played


def events(played, note):
    return [one.fields["event"] for one in played.notes(note)]


def test_the_pause_between_attempts_doubles_until_the_provider_gives_up():
    played = run(65, [(0, "crash", {"node": "shop"})])
    sent = [one for one in played.events if isinstance(one, MessageEvent)]
    times = [
        one.t_us for one in sent if isinstance(one.body, m.Webhook) and one.body.payment.event == 1
    ]
    assert [(b - a) // S for a, b in pairwise(times)] == [1, 2, 4, 8, 16]
    assert events(played, "abandoned") == [1]


@pytest.mark.parametrize(("notification", "order"), [("webhook", [2, 1]), ("polling", [1, 2])])
def test_an_outage_loses_no_payment_but_webhooks_may_overtake_each_other(notification, order):
    issued = events(run(9, [(0, "outage", {})], notification=notification), "issued")
    assert [event for event in issued if event <= 2] == order


@pytest.mark.parametrize(
    ("parameters", "again", "skipped"),
    [({}, [1], []), ({"idempotent": "on"}, [], [1]), ({"notification": "polling"}, [], [])],
)
def test_a_lost_response_doubles_a_ticket_unless_the_shop_knows_the_event(
    parameters, again, skipped
):
    played = run(5, [(S // 2, "lose_response", {})], **parameters)
    assert played.notes("response_lost") and events(played, "issued")[0] == 1
    assert (events(played, "issued_again"), events(played, "skipped")) == (again, skipped)


@pytest.mark.parametrize("node", ["provider", "shop"])
def test_retries_and_known_events_survive_a_restart(node):
    script = [(0, "lose_response", {}), (S, "crash", {"node": node}), (2 * S, "restart_all", {})]
    assert events(run(6, script, idempotent="on"), "skipped") == [1]
