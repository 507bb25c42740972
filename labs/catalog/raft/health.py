"""How well a cluster is: who leads, whom that leader reaches, and whether a majority could work
with these settings and links.
"""

from collections.abc import Sequence

from labs.catalog.raft.invariants import raft
from labs.catalog.raft.state import LEADER
from labs.engine.process import DOWN, UP, Process
from labs.engine.simulation import Simulation


def newest_leader(simulation: Simulation) -> Process | None:
    newest, term = None, -1
    for process in simulation.processes.values():
        node = process.node
        if node.kind == "server" and node.memory.role == LEADER and node.disk.current_term > term:
            newest, term = process, node.disk.current_term
    return newest


def newest_term(simulation: Simulation) -> int:
    """The highest term any server knows of, running or not."""
    return max(raft(simulation.processes[id]).disk.current_term for id in simulation.servers)


def longest_us(simulation: Simulation) -> int:
    """The longest election timeout that is drawn."""
    longest_ms: int = max(
        simulation.parameters["election_ms_min"], simulation.parameters["election_ms_max"]
    )
    return 1000 * longest_ms


def in_time(simulation: Simulation) -> bool:
    """Whether the settings leave a heartbeat time to arrive before patience ends, behind all that
    may wait for the disk.
    """
    p = simulation.parameters
    # a request is appended, and perhaps compacted away, by a sync of its own
    disk_ms = p["sync_ms"] * (4 + 2 * p["clients"])
    slow_ms = p["heartbeat_ms"] + 2 * p["latency_ms"] + 10 * p["jitter_ms"] + disk_ms
    return not p["loss_percent"] and slow_ms <= min(p["election_ms_min"], p["election_ms_max"])


def apart(simulation: Simulation) -> bool:
    """Whether random timeouts lie so far apart that a candidate is nearly always heard before the
    next one stands (dissertation §9.3).
    """
    p = simulation.parameters
    return (
        not p["randomised_timeouts"]
        or abs(p["election_ms_max"] - p["election_ms_min"]) >= 10 * p["latency_ms"]
    )


def well(simulation: Simulation, ids: tuple[str, ...]) -> list[str]:
    """Those that are up and keep time."""
    return [
        id
        for id in ids
        if simulation.processes[id].status == UP and not simulation.processes[id].drift_ppm
    ]


def configurations(simulation: Simulation) -> list[tuple[str, ...]]:
    """Every configuration by which some server might be elected. While one is on its way through
    the cluster there are two.
    """
    running = [
        (id, raft(p)) for id in simulation.servers if (p := simulation.processes[id]).status != DOWN
    ]
    return list(dict.fromkeys(node.memory.members for id, node in running if node.may_campaign(id)))


def hearing(simulation: Simulation, leader: Process) -> list[str]:
    """The members that are well and joined to the leader by links as configured, itself included;
    none where the leader is not well.
    """
    links, ids = simulation.network.links, well(simulation, raft(leader).memory.members)
    if leader.id not in ids:
        return []
    return [
        id
        for id in ids
        if id == leader.id or (links[id][leader.id].nominal and links[leader.id][id].nominal)
    ]


def is_majority(ids: Sequence[str], members: Sequence[str]) -> bool:
    return len([id for id in members if id in ids]) > len(members) // 2


def can_commit(simulation: Simulation, leader: Process) -> bool:
    """Whether a leader is joined to a majority of its members that is well."""
    return is_majority(hearing(simulation, leader), raft(leader).memory.members)


def is_answered(simulation: Simulation, leader: Process) -> bool:
    """Whether a leader runs and a majority of its members can hear it and answer, be it slowly."""
    links, members = simulation.network.links, raft(leader).memory.members
    answering = [
        id
        for id in members
        if simulation.processes[id].status == UP
        and (id == leader.id or not (links[id][leader.id].cut or links[leader.id][id].cut))
    ]
    return leader.status == UP and is_majority(answering, members)


def is_healthy(simulation: Simulation) -> bool:
    """Whether some servers are well, joined to each other by links as configured, and a majority
    whichever configuration counts. What is wrong with the others must not stop them.
    """
    known = configurations(simulation)
    ids = well(simulation, tuple(dict.fromkeys(id for members in known for id in members)))
    return bool(known) and _holds_core(simulation, ids, known)


def _holds_core(simulation: Simulation, ids: list[str], known: list[tuple[str, ...]]) -> bool:
    """A core has no two servers that are not joined: it lacks one of them or the other."""
    if not all(is_majority(ids, members) for members in known):
        return False
    links = simulation.network.links
    for id in ids:
        near = [
            other
            for other in ids
            if other == id or (links[id][other].nominal and links[other][id].nominal)
        ]
        if len(near) < len(ids):
            others = [other for other in ids if other != id]
            return _holds_core(simulation, near, known) or _holds_core(simulation, others, known)
    return True
