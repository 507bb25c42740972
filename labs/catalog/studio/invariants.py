"""What a design promises when it acknowledges a write."""

from itertools import combinations

from labs.catalog.studio.database import Database
from labs.catalog.studio.scenarios import nodes
from labs.catalog.studio.server import StudioServer
from labs.catalog.studio.stores import PaymentProvider, Queue
from labs.engine.checkers import Invariant, Violation
from labs.engine.simulation import Simulation
from labs.parts.servers.server import LOOK_US


def lost_writes(simulation: Simulation) -> dict[str, int]:
    """By replica: the writes that it acknowledged, and that the newest leader lacks."""
    copies = {node.config.id: node for node in nodes(simulation, Database)}
    lost = {}
    for id, copy in copies.items():
        leaders = [copies[other].disk for other in copy.config.group if copies[other].leads()]
        newest = max(leaders, key=lambda disk: disk.term, default=copy.disk)
        lost[id] = max(0, copy.disk.acknowledged - newest.log.writes.get(id, 0))
    return lost


def late_jobs(simulation: Simulation) -> dict[str, int]:
    return {queue.config.id: queue.late(simulation.now_us) for queue in nodes(simulation, Queue)}


def list_shards(simulation: Simulation) -> list[list[Database]]:
    """The replicas of each shard."""
    copies = {node.config.id: node for node in nodes(simulation, Database)}
    groups = dict.fromkeys(copy.config.group for copy in copies.values())
    return [[copies[id] for id in group] for group in groups]


def list_newest_leaders(simulation: Simulation) -> list[Database]:
    """Of each shard. Only their logs survive."""
    shards = list_shards(simulation)
    return [max(shard, key=lambda one: (one.leads(), one.disk.term)) for shard in shards]


def count_stored_twice(simulation: Simulation) -> dict[str, int]:
    leaders = list_newest_leaders(simulation)
    return {one.config.id: one.disk.log.effects.duplicates for one in leaders}


def count_uncharged(simulation: Simulation) -> dict[str, int]:
    """By leader: the writes that it stores, and whose charge is neither done nor on its way."""
    leaders = list_newest_leaders(simulation)
    if not (leaders and leaders[0].config.brief.objectives.no_partial_writes):
        return {}
    jobs = (job for one in nodes(simulation, StudioServer) for job in one.memory.jobs.values())
    queued = (job for one in nodes(simulation, Queue) for job in one.disk.backlog.values())
    pending = {*simulation.operations, *(job.request.trace for job in jobs)}
    pending |= {job.request.trace for job in queued}
    pending |= {row.job.trace for one in leaders for row in one.disk.log.outbox}
    charges = [one.disk.charges for one in nodes(simulation, PaymentProvider)]
    counts = {}
    for leader in leaders:
        stored = set(leader.disk.log.effects.recent) - pending
        counts[leader.config.id] = max((one.count_missing(stored) for one in charges), default=0)
    return counts


def count_charged_twice(simulation: Simulation) -> dict[str, int]:
    providers = nodes(simulation, PaymentProvider)
    return {one.config.id: one.disk.charges.duplicates for one in providers}


def count_split_brains(simulation: Simulation) -> dict[str, int]:
    """By the first replica of each shard: how often two of them led at the same time."""
    counts = {}
    for shard in list_shards(simulation):
        reigns = sorted(reign for one in shard for reign in one.disk.reigns.values())
        counts[shard[0].config.id] = sum(a[1] > b[0] for a, b in combinations(reigns, 2))
    return counts


def _first(counts: dict[str, int], text: str) -> Violation | None:
    return next((Violation(text.format(id, n), [id], []) for id, n in counts.items() if n), None)


class NothingLost(Invariant):
    name = "nothing-lost"
    title = "No write is lost"
    failure = "An acknowledged write is lost"
    text = "the leader of a shard has every write that was acknowledged, if the brief demands it"
    watches = frozenset()
    every_us = LOOK_US

    def tick(self, simulation: Simulation) -> Violation | None:
        if not simulation.parameters["brief"]["objectives"]["no_lost_writes"]:
            return None
        return _first(lost_writes(simulation), "The new leader lacks {1} of the writes of {0}.")


class NoDuplicates(Invariant):
    name = "no-duplicates"
    title = "No write is repeated"
    failure = "A write took effect twice"
    text = "each operation is stored and charged only once, if the brief demands it"
    watches = frozenset()
    every_us = LOOK_US

    def tick(self, simulation: Simulation) -> Violation | None:
        charged = _first(count_charged_twice(simulation), "{0} charged {1} of the customers twice.")
        stored = _first(count_stored_twice(simulation), "{0} stored {1} of the writes twice.")
        return charged or stored


class OneLeader(Invariant):
    name = "one-leader"
    title = "A shard has one leader"
    failure = "Split brain"
    text = "no two replicas of a shard lead at the same time, if the brief demands it"
    watches = frozenset()
    every_us = LOOK_US

    def tick(self, simulation: Simulation) -> Violation | None:
        return _first(count_split_brains(simulation), "The shard of {0} has two leaders.")


class JobsInTime(Invariant):
    name = "jobs-in-time"
    title = "Jobs are done in time"
    failure = "A job is late"
    text = "what a queue has acknowledged is done as soon as the brief demands"
    watches = frozenset()
    every_us = LOOK_US

    def tick(self, simulation: Simulation) -> Violation | None:
        return _first(late_jobs(simulation), "The time is over for {1} of the jobs in {0}.")
