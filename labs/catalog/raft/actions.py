"""What a student can do to a Raft cluster besides the faults: write, read, change the membership,
hand over.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from labs.catalog.raft.client import RaftClient
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.state import LEADER
from labs.catalog.raft.switches import RULES
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action, Arg
from labs.engine.faults import NODE
from labs.engine.node import Context
from labs.engine.process import PAUSED, UP
from labs.engine.simulation import Simulation
from labs.engine.workload import Operation
from labs.parts.access import find_nodes, get_node


def leader(simulation: Simulation) -> list[str]:
    """Of the servers that lead, the one of the newest term: an older one only believes it does."""
    leading = [
        (process.node.disk.current_term, id)
        for id, process in simulation.processes.items()
        if isinstance(process.node, RaftNode)
        and process.status == UP
        and process.node.memory.role == LEADER
    ]
    return [max(leading)[1]] if leading else []


def followers(simulation: Simulation) -> list[str]:
    """The members that are up and do not lead."""
    leading = leader(simulation)
    members = members_of(simulation)
    return [id for id in members if simulation.processes[id].status == UP and id not in leading]


def members_of(simulation: Simulation) -> tuple[str, ...]:
    """The configuration as the leader has it; without one, the first."""
    node = get_node(simulation, (leader(simulation) or simulation.servers)[0], RaftNode)
    return node.memory.members or node.config.servers


def spares(simulation: Simulation) -> list[str]:
    """Servers that run but are in no configuration."""
    members = members_of(simulation)
    return [id for id in simulation.servers if id not in members][:1]


def choose_minority(simulation: Simulation) -> list[str]:
    """The largest minority that consists of the leader, if any, and its neighbours in the ring."""
    members = sorted(members_of(simulation))
    first = next((members.index(id) for id in leader(simulation) if id in members), 0)
    return (members[first:] + members[:first])[: max(1, (len(members) - 1) // 2)]


SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {
    "leader": leader,
    "any-follower": lambda simulation: followers(simulation)[:1],
    "two-followers": lambda simulation: followers(simulation)[:2],
    "minority": choose_minority,
    "spare": spares,
    "paused": lambda simulation: [
        id for id in simulation.servers if simulation.processes[id].status == PAUSED
    ],
}


def ask_client(simulation: Simulation, operation: Operation) -> str:
    """Give the operation to the first running client, and return its id."""
    for id, client in find_nodes(simulation, RaftClient).items():
        if simulation.processes[id].status == UP:
            client.enqueue(operation, simulation.processes[id].context)
            return id
    return ""


def write(simulation: Simulation, args: dict[str, Any]) -> str:
    key, value = args["key"], args["value"]
    client = ask_client(simulation, Operation("write", key, value))
    return (
        f"{client} was asked to write {key}={value}"
        if client
        else "Nothing written: this cluster has no client"
    )


def read(simulation: Simulation, args: dict[str, Any]) -> str:
    client = ask_client(simulation, Operation("read", args["key"], None))
    return (
        f"{client} was asked to read {args['key']}"
        if client
        else "Nothing read: this cluster has no client"
    )


def order_leader(
    method: str, done: str, not_done: str, no_server: str
) -> Callable[[Simulation, dict[str, Any]], str]:
    """Return an action's function that gives the leader an order about the server `{id}`, as an
    operator would from a console on that machine. Its `method` returns why it refuses.
    """

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        if not args["node"]:
            return no_server
        id, leading, refusal = args["node"][0], leader(simulation), ""
        if not leading:
            return f"{not_done.format(id=id)}: no server leads at this moment"
        process = simulation.processes[leading[0]]

        def handler(ctx: Context) -> None:
            nonlocal refusal
            refusal = getattr(process.node, method)(id, ctx)

        simulation.call(process, handler, process.context)
        if refusal:
            return f"{not_done.format(id=id)} by {process.id}: {refusal}"
        return f"{process.id} {done.format(id=id)}"

    return apply


def set_extension(simulation: Simulation, args: dict[str, Any]) -> str:
    """Only the extensions that safety does not depend on can change while the cluster runs."""
    for id in simulation.servers:
        process = simulation.processes[id]
        for disk in (process.node.disk, process.synced):
            setattr(disk, args["extension"], args["state"] == "on")
    return f"{RULES[args['extension']].label} is now {args['state']}"


EXTENSIONS = tuple(name for name, rule in RULES.items() if rule.live)
FOLLOWER = replace(NODE, default="any-follower")
SPARE = replace(NODE, default="spare")
KEY = Arg(name="key", type="text", label="Key", default="x")
ACTIONS = (
    Action(
        name="write",
        title="Write",
        apply=write,
        fault=False,
        key="w",
        help="Let the first client write a value.",
        args=(KEY, Arg(name="value", type="text", label="Value", default="42")),
    ),
    Action(
        name="read",
        title="Read",
        apply=read,
        fault=False,
        help="Let the first client read a value.",
        args=(KEY,),
    ),
    Action(
        name="transfer",
        title="Make leader",
        apply=order_leader(
            "transfer_leadership",
            "hands over to {id}",
            "Nothing handed over",
            "Nothing handed over: that names no server at this moment",
        ),
        fault=False,
        shows=True,
        args=(FOLLOWER,),
        target="node",
        when=(UP,),
        key="l",
        help="The leader brings this server up to date and transfers leadership to it.",
    ),
    Action(
        name="add_server",
        title="Add to cluster",
        apply=order_leader(
            "add_server",
            "brings in {id}, which catches up first",
            "{id} not added",
            "No server added: there is none to spare",
        ),
        fault=False,
        shows=True,
        args=(SPARE,),
        target="node",
        when=(UP,),
        help="Bring a spare server in. It catches up first, and then it counts as a member.",
    ),
    Action(
        name="remove_server",
        title="Remove from cluster",
        apply=order_leader(
            "remove_server",
            "takes {id} out",
            "{id} not removed",
            "No server removed: that names none at this moment",
        ),
        fault=False,
        shows=True,
        args=(FOLLOWER,),
        target="node",
        help="Take a server out of the configuration; it no longer counts.",
    ),
    Action(
        name="set_extension",
        title="Set pre-vote or check quorum",
        apply=set_extension,
        fault=False,
        args=(
            choice_arg("extension", "Extension", EXTENSIONS),
            choice_arg("state", "State", ("on", "off"), "off"),
        ),
        help="All servers store the setting on disk, so a wiped server returns to the run's "
        "set-up.",
    ),
)
