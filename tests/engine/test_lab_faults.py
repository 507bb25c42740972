"""A fault that a lab offers changes what its nodes do."""

from functools import cache
from itertools import islice, product

import pytest

from labs.catalog import find, slugs
from labs.engine import faults
from labs.engine.commands import apply
from labs.engine.events import FlowEvent, MessageEvent, NoteEvent, StateEvent
from labs.engine.simulation import Simulation
from labs.engine.testing import commands_of, play
from tests.tiers import covering_labs

pytestmark = pytest.mark.quick

S = 1_000_000
AT_US, TRIES = 200_000, 12
OF_NODES = (MessageEvent, FlowEvent, NoteEvent, StateEvent)
COMPARED = ("src", "dst", "fate", "count", "node", "name", "changed")
# the fault that must come first, with the same arguments
REPAIRS = {
    "restart": "crash",
    "restart_all": "crash",
    "resume": "pause",
    "heal": "cut",
    "mend_link": "cut",
    "zone_up": "zone_down",
}
STRONG = {"percent": 100, "per_minute": 600, "ms": 10_000}
# the general faults; each lab tests those of its own
GENERAL = {one.name for one in (*faults.FAULTS, *faults.zone_faults(("",)))} | {"slow", "fail"}
# where the first scenario cannot show it
SCENARIOS = {"tickets": "three", "balancing": "release"}
SETTINGS = {
    "caching": {"reads": "read-through"},
    "replication": {"places": "two regions"},
    "sharding": {"places": "three regions"},
}
NEEDS = {
    ("locks", "clock_skew"): {"locking": True, "monotonic": False, "work_ms": 8_000},
    ("replication", "clock_skew"): {"design": "no leader", "workload": "two writers"},
}


def scenario_of(lab):
    return lab.scenario(SCENARIOS.get(lab.slug))


def parameters_of(lab):
    """With a light load, which shows an effect as well."""
    found = lab.fill_parameters(scenario_of(lab).parameters | SETTINGS.get(lab.slug, {}))
    return found | {"rate_per_s": 200} if found.get("rate_per_s", 0) > 200 else found


def behaviour(lab, parameters, script, until_us):
    """What the nodes send and show, without the events that only announce a fault."""
    scenario = scenario_of(lab)
    simulation = Simulation(lab, parameters_of(lab) | parameters, scenario.seed)
    simulation.start()
    for command in commands_of([*scenario.script, *script]):
        if command.at_us < until_us:
            simulation.run_until(command.at_us, 1 << 30)
            simulation.now_us = command.at_us
            simulation.applied += 1
            apply(simulation, command)
    simulation.run_until(until_us, 1 << 30)
    return [told(event) for event in simulation.events if isinstance(event, OF_NODES)]


def told(event):
    """Without what holds sequence numbers, which any command shifts."""
    return type(event), event.t_us, [getattr(event, name, None) for name in COMPARED]


@cache
def talkers(slug):
    """Pairs of servers that exchange messages, then the other pairs."""
    lab = find(slug)
    played = play(lab, 2 * S, scenario_of(lab).script, parameters_of(lab))
    servers = played.simulation.servers
    used = [(one.src, one.dst) for one in played.events if isinstance(one, MessageEvent)]
    pairs = dict.fromkeys((*used, *product(servers, servers)))
    return [(a, b) for a, b in pairs if a != b and a in servers and b in servers]


def aimed(action, a, b):
    targets = {"node": b, "nodes": [b], "a": a, "b": b}
    strong = {arg.name: min(arg.max, STRONG[arg.name]) for arg in action.args if arg.name in STRONG}
    return {arg.name: (targets | strong).get(arg.name, arg.default) for arg in action.args}


def has_effect(lab, action):
    parameters = NEEDS.get((lab.slug, action.name), {})
    for until_us, (a, b) in product((S, 6 * S), islice(talkers(lab.slug), TRIES)):
        before = []
        if action.name in REPAIRS:
            before = [
                (AT_US // 2, REPAIRS[action.name], aimed(lab.action(REPAIRS[action.name]), a, b))
            ]
        fault = (until_us // 5, action.name, aimed(action, a, b))
        if behaviour(lab, parameters, before, until_us) != behaviour(
            lab, parameters, [*before, fault], until_us
        ):
            return True
    return False


@pytest.mark.slow
@pytest.mark.parametrize("slug", covering_labs(slugs()))
def test_every_fault_that_is_offered_has_an_effect(slug):
    lab = find(slug)
    offered = [action for action in lab.actions if action.name in GENERAL]
    assert offered
    idle = (AT_US, "restart_all", {})
    assert behaviour(lab, {}, [idle], S) == behaviour(lab, {}, [], S), "the comparison is too eager"
    assert [action.name for action in offered if not has_effect(lab, action)] == []


@pytest.mark.parametrize("slug", slugs())
def test_a_lab_that_samples_its_messages_does_not_offer_to_duplicate_them(slug):
    lab = find(slug)
    is_busy = any(
        lab.setup(lab.fill_parameters(one.parameters)).sample_every > 1 for one in lab.scenarios
    )
    assert not (is_busy and "duplicating_link" in {action.name for action in lab.actions})


def test_a_retired_fault_is_not_offered_but_an_old_log_still_plays():
    lab, args = find("raft"), {"node": "n1", "ms": 500}
    assert "clock_skew" not in {action["name"] for action in lab.info()["actions"]}
    assert lab.check_action("clock_skew", args, lab.check_parameters({})) == args
    assert not has_effect(lab, lab.action("clock_skew"))
