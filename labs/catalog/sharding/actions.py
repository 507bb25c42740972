"""What a student can do to a sharded store besides the faults: change who holds what, and what is
asked for.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from labs.catalog.sharding import changes
from labs.catalog.sharding.cluster import coordinator, order, shards
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import servers, table
from labs.catalog.sharding.settings import BATCH, THROTTLE
from labs.catalog.sharding.shard import Shard
from labs.engine.arguments import int_arg
from labs.engine.definition import Action, Arg
from labs.engine.process import UP
from labs.engine.simulation import Simulation

# Which node is meant


def spare(simulation: Simulation) -> list[str]:
    taken = servers(coordinator(simulation)[1].disk.map.layout)
    return [
        process.id
        for process, _ in shards(simulation)
        if process.id not in taken and process.status == UP
    ][:1]


def busiest(simulation: Simulation) -> list[str]:
    """The shard with the most requests lately; the first one before there were any."""
    taken = members(simulation)
    return [max(taken, key=lambda pair: pair[1].memory.rate_per_s)[0]] if taken else []


def fullest(simulation: Simulation) -> list[str]:
    taken = members(simulation)
    return [max(taken, key=lambda pair: len(pair[1].disk.data))[0]] if taken else []


def members(simulation: Simulation) -> list[tuple[str, Shard]]:
    taken = servers(coordinator(simulation)[1].disk.map.layout)
    return [
        (process.id, node)
        for process, node in shards(simulation)
        if process.id in taken and process.status == UP
    ]


SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {
    "spare": spare,
    "busiest": busiest,
    "fullest": fullest,
}

# Orders to the coordinator


def shard_named(simulation: Simulation, ids: list[str]) -> str:
    """The shard an argument means; nothing for a router, the coordinator, or a selector that means
    nobody now.
    """
    return ids[0] if ids and isinstance(simulation.processes[ids[0]].node, Shard) else ""


def add_shard(simulation: Simulation, args: dict[str, Any]) -> str:
    id = shard_named(simulation, args["node"])
    if not id:
        return "No shard added: that names no shard to spare"
    return order(
        simulation, lambda layout: changes.join(layout, id), f"{id} joins", f"{id} not added"
    )


def remove_shard(simulation: Simulation, args: dict[str, Any]) -> str:
    id = shard_named(simulation, args["node"])
    if not id:
        return "No shard removed: that names none"
    return order(
        simulation,
        lambda layout: changes.leave(layout, id),
        f"{id} gives its keys away and leaves",
        f"{id} not removed",
    )


def weigh(simulation: Simulation, args: dict[str, Any]) -> str:
    id, weight = shard_named(simulation, args["node"]), args["weight"]
    if not id:
        return "No weight set: that names no shard"
    return order(
        simulation,
        lambda layout: changes.weigh(layout, id, weight),
        f"{id} weighs {weight}",
        f"{id} not weighed",
    )


def split(simulation: Simulation, args: dict[str, Any]) -> str:
    source, target, at = (
        shard_named(simulation, args["node"]),
        shard_named(simulation, args["to"]),
        args["at"].lower(),
    )
    if not source or not target:
        return "Nothing split: that names no two shards"
    return order(
        simulation,
        lambda layout: changes.split(layout, source, target, at),
        f"{source} is split with {target}",
        f"{source} not split",
    )


def spread(simulation: Simulation, args: dict[str, Any]) -> str:
    (key, exists), holders = find_key(simulation, args["key"]), args["holders"]
    if not exists:
        return f"Nothing spread: there is no key {key}"
    return order(
        simulation,
        lambda layout: changes.spread(layout, key, holders),
        f"{key} goes to {holders} shards",
        f"{key} not spread",
    )


def throttle(simulation: Simulation, args: dict[str, Any]) -> str:
    process, node = coordinator(simulation)
    if process.status != UP:
        return "Pace not changed: the coordinator is not running"
    simulation.call(
        process, lambda ctx: node.pace(args["keys_per_s"], args["batch_keys"], ctx), process.context
    )
    return (
        f"Every source sends at most {args['keys_per_s']} keys per second, {args['batch_keys']} "
        "in a batch"
    )


def find_key(simulation: Simulation, name: str) -> tuple[str, bool]:
    """Return the key that an argument means, and whether it exists."""
    keys = names(simulation.parameters["keys"])
    key = keys[0] if name.lower() == "hot" else name.lower()
    return key, key in keys


def where(simulation: Simulation, args: dict[str, Any]) -> str:
    """Look a key up, by the coordinator's map."""
    key, exists = find_key(simulation, args["key"])
    if not exists:
        return f"There is no key {key}"
    return f"{key} belongs to {', '.join(table(coordinator(simulation)[1].disk.map.layout)[key])}"


SHARD = Arg(name="node", type="node", label="Shard", default="spare")
MEMBER = Arg(name="node", type="node", label="Shard", default="busiest")
KEY = Arg(name="key", type="text", label="Key", default="hot")
shard_action = partial(Action, fault=False, shows=True, target="node", when=(UP,))
ACTIONS = (
    shard_action(
        name="add_shard",
        title="Add shard",
        apply=add_shard,
        args=(SHARD,),
        key="a",
        help="Bring a spare server in; keys move to it while traffic runs.",
    ),
    shard_action(
        name="remove_shard",
        title="Remove shard",
        apply=remove_shard,
        args=(MEMBER,),
        help="Give its keys to the others, then let it go. It must be running: there is no "
        "other replica.",
    ),
    shard_action(
        name="weigh",
        title="Weight",
        apply=weigh,
        args=(MEMBER, int_arg("weight", "Weight", 2, 1, 8)),
        help="Let a shard hold this many shares of the keys. Ring, rendezvous and geo support "
        "weights.",
    ),
    shard_action(
        name="split",
        title="Split shard",
        apply=split,
        args=(
            MEMBER,
            Arg(name="to", type="node", label="With", default="spare"),
            Arg(name="at", type="text", label="From letter", default="g", max_length=4),
        ),
        help="Give part of a shard to another: in the range scheme the keys from a letter on, "
        "else half of them.",
    ),
    Action(
        name="spread",
        title="Replicate a key",
        apply=spread,
        fault=False,
        shows=True,
        args=(KEY, int_arg("holders", "Shards", 3, 1, 12)),
        help="Keep replicas of one key, so that several shards answer reads of it. hot: the "
        "most popular one. 1: no replicas.",
    ),
    Action(
        name="throttle",
        title="Throttle",
        apply=throttle,
        fault=False,
        args=(THROTTLE.arg(default=50, label="Keys per second"), BATCH.arg()),
        help="How fast each source sends keys that move.",
    ),
    Action(
        name="where",
        title="Find a key",
        apply=where,
        fault=False,
        args=(KEY,),
        help="Say which shard holds a key.",
    ),
)
