"""The utilisation law, U = throughput x holding time / workers, at short and long service times."""

from statistics import fmean

import pytest

from labs.catalog import find
from labs.engine.testing import play
from labs.parts.autoscaling.replica import Replica
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph
from labs.parts.rate_limits.gateway import Gateway, Rules
from labs.parts.rate_limits.limiter import Limit
from labs.parts.servers.elastic import Elastic
from labs.parts.servers.regional import Regional
from labs.parts.servers.server import LOOK_US, Server
from labs.parts.servers.service_time import FIXED
from tests.parts_lab import memory, simulate

pytestmark = pytest.mark.quick

S, MS = 1_000_000, 1_000
PATIENT = Policy(timeout_us=600 * S)
KINDS = {
    Server: {},
    Elastic: {},
    Regional: {},
    Replica: {"version": 1},
    Gateway: {"rules": Rules(limit=Limit())},
}


def started(*parts, rate_per_s):
    people = (UsersConfig(rate_per_s=rate_per_s), Arrow(to=parts[0].name, policy=PATIENT))
    return simulate(Graph(parts=parts, people={"people": people}), 0)


def box(name, work_ms, **settings):
    return Component(name=name, role="service", service_us=work_ms * MS, shape=FIXED, **settings)


def shown(simulation, name, seconds):
    """The utilisation that the box reports at each look from now on."""
    found, from_us = [], simulation.now_us // LOOK_US * LOOK_US
    for look in range(1, seconds * S // LOOK_US + 1):
        simulation.run_until(from_us + look * LOOK_US + 1)
        found.append(simulation.processes[name].node.snapshot()["busy_percent"])
    return found


@pytest.mark.parametrize("work_ms", [50, 400, 1_000, 2_000])
@pytest.mark.parametrize("kind", KINDS)
def test_utilisation_is_throughput_times_service_time_over_workers(kind, work_ms):
    shop = box("shop", work_ms, workers=4, node=kind, settings=KINDS[kind])
    simulation, seconds = started(shop, rate_per_s=2_000 // work_ms), work_ms // 10
    mean = fmean(shown(simulation, "shop", seconds))
    by_law = 100 * memory(simulation, "shop").served / seconds * work_ms / 1_000 / 4
    assert 35 < by_law < 65
    assert mean == pytest.approx(by_law, abs=1.5)


@pytest.mark.parametrize("work_ms", [300, 1_000, 2_000, 5_000])
def test_a_saturated_server_is_fully_utilised_at_every_look(work_ms):
    simulation = started(box("shop", work_ms), rate_per_s=50)
    assert set(shown(simulation, "shop", 10)[1:]) == {100}


@pytest.mark.parametrize(("holds", "held_ms"), [(True, 100), (False, 20)])
def test_the_wait_for_another_box_counts_if_the_worker_is_held(holds, held_ms):
    shop = box("shop", 20, workers=4, holds=holds, asks=(Arrow(to="stock", policy=PATIENT),))
    simulation = started(shop, box("stock", 80, workers=50), rate_per_s=20)
    mean = fmean(shown(simulation, "shop", 10))
    by_law = 100 * memory(simulation, "shop").served / 10 * held_ms / 1_000 / 4
    assert mean == pytest.approx(by_law, abs=1.5)


def test_a_pause_does_not_inflate_the_next_look():
    simulation = started(box("shop", 60_000, workers=1_000), rate_per_s=100)
    before = shown(simulation, "shop", 2)[-1]
    simulation.enact("crash", {"node": ["people"]}, 1)
    simulation.enact("pause", {"node": ["shop"]}, 2)
    shown(simulation, "shop", 3)
    simulation.enact("resume", {"node": ["shop"]}, 3)
    after = simulation.processes["shop"].node.snapshot()["busy_percent"]
    assert after == pytest.approx(before, abs=4)


def test_slow_servers_behind_a_balancer_are_not_taken_for_idle():
    played = play(find("balancing"), 4 * S, parameters={"work_ms": 2_000})
    servers = [one for id, one in played.simulation.processes.items() if id.startswith("s")]
    assert {one.snapshot["busy_percent"] for one in servers} == {100}
    assert "no-idle" not in played.violations()


def test_the_autoscaler_sees_an_overload_of_slow_requests():
    played = play(find("autoscale"), 6 * S, (), {"work_ms": 1_000, "rate_per_s": 14}, 9001)
    assert played.notes("scaled")[-1].fields["replicas"] >= 7
