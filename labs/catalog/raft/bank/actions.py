"""The reader's moves in the bank's figures. They do nothing in a scenario without their nodes."""

from functools import partial
from typing import Any

from labs.catalog.raft.actions import FOLLOWER
from labs.catalog.raft.bank.customers import Customer
from labs.catalog.raft.bank.servers import HoldingServer, IslandServer, RacingServer
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.state import LEADER
from labs.engine.actions import Action
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.faults import ENDS, both_ways, heal, on_link
from labs.engine.simulation import Simulation
from labs.parts.access import act, change_disk, find_nodes, get_node

CUSTOMERS = ("Ana", "Ben")
NO_ISLANDS = "Nothing done: this scenario has no islands"
NO_MESSAGE = "Nothing done: no such message is waiting"


def pay(simulation: Simulation, args: dict[str, Any]) -> str:
    name = args["customer"]
    customer = find_nodes(simulation, Customer).get(name)
    if customer is None or customer.is_waiting or not act(simulation, name, "pay"):
        return f"Nothing done: {name} cannot begin a payment now"
    return f"{name} sends a payment of {customer.memory.payments[-1].euros} euros"


def set_timeout(simulation: Simulation, args: dict[str, Any]) -> str:
    servers = find_nodes(simulation, RacingServer)
    if not servers:
        return "Nothing done: this scenario has fixed election timeouts"
    for server in servers:
        change_disk(simulation, server, timeout_us_min=args["ms"] * 1000)
    return f"Election timeouts are now {args['ms']} to {2 * args['ms']} ms"


def start_campaign(simulation: Simulation, args: dict[str, Any]) -> str:
    for server in args["node"]:
        is_leader = get_node(simulation, server, RaftNode).memory.role == LEADER
        if not is_leader and act(simulation, server, "on_election_timeout"):
            return f"The election timeout of {server} expired"
    return "Nothing done: only a running server that does not lead can start an election"


def is_held(simulation: Simulation, src: str, dst: str) -> bool:
    process = simulation.processes[dst]
    is_waiting = isinstance(process.node, HoldingServer) and src in process.node.memory.held
    return is_waiting and f"deliver {src}" not in process.timers


@on_link
def deliver_held(simulation: Simulation, src: str, dst: str, args: dict[str, Any]) -> str:
    if not (is_held(simulation, src, dst) and act(simulation, dst, "release_message", src)):
        return NO_MESSAGE
    return f"The message from {src} to {dst} was delivered"


@on_link
def drop_held(simulation: Simulation, src: str, dst: str, args: dict[str, Any]) -> str:
    if not (is_held(simulation, src, dst) and act(simulation, dst, "lose_message", src)):
        return NO_MESSAGE
    # A copy that arrived at once would look as if nothing had been dropped.
    for seq, message in list(simulation.flights.items()):
        if {message.src, message.dst} == {src, dst}:
            simulation.drop(seq, "by hand")
    for server in (src, dst):
        act(simulation, server, "postpone_heartbeat")
    return f"The message from {src} to {dst} was dropped"


def split_islands(simulation: Simulation, args: dict[str, Any]) -> str:
    servers = find_nodes(simulation, IslandServer)
    if not servers:
        return NO_ISLANDS
    west, east = (
        [customer, *(id for id, server in servers.items() if server.disk.island == customer)]
        for customer in CUSTOMERS
    )
    heal(simulation, {})
    simulation.worsen(both_ways(west, east), cut=True)
    return "No message can cross between the islands"


def move_server(simulation: Simulation, args: dict[str, Any]) -> str:
    if not args["node"] or not find_nodes(simulation, IslandServer):
        return NO_ISLANDS
    server = args["node"][0]
    change_disk(simulation, server, island=args["island"])
    if simulation.network.links["Ana"]["Ben"].cut:
        split_islands(simulation, {})
    return f"{server} is now on {args['island']}'s island"


define_action = partial(Action, fault=False)
BANK_ACTIONS = (
    define_action(
        name="pay",
        topic="islands",
        title="Pay",
        apply=pay,
        args=(choice_arg("customer", "Customer", CUSTOMERS),),
    ),
    define_action(
        name="set_timeout",
        topic="timer-race",
        title="Set the election timeout",
        apply=set_timeout,
        args=(int_arg("ms", "Shortest timeout", 300, 20, 400, "ms"),),
    ),
    define_action(
        name="campaign",
        title="Start an election",
        apply=start_campaign,
        args=(FOLLOWER,),
    ),
    define_action(
        name="deliver_held",
        topic="held-messages",
        title="Deliver a waiting message",
        apply=deliver_held,
        args=ENDS,
    ),
    define_action(
        name="drop_held",
        topic="held-messages",
        title="Drop a waiting message",
        apply=drop_held,
        args=ENDS,
    ),
    define_action(
        name="split_islands", topic="islands", title="Split the islands", apply=split_islands
    ),
    define_action(
        name="move_server",
        topic="islands",
        title="Move to an island",
        apply=move_server,
        args=(FOLLOWER, choice_arg("island", "Island of", CUSTOMERS)),
    ),
)
