"""Whole runs: distance, and the loss of each box."""

import pytest

from labs.catalog.request_path import LAB
from labs.catalog.request_path.goals import single_points
from labs.catalog.request_path.site import CONTINENTS, LAYERS, REGIONS
from labs.engine.regions import one_way_us
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def test_no_page_is_faster_than_its_round_trips():
    """Without a CDN and with the lightest page there are six, each from Asia to the region."""
    played = play(LAB, 4 * S, [], {"cdn": False}, 1)
    for place in CONTINENTS:
        floor_us = 6 * 2 * one_way_us(REGIONS[place], REGIONS["na"])
        fastest_us = min(played.series(f"page_{place}_us.p50"))
        assert floor_us < fastest_us < 1.3 * floor_us + 80_000


def lost(box, regions):
    """The checkers that fire after this box is gone."""
    parameters = {"rate_per_s": 4, "regions": regions, "budget_ms": 10_000}
    return play(LAB, 16 * S, [(S, "crash", {"node": box})], parameters, 1)


@pytest.mark.parametrize("layer", LAYERS)
def test_with_one_region_every_layer_is_a_single_point_of_failure(layer):
    played = lost(f"{layer}-na", regions=1)
    assert f"{layer}-na" in single_points(played.simulation)
    assert "no-single-box" in played.violations()


@pytest.mark.slow
@pytest.mark.parametrize("layer", [*LAYERS, "cdn", "dns"])
def test_with_two_regions_no_box_is(layer):
    played = lost(f"{layer}-na", regions=2)
    assert single_points(played.simulation) == []
    assert "no-single-box" not in played.violations()


def test_one_server_stops_everything():
    played = play(LAB, 16 * S, [(S, "crash", {"node": "server-na"})], {"layers": False}, 1)
    assert "no-single-box" in played.violations()


def test_a_region_given_back_costs_nothing_more():
    give_back = [(S, "set_region", {"region": "eu", "state": "off"})]
    played = play(LAB, 3 * S, give_back, {"regions": 2}, 1)
    costs = {
        id: process.snapshot.get("cost") for id, process in played.simulation.processes.items()
    }
    assert costs["service-eu"] == 0
    assert costs["service-na"] > 0
    assert played.simulation.processes["service-eu"].snapshot["role"] == "no service"


@pytest.mark.parametrize(
    ("action", "args", "begun", "address"),
    [
        ("set_rule", {"rule": "cdn", "state": "on"}, {}, "cdn-ap"),
        ("set_rule", {"rule": "cdn", "state": "off"}, {"cdn": True}, "balancer-na"),
        ("set_regions", {"count": 3}, {}, "balancer-ap"),
        ("set_regions", {"count": 1}, {"regions": 3}, "balancer-na"),
    ],
)
def test_a_visitor_follows_the_site_in_the_middle_of_a_page(action, args, begun, address):
    parameters = LAB.scenario("one-visitor").parameters | begun
    played = play(LAB, 3 * S, [(200_000, action, args)], parameters, 1)
    memory = played.simulation.processes["people-ap"].node.memory
    assert memory.address == address
    assert memory.done == memory.arrived - len(memory.visits) > 0
