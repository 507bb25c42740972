"""A graph becomes a cluster, or is refused in words."""

import pytest

from labs.engine.errors import ParameterError
from labs.parts.balancing.algorithms import WEIGHTED
from labs.parts.balancing.balancer import Balancer
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build
from tests.parts_lab import memory, simulate, times_us

pytestmark = pytest.mark.quick

PEOPLE = {"people": (UsersConfig(calls=(), rate_per_s=10), Arrow(to="shop"))}


def graph(**asks):
    """Boxes by name, each with those it asks; people ask the first."""
    return Graph(
        parts=tuple(
            Component(name=name, role="service", asks=tuple(Arrow(to=to) for to in of))
            for name, of in asks.items()
        ),
        people={"people": (UsersConfig(calls=()), Arrow(to=next(iter(asks))))},
    )


def test_a_graph_becomes_nodes():
    assert list(build(graph(shop=("stock",), stock=()))) == ["shop", "stock", "people"]


def shop(**settings):
    return Component(name="shop", role="service", workers=50, shape="fixed", **settings)


def test_people_in_another_region_wait_for_the_published_round_trip():
    far = Graph(parts=(shop(region="frankfurt"),), people=PEOPLE, homes={"people": "sydney"})
    assert min(times_us(simulate(far, seconds=5))) == pytest.approx(251_000, rel=0.01)


def test_servers_are_spread_over_their_zones():
    simulation = simulate(Graph(parts=(shop(servers=3, zones=("a", "b")),), people=PEOPLE), 1)
    assert simulation.zones == {"a": ("shop-1", "shop-3"), "b": ("shop-2",)}
    links = simulation.network.links["shop-1"]
    assert (links["shop-2"].latency_us, links["shop-3"].latency_us) == (1_000, 0)


def test_nobody_waits_for_a_later_call_and_it_waits_in_a_queue():
    mail = Component(name="mail", role="service", service_us=500_000, shape="fixed")
    parts = (shop(asks=(Arrow(to="mail", later=True),)), mail)
    simulation = simulate(Graph(parts=parts, people=PEOPLE), seconds=5)
    assert set(times_us(simulation)) == {1_000}
    assert memory(simulation, "mail").arrived == memory(simulation, "shop").served
    assert len(memory(simulation, "mail").station.queue) > 20


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        (graph(shop=("stock",)), "shop calls stock, and there is no such component"),
        (graph(a=("b",), b=("c",), c=("b",)), "b asks c asks b: a request would go round"),
        (Graph(parts=(Component(name="a", role="service"),), people={}), "Nobody sends"),
        (Graph(parts=(shop(region="mars"),), people=PEOPLE), "shop is in mars, and there is no"),
        (Graph(parts=(Component(name="a", role="x"),) * 2, people={}), "the same name"),
    ],
)
def test_a_graph_that_cannot_work_is_refused_with_the_place(wrong, said):
    with pytest.raises(ParameterError, match=said):
        build(wrong)


def balanced(*servers):
    arrow = Arrow(to=servers, rule=WEIGHTED, weights=(1, 3))
    front = Component(
        name="front", role="", node=Balancer, asks=(arrow,), settings={"panics": False}
    )
    return Graph(
        parts=(front, Component(name="old", role="service"), Component(name="new", role="service")),
        people={"people": (UsersConfig(), Arrow(to="front"))},
    )


def test_a_part_of_another_class_gets_its_settings_and_chooses_among_several_parts():
    front, old, new, _ = (p.node for p in simulate(balanced("old", "new"), 2).processes.values())
    assert not front.config.panics
    assert new.memory.arrived / old.memory.arrived == pytest.approx(3, abs=0.1)


@pytest.mark.parametrize(("second", "words"), [("nwe", "no such component"), ("front", "go round")])
def test_each_name_of_an_arrow_is_checked(second, words):
    with pytest.raises(ParameterError, match=words):
        build(balanced("old", second))
