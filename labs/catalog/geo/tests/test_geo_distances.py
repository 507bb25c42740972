"""Latencies against great-circle distances and the speed of light in fibre."""

from itertools import combinations
from math import asin, cos, radians, sin, sqrt

import pytest

from labs.catalog.geo import LAB
from labs.catalog.geo.actions import placed
from labs.catalog.geo.invariants import members
from labs.catalog.geo.placement import PLACEMENTS, machines
from labs.catalog.geo.routing import plan
from labs.engine.actions import at
from labs.engine.events import MessageEvent, OperationEvent
from labs.engine.regions import NAMES, PLACES, one_way_us
from labs.engine.testing import look, play

pytestmark = pytest.mark.quick

S = 1_000_000
EARTH_KM = 6371
FIBRE_KM_PER_MS = 299.792458 / 1.468  # light in a vacuum, by the group index of single-mode fibre


def km(a, b):
    (east_a, north_a), (east_b, north_b) = (map(radians, PLACES[one][1:]) for one in (a, b))
    across = cos(north_a) * cos(north_b) * sin((east_b - east_a) / 2) ** 2
    return 2 * EARTH_KM * asin(sqrt(sin((north_b - north_a) / 2) ** 2 + across))


def light_ms(region):
    """A round trip from Frankfurt."""
    return 2 * km("frankfurt", region) / FIBRE_KM_PER_MS


def latency_ms(scenario, **parameters):
    return int(look(LAB, ("latency", 3 * S), [], 1, scenario, **parameters)[0].value)


def test_no_link_is_faster_than_light_or_four_times_slower():
    assert km("london", "washington") == pytest.approx(5900, rel=0.01)
    for a, b in combinations(NAMES, 2):
        # the source's time across the South Atlantic is about that of a detour through the north
        most = 4.5 if (a, b) == ("sao-paulo", "johannesburg") else 4
        assert 1 < one_way_us(a, b) / 1000 / (km(a, b) / FIBRE_KM_PER_MS) < most, (a, b)


@pytest.mark.parametrize("scenario", LAB.scenarios, ids=lambda one: one.name)
def test_no_message_outruns_light(scenario):
    played = play(LAB, 2 * S, (), scenario.parameters | {"placement": "2+3"})
    sent = [one for one in played.events if isinstance(one, MessageEvent)]
    ways = [(km(*(id.split("-")[1] for id in (one.src, one.dst))), one) for one in sent]
    assert max(far for far, _ in ways) > (1200 if scenario.name == "border" else 6000)
    assert all((one.arrives_us - one.t_us) / 1000 > far / FIBRE_KM_PER_MS for far, one in ways)


@pytest.mark.parametrize(
    ("code", "replica", "oceans", "local"),
    [("origin", False, 1, 5), ("origin", True, 1, 5), ("edge", False, 5, 1), ("edge", True, 0, 6)],
)
def test_a_page_takes_the_sum_of_its_round_trips(code, replica, oceans, local):
    took = latency_ms("page", code=code, replica=replica)
    assert took == pytest.approx(91 * oceans + 2 * local, rel=0.04)
    assert took > oceans * light_ms("washington")


@pytest.mark.parametrize(
    ("placement", "third", "round_trip_ms"),
    [
        ("5", "frankfurt", 2),
        ("3+2", "frankfurt", 2),
        ("2+2+1", "london", 13),
        ("2+1+2", "madrid", 29),
        ("1+1+1+2", "madrid", 29),
        ("2+3", "washington", 91),
    ],
)
def test_a_write_waits_for_the_third_nearest_voter(placement, third, round_trip_ms):
    took = latency_ms("voters", placement=placement)
    assert took == pytest.approx(2 + round_trip_ms, abs=2)
    assert took > light_ms(third)


@pytest.mark.parametrize("seed", range(3))
def test_voters_move_between_all_placements_and_writes_go_on(seed):
    order = ["2+3", "2+2+1", "3+2", "5", "2+2+1"]
    script = [at(1 + 5 * i, "place", **placed(name)) for i, name in enumerate(order)]
    played = play(LAB, 34 * S, [*script, at(27, "lose_region", region="frankfurt")], seed=seed)
    assert sorted(members(played.simulation)) == sorted(machines(PLACEMENTS["2+2+1"]))
    ended = [e.type for e in played.events if isinstance(e, OperationEvent) and e.type != "invoke"]
    assert set(ended[-5:]) == {"ok"}
    assert not played.violations() and not played.notes("failed")


@pytest.mark.parametrize(
    ("policy", "east", "west"), [("nearest", 800, 200), ("capacity", 600, 400)]
)
def test_the_load_after_losing_europe_is_that_of_the_lesson(policy, east, west):
    shares = sum(plan({"washington": 600, "dallas": 600}, policy).values(), ())
    assert (50 * shares.count("washington"), 50 * shares.count("dallas")) == (east, west)
