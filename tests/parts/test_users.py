"""Those who ask: how many there are, and when they come."""

import pytest

from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.load_tests import CURVES, DAY, SPIKE
from labs.parts.clients.users import UsersConfig, interpolate_percent
from labs.parts.graph import Arrow, Component, Graph
from tests.parts_lab import FOREVER_US, memory, simulate

pytestmark = pytest.mark.quick

S = 1_000_000


def arrived(seconds, **options):
    """How many requests came in so many seconds, all of them answered at once."""
    graph = Graph(
        parts=(Component(name="box", role="service", workers=50, service_us=10),),
        people={
            "people": (
                UsersConfig(calls=(), **options),
                Arrow(to="box", policy=Policy(timeout_us=FOREVER_US)),
            )
        },
    )
    return memory(simulate(graph, seconds), "people").arrived


@pytest.mark.parametrize(
    ("at_us", "percent"),
    [(-1, 50), (0, 50), (5, 75), (10, 300), (11, 300), (20, 300), (30, 150), (99, 0)],
)
def test_a_curve_changes_evenly_and_may_jump(at_us, percent):
    curve = ((0, 50), (10, 100), (10, 300), (20, 300), (40, 0))
    assert interpolate_percent(curve, at_us) == percent


def test_open_users_follow_a_ramp():
    """From nothing to 200 a second within ten seconds: 1,000 requests."""
    assert arrived(10, rate_per_s=200, curve=((0, 0), (10 * S, 100))) == pytest.approx(
        1_000, rel=0.1
    )


def test_a_spike_lasts_as_long_as_it_says():
    """2 s and 3 s at the usual rate, 3 s at five times of it."""
    assert arrived(8, rate_per_s=100, curve=CURVES[SPIKE]) == pytest.approx(2_000, rel=0.1)


def test_a_day_begins_anew():
    one = arrived(24, rate_per_s=50, curve=CURVES[DAY], period_us=24 * S)
    two = arrived(48, rate_per_s=50, curve=CURVES[DAY], period_us=24 * S)
    assert two == pytest.approx(2 * one, rel=0.1)


def test_closed_users_ask_as_often_as_they_think():
    """100 people who think for half a second ask 200 times a second."""
    assert arrived(10, people=100, think_us=S // 2) == pytest.approx(2_000, rel=0.1)


def test_closed_users_come_and_leave_with_the_curve():
    curve = ((0, 100), (5 * S, 100), (5 * S, 20))
    assert arrived(10, people=100, think_us=S // 2, curve=curve) == pytest.approx(1_200, rel=0.1)
