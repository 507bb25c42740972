"""What a cluster starts with, and how its policy and its workload change during a run."""

from typing import Any

from msgspec.structs import replace

from labs.catalog.replication.cluster import PLACES, any_server, servers
from labs.catalog.replication.config import (
    DESIGNS,
    NO_LEADER,
    ONE_LEADER,
    READS,
    REPLICATIONS,
    Policy,
)
from labs.catalog.replication.member import MEMBERS, WORKLOADS, Member
from labs.catalog.replication.switches import SWITCHES
from labs.engine.actions import Action
from labs.engine.settings import Change, Setting, Shared
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes

SOURCES = dict(zip(READS, ("the leader", "its local replica"), strict=True))


def configure(simulation: Simulation, policy: Policy) -> None:
    """A policy reaches all servers at once, also those that are stopped or cut off."""
    for id, node in servers(simulation).items():
        process = simulation.processes[id]
        node.disk.policy = process.synced.policy = policy
        simulation.observe(process)


def change_policy(simulation: Simulation, design: str, text: str, **values: Any) -> str:
    configure(simulation, replace(any_server(simulation).policy, **values))
    if simulation.parameters["design"] != design:
        return f"{text}, but this matters only in a run with {design}"
    return text


def set_replication(simulation: Simulation, mode: str) -> str:
    return change_policy(simulation, ONE_LEADER, f"Replication is now {mode}", replication=mode)


def set_reads(simulation: Simulation, reads: str) -> str:
    text = f"Each server now reads from {SOURCES[reads]}"
    return change_policy(simulation, ONE_LEADER, text, reads=reads)


def set_quorum(simulation: Simulation, args: dict[str, Any]) -> str:
    if not max(args["r"], args["w"]) <= args["n"] <= len(simulation.servers):
        return f"Nothing done: N is at most {len(simulation.servers)}, and R and W are at most N"
    return change_policy(simulation, NO_LEADER, "N = {n}, R = {r}, W = {w}".format(**args), **args)


def set_workload(simulation: Simulation, workload: str) -> str:
    for id, member in find_nodes(simulation, Member).items():
        process = simulation.processes[id]
        simulation.call(process, member.change_workload, workload, process.context)
    return f"The workload is now: {workload}"


REPLICATION = Setting(
    "replication",
    "Replication",
    "semi-synchronous",
    choices=REPLICATIONS,
    help="With one leader: a write waits for no follower, for one, for a majority or for all.",
    live=Change(
        "Set replication",
        set_replication,
        arg="replication",
        suggested="asynchronous",
        form={"now": "replication"},
    ),
)
READ_FROM = Setting(
    "reads",
    "Read from",
    "leader",
    choices=READS,
    help="With one leader: the leader (CP), or the local replica (AP).",
    live=Change(
        "Set reads",
        set_reads,
        arg="reads",
        suggested="leader",
        form={"now": "reads"},
        help="With one leader: a server asks the leader (CP), or reads its local replica (AP).",
    ),
)
N = Setting(
    "n",
    "Replicas (N)",
    3,
    1,
    5,
    help="With no leader: the replicas, at most one on each server.",
    live=Shared("set_quorum", "n"),
)
R = Setting(
    "r",
    "Read quorum (R)",
    2,
    1,
    5,
    help="With no leader: a read waits for this many replicas, at most N.",
    live=Shared("set_quorum", "r"),
)
W = Setting(
    "w",
    "Write quorum (W)",
    2,
    1,
    5,
    help="With no leader: a write waits for this many replicas, at most N.",
    live=Shared("set_quorum", "w"),
)
WORKLOAD = Setting(
    "workload",
    "Workload",
    next(iter(WORKLOADS)),
    choices=tuple(WORKLOADS),
    live=Change(
        "Set the workload",
        set_workload,
        arg="workload",
        suggested=next(iter(WORKLOADS)),
        help='With "by hand", the users send only the requests that you give them.',
    ),
)
SETTINGS = (
    Setting("design", "Design", ONE_LEADER, choices=DESIGNS, help="Which servers accept writes."),
    Setting("servers", "Servers", 3, 2, 5),
    Setting("places", "Placement", "one place", choices=tuple(PLACES)),
    REPLICATION,
    READ_FROM,
    N,
    R,
    W,
    Setting("members", "Users", 2, 1, len(MEMBERS)),
    WORKLOAD,
    Setting("asks", "Users ask", "nearest server", choices=("nearest server", "any server")),
    Setting("think_ms", "Think time", 1000, 200, 10_000, "ms"),
    Setting("latency_ms", "Link latency", 100, 10, 200, "ms", "Distance adds to it."),
    *SWITCHES,
)
SET_QUORUM = Action(
    name="set_quorum",
    title="Set N, R, W",
    apply=set_quorum,
    args=tuple(setting.arg(label=setting.name.upper(), now=setting.name) for setting in (N, R, W)),
    fault=False,
    help="With no leader: of N replicas, a read waits for R and a write for W.",
)
