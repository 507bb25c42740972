"""What a student can do to the balancers of a graph, and to the servers behind them."""

from functools import partial
from typing import Any

import msgspec

from labs.engine.definition import Action
from labs.engine.faults import words
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, find_nodes
from labs.parts.balancing.balancer import Balancer
from labs.parts.servers.actions import NODE, STATE
from labs.parts.servers.server import Server

EJECT_FAILURES = 5
NO_SERVER = "Nothing done: this does not apply to that server"


def find_running_balancers(simulation: Simulation) -> dict[str, Balancer]:
    found = find_nodes(simulation, Balancer)
    return {id: node for id, node in found.items() if simulation.processes[id].status == UP}


def break_server(simulation: Simulation, args: dict[str, Any]) -> str:
    ids = [id for id in args["node"] if isinstance(simulation.processes[id].node, Server)]
    for id in ids:
        change_disk(simulation, id, failing_percent=100, slower_percent=4)
    return f"{words(ids)}: every request ends at once in an error" if ids else NO_SERVER


def drain(simulation: Simulation, args: dict[str, Any]) -> str:
    is_out, changed = args["state"] == "on", list[str]()
    for id, node in find_running_balancers(simulation).items():
        named = [server for server in node.calls()[0].servers if server in args["node"]]
        if own := [server for server in named if is_out != (server in node.disk.draining)]:
            change_disk(simulation, id, partial(_drain, node, own, is_out))
            changed += own
    if not changed:
        return NO_SERVER
    return f"{words(changed)}: {'draining' if is_out else 'in use again'}"


def _drain(node: Balancer, servers: list[str], is_out: bool, ctx: Context) -> None:
    others = tuple(server for server in node.disk.draining if server not in servers)
    node.disk.draining = (*others, *servers) if is_out else others
    for server in () if is_out else servers:
        node.memory.targets[0].backends[server].back_us = ctx.monotonic_us
    node.tell_emptied(ctx)


def change_policy(simulation: Simulation, **values: int) -> None:
    for id, node in find_running_balancers(simulation).items():
        now = node.calls()[0]
        policy = msgspec.structs.replace(now.policy, **values)
        change_disk(simulation, id, calls=(msgspec.structs.replace(now, policy=policy),))


def set_ejection(simulation: Simulation, args: dict[str, Any]) -> str:
    change_policy(simulation, eject_failures=EJECT_FAILURES if args["state"] == "on" else 0)
    return f"Passive health checks are {args['state']}"


DRAIN = Action(
    name="drain",
    title="Drain a server",
    apply=drain,
    args=(NODE, STATE),
    target="node",
    when=("up",),
    fault=False,
    help="The server gets no new requests and finishes those in flight. Off puts it back in "
    "rotation.",
)
BREAK_SERVER = Action(
    name="break_server",
    title="Answer with errors at once",
    apply=break_server,
    args=(NODE,),
    target="node",
    when=("up",),
    help="The process keeps running, but fails every request within a millisecond. To repair it, "
    "set its error rate to 0 % and its slowdown factor to 1.",
)
SET_EJECTION = Action(
    name="set_ejection",
    title="Turn passive health checks on or off",
    apply=set_ejection,
    args=(STATE,),
    fault=False,
)
