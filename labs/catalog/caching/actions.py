"""Actions besides the faults and the settings: change the workload, and drop what is cached."""

from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from labs.catalog.caching.cluster import caches, clients, configure, database, on_caches
from labs.catalog.caching.config import DATABASE
from labs.catalog.caching.node import CacheNode
from labs.catalog.caching.settings import POPULARITY
from labs.catalog.caching.switches import CACHE_RULES
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.engine.workload import Operation
from labs.parts.access import act


def fullest(simulation: Simulation) -> list[str]:
    """The running cache node with the most dirty keys; among equals, the first."""
    up = {id: node for id, node in caches(simulation) if simulation.processes[id].status == UP}
    return [max(up, key=lambda id: len(up[id].memory.dirty))] if up else []


SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {
    "database": lambda simulation: [DATABASE],
    "any-cache": lambda simulation: ["n1"],
    "dirtiest-cache": fullest,
}


# The load


def popularity(simulation: Simulation, args: dict[str, Any]) -> str:
    for client in clients(simulation):
        assert client.memory.popularity is not None
        client.memory.popularity = replace(client.memory.popularity, kind=args["kind"])
        client.memory.shift += args["shift"]
    moved = f", and its order moved on by {args['shift']} keys" if args["shift"] else ""
    return f"Popularity is now {args['kind']}{moved}"


def scan(simulation: Simulation, args: dict[str, Any]) -> str:
    act(simulation, "c1", "begin_scan", simulation.parameters["keys"], 1_000_000 // args["per_s"])
    return f"c1 reads every key once, {args['per_s']} per second"


def write(simulation: Simulation, args: dict[str, Any]) -> str:
    act(simulation, "c1", "begin", Operation("write", args["key"], None))
    return f"c1 was asked to write {args['key']}"


def slow_database(simulation: Simulation, args: dict[str, Any]) -> str:
    database(simulation).disk.slower_us = args["ms"] * 1000
    return (
        f"Every request to the database now takes {args['ms']} ms longer"
        if args["ms"]
        else "The database is as fast as it was"
    )


# The caches


def flush(simulation: Simulation, args: dict[str, Any]) -> str:
    reached = on_caches(simulation, CacheNode.empty)
    return f"{reached} cache nodes were emptied" if reached else "No cache node is running"


def invalidate(simulation: Simulation, args: dict[str, Any]) -> str:
    def handler(node: CacheNode, ctx: Context) -> None:
        node.invalidate(args["key"])
        ctx.note("invalidated", key=args["key"])

    reached = on_caches(simulation, handler)
    return f"{args['key']} was invalidated" if reached else "No cache node is running"


def set_rule(simulation: Simulation, args: dict[str, Any]) -> str:
    configure(simulation, **{args["rule"]: args["state"] == "on"})
    return f"{args['rule']} is now {args['state']}"


KEY = Arg(name="key", type="text", label="Key", default="k0")
ACTIONS = (
    Action(
        name="popularity",
        title="Change popularity",
        apply=popularity,
        fault=False,
        help="Other keys become the popular ones.",
        args=(
            POPULARITY.arg("kind", "uniform"),
            int_arg("shift", "Move on by", 0, 0, 10_000, "keys"),
        ),
    ),
    Action(
        name="scan",
        title="Scan",
        apply=scan,
        fault=False,
        key="c",
        help="Read every key once, in order, as a backup does.",
        args=(int_arg("per_s", "Keys", 500, 1, 2_000, "per second"),),
    ),
    Action(
        name="write",
        title="Write",
        apply=write,
        fault=False,
        key="w",
        help="Let the first client write a key.",
        args=(KEY,),
    ),
    Action(
        name="flush",
        title="Empty the caches",
        apply=flush,
        key="f",
        help="Removes all clean values from every cache node.",
    ),
    Action(
        name="invalidate",
        title="Invalidate",
        apply=invalidate,
        key="i",
        help="Removes one key from every cache node.",
        args=(KEY,),
    ),
    Action(
        name="slow_database",
        title="Slow the database",
        apply=slow_database,
        help="Every request to the database takes this much longer.",
        args=(int_arg("ms", "By", 50, 0, 2_000, "ms"),),
    ),
    Action(
        name="set_rule",
        title="Turn a feature on or off",
        apply=set_rule,
        fault=False,
        help="Changes one feature on all cache nodes.",
        args=(
            choice_arg("rule", "Feature", CACHE_RULES),
            choice_arg("state", "State", ("on", "off"), "off"),
        ),
    ),
)
