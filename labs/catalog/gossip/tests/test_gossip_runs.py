"""Whole runs: scenarios, fan-out and limits."""

from statistics import mean

import pytest

from labs.catalog.gossip import LAB, cluster
from labs.catalog.gossip.challenges import FIRST_PAUSE
from labs.catalog.gossip.config import S
from labs.catalog.gossip.document import CHANGES_MAX, WORDS_MAX
from labs.catalog.gossip.scenarios import HOME, MEMBERS
from labs.catalog.gossip.steps import script
from labs.engine.dump import dump
from labs.engine.testing import play

pytestmark = pytest.mark.quick


def scenario_run(name, seed=None, **parameters):
    one = LAB.scenario(name)
    return play(LAB, 14 * S, one.script, one.parameters | parameters, seed or one.seed)


def test_the_scenarios_show_the_numbers_that_they_name():
    assert scenario_run("news").notes("converged")[0].t_us // S == 6
    (ended,) = scenario_run("thirty").notes("rumour_ended")
    assert ended.fields == {"informed": 30, "count": 30, "messages": 270}


def test_a_larger_fan_out_needs_fewer_rounds():
    def rounds(fan_out):
        runs = (
            scenario_run("thirty", seed, fan_out=fan_out, rounds=12 // fan_out)
            for seed in (1, 2, 3)
        )
        return mean(run.notes("converged")[0].t_us // S for run in runs)

    assert 11 > rounds(1) > rounds(2) > rounds(6) >= 2


def test_a_long_pause_removes_a_living_node_although_all_rules_are_on():
    assert set(play(LAB, 40 * S, FIRST_PAUSE, MEMBERS).violations()) == {"only-stopped-removed"}


def test_a_stopped_node_takes_no_edit():
    played = play(LAB, 2 * S, [(0, "crash", {"node": "phone"}), *script((1, "sell"))], HOME)
    assert cluster.changes_made(played.simulation) == 0


def test_the_state_is_bounded_over_ten_minutes():
    deeds = script(*[(1, "type-the")] * 30, *[(2, "like-first")] * 200, (3, "stop-last"))
    played = play(LAB, 600 * S, deeds, HOME | {"probes": True, "count_once": False})
    assert cluster.changes_made(played.simulation) == CHANGES_MAX
    assert len(cluster.copies(played.simulation)["laptop"].words) == WORDS_MAX
    assert len(dump(played.run)) < 30_000


def test_anti_entropy_can_be_turned_on_and_off_during_a_run():
    missed = LAB.scenario("missed")

    def repairs(state):
        changes = [(4 * S, "set_anti_entropy", {"state": state}), (5 * S, "heal", {})]
        parameters = missed.parameters | {"anti_entropy": state == "off"}
        return play(LAB, 14 * S, [*missed.script, *changes], parameters).notes("repaired")

    assert [note.node for note in repairs("on")] == ["n4"]
    assert not repairs("off")
