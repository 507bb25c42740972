"""The universal scalability law: the formula, its fit, and a box that follows it."""

import pytest

from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph
from labs.parts.servers.elastic import Elastic, ElasticConfig
from labs.parts.servers.scalability_law import Scaling, fit
from labs.parts.servers.service_time import FIXED
from tests.parts_lab import memory, simulate

pytestmark = pytest.mark.quick

LAW = Scaling(contention_ppm=30_000, coherence_ppm=2_000)


def served(workers, law=LAW):
    """Requests a second of a box whose workers always have something to do."""

    def box(part, config):
        settings = {name: getattr(config, name) for name in config.__struct_fields__}
        return Elastic(ElasticConfig(**settings, scaling=law))

    part = Component(
        name="service", role="service", workers=workers, service_us=20_000, shape=FIXED
    )
    users = UsersConfig(calls=(), people=60, think_us=1_000)
    arrow = Arrow(to="service", policy=Policy(timeout_us=60_000_000))
    graph = Graph(parts=(part,), people={"people": (users, arrow)})
    return memory(simulate(graph, seconds=3, box=box), "service").measured[str(workers)] / 10


def test_a_box_serves_what_the_law_says():
    """Gunther: X(n) = n X(1) / (1 + contention (n - 1) + coherence n (n - 1)), and X(1) is 50."""
    for workers in (1, 2, 8, 32):
        others = workers - 1
        expected = 50 * workers / (1 + 0.03 * others + 0.002 * workers * others)
        assert served(workers) == pytest.approx(expected, rel=0.002)


def test_with_contention_alone_it_is_amdahls_law():
    assert Scaling(contention_ppm=50_000).throughput(10**6, 1_000) == pytest.approx(
        20_000, rel=0.01
    )


def test_the_peak_is_where_one_more_worker_brings_nothing():
    peak = LAW.peak()
    assert peak == 22
    most = max(range(1, 100), key=lambda workers: LAW.throughput(workers, 10**9))
    assert abs(most - peak) <= 1
    assert Scaling(contention_ppm=30_000).peak() == 0


def test_the_fit_finds_both_costs_again():
    measured = {workers: LAW.throughput(workers, 10**6) for workers in (1, 2, 4, 8)}
    found = fit(measured)
    assert found.contention_ppm == pytest.approx(30_000, rel=0.01)
    assert found.coherence_ppm == pytest.approx(2_000, rel=0.01)


@pytest.mark.parametrize("sizes", [(1, 2), (2, 4, 8)])
def test_too_few_measurements_say_nothing(sizes):
    assert fit({workers: LAW.throughput(workers, 10**6) for workers in sizes}) is None


def test_more_than_in_proportion_is_no_negative_cost():
    assert fit({1: 100, 2: 210, 4: 430}) == Scaling()
