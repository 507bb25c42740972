"""Whole runs: healing, updates, and what the controller is not needed for."""

from itertools import pairwise

import pytest

from labs.catalog.autoscale import LAB
from labs.catalog.autoscale.documents import scaler, service
from labs.catalog.autoscale.service import controller
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
FEW = {"rate_per_s": 20, "work_ms": 100, "busy_percent": 0}


def running(played):
    """Place -> version, as the controller knows it."""
    places = controller(played.simulation).memory.places
    return {id: place.version for id, place in places.items() if place.runs}


def failed(played):
    memory = played.simulation.processes["people"].node.memory
    return memory.arrived - memory.done - len(memory.asked)


def test_a_stopped_replica_is_replaced_and_the_restarted_machine_stays_free():
    script = [(2 * S, "crash", {"node": "a1"}), (9 * S, "restart", {"node": "a1"})]
    played = play(LAB, 12 * S, script, FEW)
    (lost,) = played.notes("lost")
    assert lost.fields == {"place": "a1"}
    assert lost.t_us <= 3_500_000
    assert len(running(played)) == 4
    assert "a1" not in running(played)


def test_a_replica_that_fails_its_probes_is_replaced():
    script = [(2 * S, "fail", {"node": "a1", "percent": 100})]
    played = play(LAB, 9 * S, script, FEW)
    assert [note.fields["place"] for note in played.notes("unhealthy")] == ["a1"]
    assert len(running(played)) == 4
    assert not played.simulation.processes["a1"].node.disk.failing_percent


def test_while_the_controller_is_down_the_replicas_serve_and_nothing_is_replaced():
    stop = [(2 * S, "crash", {"node": "control"})]
    played = play(LAB, 8 * S, stop, FEW)
    assert failed(played) == 0
    more = [*stop, (3 * S, "crash", {"node": "a1"}), (8 * S, "restart", {"node": "control"})]
    played = play(LAB, 13 * S, more, FEW)
    (started,) = played.notes("start")
    assert started.t_us > 8 * S
    assert len(running(played)) == 4


def test_an_update_replaces_every_replica_and_no_request_fails():
    played = play(LAB, 18 * S, [(S, "apply_service", service(version=3))], FEW)
    assert list(running(played).values()) == [3] * 4
    assert failed(played) == 0


def test_a_broken_version_stops_the_update_at_the_first_replica():
    played = play(LAB, 18 * S, [(S, "apply_service", service(version=2))], FEW)
    assert sorted(running(played).values()) == [1, 1, 1, 1, 2]
    assert failed(played) == 0


def test_a_document_applied_twice_changes_nothing_the_second_time():
    script = [
        (S, "apply_service", service(replicas=5)),
        (2 * S, "apply_service", service(replicas=5)),
    ]
    played = play(LAB, 3 * S, script, FEW)
    (applied,) = played.notes("applied")
    assert applied.fields == {"changes": "replicas 4 → 5"}


@pytest.mark.parametrize(
    ("action", "document"),
    [
        ("apply_service", service(surge=0)),
        ("apply_scaler", scaler(least=9, most=3)),
    ],
)
def test_a_document_that_cannot_work_is_refused(action, document):
    played = play(LAB, 2 * S, [(S, action, document)], FEW)
    assert not played.notes("applied")


def test_requests_for_each_replica_find_a_spike_sooner_than_busy_workers():
    """The share of busy workers cannot rise above 100 %, however many requests come."""
    found = {}
    for signal in ({}, {"busy_percent": 0, "requests_per_s": 30}):
        script = [(S, "apply_scaler", scaler(**signal))]
        played = play(LAB, 9 * S, script, LAB.scenario("spike").parameters)
        found[bool(signal)] = controller(played.simulation).replicas()
    assert found == {True: 9, False: 7}  # 9 is the maximum


def test_after_a_change_the_number_of_replicas_stays_for_the_cooldown():
    def shortest_us(cooldown_s):
        restless = FEW | {"busy_percent": 20, "window_s": 0, "cooldown_s": cooldown_s}
        changes = play(LAB, 24 * S, (), restless).notes("scaled")
        return min(later.t_us - one.t_us for one, later in pairwise(changes))

    assert shortest_us(0) < 7 * S <= shortest_us(7)


def test_the_minimum_and_the_probes_change_one_field_while_the_service_runs():
    script = [(S, "set_minimum", {"least": 6}), (S, "set_probes", {"state": "off"})]
    played = play(LAB, 4 * S, script, FEW | {"busy_percent": 70})
    node = controller(played.simulation)
    assert len(running(played)) == 6
    assert (node.scaler().busy_percent, node.wanted().probes) == (70, False)
