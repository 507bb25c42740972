"""The three failover drills, over the whole range of the figure's controls."""

from itertools import permutations, product

import pytest

from labs.catalog.failover import LAB
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000
ACTIONS = ("pull_plug", "cut_wire", "stall")
START = LAB.scenario("drills").parameters
BEST = {"threshold": 3, "fencing": True, "routing": "virtual IP"}


def run_drills(settings, actions=ACTIONS, first_s=0.5, gap_s=9):
    """Return the outage in seconds, the lost orders, and whether the stall caused a failover."""
    script = [at(first_s + i * gap_s, action) for i, action in enumerate(actions)]
    played = play(LAB, round((first_s + 3 * gap_s) * S), script, START | settings)
    nodes = {id: process.node for id, process in played.simulation.processes.items()}
    drills = {drill.fault: drill for drill in nodes["monitor"].memory.drills}
    assert all(drill.is_over and drill.ended_us for drill in drills.values())
    lost = nodes["db1"].disk.lost + nodes["db2"].disk.lost
    acknowledged = nodes["db1"].disk.acknowledged + nodes["db2"].disk.acknowledged
    assert len(lost) == acknowledged - nodes[nodes["monitor"].disk.primary].last
    return (
        round((drills["plug"].ended_us - drills["plug"].steps_us[0]) / S, 1),
        sum(order.fault == "wire" for order in lost),
        len(drills["stall"].steps_us) > 1,
    )


def test_each_drill_needs_another_control_and_only_one_setting_passes_all():
    winners = []
    for values in product(range(1, 9), (False, True), ("DNS", "virtual IP")):
        settings = dict(zip(BEST, values, strict=True))
        outage_s, lost, is_needless = run_drills(settings)
        assert (outage_s > 7) == (settings["routing"] == "DNS")
        assert (lost == 0) == settings["fencing"]
        assert is_needless == (settings["threshold"] <= 2)
        if outage_s <= 3.5 and not lost and not is_needless:
            winners.append(settings)
    assert winners == [BEST]


def test_the_results_depend_on_neither_the_order_nor_the_moment_of_the_drills():
    for i, actions in enumerate(2 * list(permutations(ACTIONS))):
        assert run_drills(BEST, actions, 0.045 * i, 4.1 + 0.04 * i) == (3.4, 0, False)


def test_a_check_that_is_under_way_does_not_shorten_the_stall():
    for first_ms in range(500, 1000, 40):
        played = play(LAB, 3 * S, [at(first_ms / 1000, "stall")], START | {"threshold": 2})
        assert played.notes("detected")


def test_fencing_costs_half_a_second():
    assert run_drills(BEST | {"fencing": False})[0] == 2.9


def test_a_drill_is_refused_until_the_previous_one_is_over():
    played = play(LAB, 3 * S, [at(1, "stall"), at(1.5, "pull_plug")], START)
    drills = played.simulation.processes["monitor"].node.memory.drills
    assert [drill.fault for drill in drills] == ["stall"]
