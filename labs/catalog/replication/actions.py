"""The student's actions: write and read at a chosen server, promote one, break things."""

import dataclasses
from functools import partial
from typing import Any

from labs.catalog.replication.cluster import REGIONS, ZONES, any_server
from labs.catalog.replication.config import ONE_LEADER
from labs.catalog.replication.member import MEMBERS, member
from labs.catalog.replication.rows import KEYS
from labs.catalog.replication.settings import SET_QUORUM, configure
from labs.catalog.replication.single_leader import SingleLeader
from labs.engine import faults
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.process import UP
from labs.engine.simulation import Simulation

ORDERS_MAX = 8


def order(f: str, simulation: Simulation, args: dict[str, Any]) -> str:
    who, key = args["who"], args["key"]
    if who not in simulation.processes or not args["node"]:
        return "Nothing done: this run has no such user or server at this moment"
    node, process, server = member(simulation, who), simulation.processes[who], args["node"][0]
    if len(node.memory.orders) >= ORDERS_MAX:
        return f"Nothing done: {who} still has {ORDERS_MAX} requests to make"
    simulation.call(process, node.order, f, key, server, process.context)
    return f"{who} {f}s the {key} at {server}"


def promote(simulation: Simulation, args: dict[str, Any]) -> str:
    for id in args["node"]:
        process = simulation.processes[id]
        if isinstance(process.node, SingleLeader) and process.status == UP:
            simulation.call(process, process.node.ask_votes, process.context)
            return f"{id} asks for votes"
    return "Nothing done: this needs a running server in a run with one leader"


def wipe_data(simulation: Simulation, args: dict[str, Any]) -> str:
    """The server loses its disk, and gets the same policy as the others again."""
    policy = any_server(simulation).policy
    text = faults.disk_loss(simulation, args)
    configure(simulation, policy)
    return text


def set_clock(simulation: Simulation, args: dict[str, Any]) -> str:
    text = faults.clock_skew(simulation, args)
    if simulation.parameters["design"] == ONE_LEADER:
        return f"{text}, but one leader orders writes by its log and needs no timestamps"
    return text


ACTIONS = (
    *(
        Action(
            name=f,
            title=f.capitalize(),
            apply=partial(order, f),
            args=(faults.NODE, choice_arg("who", "User", MEMBERS), choice_arg("key", "Key", KEYS)),
            target="node",
            when=(UP,),
            fault=False,
            help=f"A user sends a {f} to this server.",
        )
        for f in ("write", "read")
    ),
    SET_QUORUM,
    Action(
        name="promote",
        title="Promote",
        apply=promote,
        args=(faults.NODE,),
        target="node",
        when=(UP,),
        fault=False,
        shows=True,
        help="With one leader: this server begins a new epoch and asks for votes now.",
    ),
    *faults.PROCESS_FAULTS,
    *(
        dataclasses.replace(fault, apply=wipe_data) if fault.name == "disk_loss" else fault
        for fault in faults.DISK_FAULTS
    ),
    # Servers do not remember answered requests, so a duplicate would write again.
    *(fault for fault in faults.LINK_FAULTS if fault.name != "duplicating_link"),
    *(dataclasses.replace(fault, apply=set_clock) for fault in faults.CLOCK_SKEW),
    *faults.zone_faults((*REGIONS, *ZONES)),
    *faults.CHAOS,
)
