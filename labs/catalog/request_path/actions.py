"""What a student can do besides the faults: turn rules on and off, rent regions, roll back."""

from typing import Any

import msgspec

from labs.catalog.request_path.site import (
    CONTINENTS,
    HOME,
    RULES,
    SERVER,
    SLOW_LAYERS,
    Plan,
    configure,
    plan_now,
)
from labs.catalog.request_path.visitor import Visitor
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.faults import words
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk
from labs.parts.servers import actions
from labs.parts.servers.actions import STATE

ON = "on"


def follow(simulation: Simulation, plan: Plan) -> None:
    """The site works by this plan from now on."""
    for id, process in simulation.processes.items():
        configure(id, process.node, plan)
        if process.status == UP:  # else it reads its settings when it starts
            node = process.node
            change_disk(simulation, id, node.reconnect if isinstance(node, Visitor) else None)


def set_rule(simulation: Simulation, args: dict[str, Any]) -> str:
    rule, is_on = args["rule"], args["state"] == ON
    if rule == "layers" and not is_on and SERVER not in simulation.processes:
        return "Nothing done: this run began without a server for everything"
    follow(simulation, msgspec.structs.replace(plan_now(simulation), **{rule: is_on}))
    label = next(p.label for p in simulation.lab.parameters if p.name == rule)
    return f"{label}: {args['state']}"


def set_region(simulation: Simulation, args: dict[str, Any]) -> str:
    place, plan = args["region"], plan_now(simulation)
    others = tuple(one for one in plan.regions if one != place)
    if not plan.layers:
        return "Nothing done: one server does everything"
    regions = (*others, place) if args["state"] == ON else others
    follow(simulation, msgspec.structs.replace(plan, regions=regions))
    return f"Region in {CONTINENTS[place]}: {'added' if args['state'] == ON else 'removed'}"


def roll_back(simulation: Simulation, args: dict[str, Any]) -> str:
    ids = actions.select_running_servers(simulation, args["node"])
    if not ids:
        return "Nothing done: no running component has this name"
    for id in ids:
        change_disk(simulation, id, slower_percent=100)
    return f"{words(ids)}: back to release {next(iter(SLOW_LAYERS))}"


ACTIONS = (
    Action(
        name="set_rule",
        title="Turn a feature on or off",
        apply=set_rule,
        args=(
            choice_arg("rule", "Feature", RULES, "cdn"),
            STATE,
        ),
        fault=False,
        help="Turn a part of the site on or off while it runs.",
    ),
    Action(
        name="set_region",
        title="Add or remove a region",
        apply=set_region,
        args=(
            choice_arg("region", "Region", tuple(one for one in CONTINENTS if one != HOME), "eu"),
            STATE,
        ),
        fault=False,
        help="Deploys all layers in another region, or shuts them down.",
    ),
    Action(
        name="roll_back",
        title="Roll back",
        apply=roll_back,
        args=(actions.NODE,),
        target="node",
        when=("up",),
        fault=False,
        help="Put the first release back on this component.",
    ),
    *actions.ACTIONS,
)
