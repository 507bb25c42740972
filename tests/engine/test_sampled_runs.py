"""Faults treat the hidden messages of a sampled run like any others, but record nothing of them."""

import pytest

from labs.engine.events import MessageDroppedEvent
from labs.engine.simulation import Simulation
from labs.parts import bench

pytestmark = pytest.mark.quick


def with_a_hidden_request():
    cluster = Simulation(bench.lab(), {}, 1)
    cluster.start()
    while not cluster.flights:
        cluster.run_until(cluster.event_queue[0][0] + 1)
    assert max(cluster.flights) < 0
    return cluster, cluster.processes["balancer"]


def test_a_hidden_message_is_lost_when_its_link_is_cut():
    cluster, balancer = with_a_hidden_request()
    cluster.worsen([("people", "balancer")], cut=True)
    cluster.run_until(100_000)
    assert (cluster.flights, balancer.node.memory.arrived) == ({}, 0)
    assert not any(isinstance(event, MessageDroppedEvent) for event in cluster.events)


def test_a_hidden_message_waits_for_a_paused_process():
    cluster, balancer = with_a_hidden_request()
    cluster.set_status(balancer, "paused")
    cluster.run_until(cluster.now_us + 251)
    assert balancer.node.memory.arrived == 0
    cluster.resume(balancer)
    assert balancer.node.memory.arrived == 1
