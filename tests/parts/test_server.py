"""Whose turn it is in a box, how long it takes, and that no request disappears."""

import pytest

from labs.engine.testing import RecordingContext
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph
from labs.parts.messages import Request
from labs.parts.objectives.invariants import Accounted, Amplification
from labs.parts.servers import station
from labs.parts.servers.server import Server, ServerConfig
from labs.parts.servers.service_time import FIXED
from tests.parts_lab import memory, simulate

pytestmark = pytest.mark.quick


def started(**settings):
    box = Server(ServerConfig(role="service", workers=("w1",), shape=FIXED, **settings))
    ctx = RecordingContext("shop", ())
    box.on_start(ctx)
    return box, ctx


@pytest.mark.parametrize(
    ("order", "served"),
    [
        (station.FIRST_COME, [0, 1, 2, 3]),
        (station.NEWEST_FIRST, [0, 11, 10, 1]),  # then the queue is short again
        (station.BY_PRIORITY, [0, 5, 7, 1]),
    ],
)
def test_requests_are_served_in_the_order_of_the_queue(order, served):
    box, ctx = started(order=order)
    for id in range(12):
        box.on_message("people", Request(1, id, 1, "page", "k", priority=id in (5, 7)), ctx)
    for _ in served:
        box.on_timer("w1", ctx)
    assert [reply.id for _, reply in ctx.sent] == served


@pytest.mark.parametrize(("kind", "takes_us"), [("page", 1_000), ("order", 7_000)])
def test_a_kind_of_request_can_take_a_time_of_its_own(kind, takes_us):
    box, ctx = started(by_kind={"order": 7_000})
    box.on_message("people", Request(1, 1, 1, kind, "k"), ctx)
    assert ctx.timers["w1"] == takes_us


def failing(attempts):
    """People try a box at which everything fails."""
    shop = Component(name="shop", role="service", workers=9, failing_percent=100, counted=True)
    arrow = Arrow(to="shop", policy=Policy(attempts_max=attempts))
    return simulate(Graph(parts=(shop,), people={"people": (UsersConfig(calls=()), arrow)}), 2)


def test_a_request_that_disappears_is_noticed():
    simulation = failing(1)
    assert Accounted().tick(simulation) is None
    memory(simulation, "shop").failed -= 1
    assert Accounted().tick(simulation).nodes == ["shop"]


@pytest.mark.parametrize(("attempts", "noticed"), [(2, False), (3, True)])
def test_retries_that_multiply_are_noticed(attempts, noticed):
    simulation = failing(attempts)
    simulation.parameters = {"amplification_max": 2}
    assert bool(Amplification().tick(simulation)) == noticed


@pytest.mark.parametrize(("came", "said"), [(759, "1.9"), (405, "just over 1")])
def test_the_amplification_is_not_rounded_down_to_the_limit(came, said):
    simulation = failing(1)
    simulation.parameters = {"amplification_max": 1}
    memory(simulation, "people").arrived, memory(simulation, "shop").arrived = 404, came
    assert Amplification().tick(simulation).text.endswith(f": {said} for each.")
