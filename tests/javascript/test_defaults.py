"""What the form of an action offers at first makes sense: carried out as it stands, it does
something.
"""

import itertools
import json
from typing import Any

import msgspec
import pytest

from labs.catalog import find, slugs
from labs.engine.chunks import Run
from labs.engine.commands import Command, apply
from labs.engine.dump import RunDump, dump, load
from labs.engine.events import FaultEvent
from labs.engine.simulation import Simulation
from labs.engine.testing import commands_of
from tests.javascript.node import evaluate
from tests.tiers import covering

pytestmark = pytest.mark.slow

S = 1_000_000
LOOKS_UP = {"where", "predict"}  # these answer in words and change nothing
# These need an earlier move or a particular target, which their labs' own tests give them.
NEED_A_SETUP = {
    "caching": {"evict_product"},
    "raft": {"deliver_held", "drop_held"},
    "sharding": {"move_famous", "copy_famous", "drop_copy", "step_by_hand"},
    "studio": {"stall", "leader_cut", "region_cut"},
    "transactions": {"compensate", "close_order"},
}
# what the three undoing kinds of actions need: something stopped, paused, cut
TROUBLE = (("crash", {"node": -2}), ("pause", {"node": -1}), ("cut", {"a": -3, "b": -2}))

OFFERED = """async ([lab, frame]) => {
  const { argsFrom, defaultArgs, hasTarget } = await import("/static/player/widgets/actions.js");
  const { fromKeyframe } = await import("/static/player/state/reducer.js");
  const { decodeChunk } = await import("/static/player/state/events.js");
  const state = fromKeyframe(decodeChunk(frame).keyframe);
  const [message] = state.flight;
  const [id, timers] = Object.entries(state.timers ?? {}).find(([, set]) => Object.keys(set).length) ?? [];
  const chosen = {
    message: { type: "message", seq: message?.seq },
    timer: { type: "timer", id, timer: Object.keys(timers ?? {})[0] },
  };
  return lab.actions.map((action) => [
    action.name,
    !hasTarget(state, action) ? null
      : defaultArgs(state, action, chosen[action.target] ? argsFrom(action, state, chosen[action.target]) : {}),
  ]);
}"""


# where a lab has these parameters: something to add, zones that can fail, and not too much to do
MORE = {"spares": 1, "places": "three regions", "rate_per_s": 300, "servers": 3}


def started(slug: str, scenario: Any, troubled: bool) -> tuple[bytes, dict[str, Any]]:
    """A run of some seconds, and the next chunk as the browser gets it."""
    lab = find(slug)
    more = {one.name: MORE[one.name] for one in lab.parameters if one.name in MORE}
    for one in lab.parameters:
        if one.name in more and one.type == "int":
            more[one.name] = min(more[one.name], one.max)
    if troubled and any(one.name == "by_hand" for one in lab.parameters):
        more["by_hand"] = True  # only then does a session wait for its next statement
    run = Run(Simulation(lab, scenario.parameters | more, scenario.seed))
    servers = run.simulation.servers
    script = [
        (3 * S, action, {name: servers[at % len(servers)] for name, at in places.items()})
        for action, places in (TROUBLE if troubled else ())
    ]
    if troubled and run.simulation.zones and "zone_down" in {one.name for one in lab.actions}:
        script.append((3 * S, "zone_down", lab.action("zone_down").check({}, ())))
    log = commands_of(script)
    while run.frontier_us < 4 * S:
        run.next_chunk(log)
    saved = dump(run)
    return saved, json.loads(run.next_chunk(log).frame(len(log)))


def without_telling(run: Run) -> list[Any]:
    """The run's whole state but for what any command changes."""
    told = {"seq", "applied", "goals"}
    fields = [field.name for field in msgspec.structs.fields(RunDump)]
    values = msgspec.msgpack.decode(dump(run), strict=False)
    return [value for name, value in zip(fields, values, strict=True) if name not in told]


def list_field_types(slug: str) -> set[str]:
    return {arg.type for action in find(slug).actions for arg in action.args}


@pytest.mark.parametrize("slug", covering(slugs(), list_field_types))
def test_every_action_does_something_with_what_its_form_offers(slug: str) -> None:
    lab = find(slug)
    idle = {action.name for action in lab.actions} - NEED_A_SETUP.get(slug, set())
    # The later scenarios are for actions whose nodes the first does not have.
    for scenario, troubled in itertools.product(lab.scenarios, (False, True)):
        if idle <= LOOKS_UP and scenario is not lab.scenarios[0]:
            break
        saved, frame = started(slug, scenario, troubled)
        for name, args in evaluate(OFFERED, [dict(lab.info()), frame]):
            if name not in idle or args is None:
                continue
            run = load(lab, saved)
            simulation = run.simulation
            simulation.now_us = run.frontier_us
            before = without_telling(run)
            checked = lab.check_action(name, args, simulation.parameters)
            apply(simulation, Command(99, run.frontier_us, name, checked))
            if without_telling(run) != before:
                idle.discard(name)
            fault, *others = simulation.events
            assert isinstance(fault, FaultEvent)
            if lab.action(name).shows:
                assert bool(others) == (name not in idle), fault.text
    assert idle == LOOKS_UP & {action.name for action in lab.actions}
