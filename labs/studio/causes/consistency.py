"""Causes of duplicates and split brain, and of a shard that stops because it has no majority."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.design import Change, Component, Design
from labs.catalog.studio.majority import NO_MAJORITY
from labs.catalog.studio.palette import (
    COMPUTE,
    MAJORITY,
    NONE,
    PER_OPERATION,
    PROXIES,
    ZONES,
)
from labs.catalog.studio.stores import PaymentProvider
from labs.engine import regions
from labs.engine.faults import words
from labs.studio import fixes
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect

# incident -> the field of a server's configuration by which it takes votes away
FAULT_DOMAINS = {
    "dead-region": "region",
    "cut-region": "region",
    "dead-zone": "zone",
    "cut-zone": "zone",
    "cut-leader": "id",
    "crash": "id",
}


def add_key(design: Design) -> Change:
    clients = (one for one in design.boxes if one.part == "people")
    return Change(boxes=tuple(one.having(idempotency_key=PER_OPERATION) for one in clients))


def find_duplicates(run: Evidence) -> Iterator[Suspect]:
    if not (run.harm.stored_twice or run.harm.charged_twice):
        return
    [clients] = run.wiring.of_type("people")
    stores = run.of_type("database") if run.harm.stored_twice else []
    stores += [one for one in run.of_type("provider") if _has_charged_twice(run, one)]
    repeats = words(_list_repeaters(run, stores)) or "a write arrived twice"
    key = (
        "Without an idempotency key, the repeat"
        if clients["idempotency_key"] == NONE
        else "Each attempt has a new idempotency key, so the repeat"
    )
    text = f"{repeats[0].upper()}{repeats[1:]}. {key} looked like a new write."
    yield Suspect(clients.id, text, "one idempotency key for each operation", add_key(run.design))


def _has_charged_twice(run: Evidence, provider: Component) -> bool:
    [server] = run.servers[provider.id]
    return isinstance(server, PaymentProvider) and server.disk.charges.duplicates > 0


def _list_repeaters(run: Evidence, stores: list[Component]) -> list[str]:
    """The wires and queues on the way to these stores that can send a write again."""
    ids, found = {one.id for one in stores}, []
    for wire in run.wires:
        source, _ = run.ends(wire)
        if ids.isdisjoint(run.wiring.downstream(wire.target)):
            continue
        if wire["attempts"] > 1:
            found.append(f"{run.name(wire)} retries")
        if wire["hedge_ms"]:
            found.append(f"{run.name(wire)} hedges")
        if source.part == "queue":
            found.append(f"the queue {source.title} redelivers a job that is not confirmed")
    return list(dict.fromkeys(found))


def find_split_brain(run: Evidence) -> Iterator[Suspect]:
    is_cut = any(one.what.startswith("cut-") for one in run.stats.scenario.incidents)
    has_lost = run.harm.lost and run.stats.objectives.no_lost_writes
    if not (run.harm.split_brains or (is_cut and has_lost)):
        return
    for leader in _list_leaders(run):
        if leader["failover"] != MAJORITY and len(run.servers[leader.id][0].config.group) > 1:
            text = (
                f"{leader.title} fails over after a timeout. Its leader was only cut off, so it "
                "kept leading when a replica took over, which is split brain."
            )
            yield _propose_majority(run, leader, text)


def find_lost_majority(run: Evidence) -> Iterator[Suspect]:
    for leader in _list_leaders(run):
        replicas = [run.wiring.components[id] for id in run.wiring.downstream(leader.id)]
        drops = (one.dropped for replica in replicas for one in run.diagnostics(replica))
        votes, most = _count_votes(run, leader)
        if any(NO_MAJORITY in dropped for dropped in drops) and 2 * most >= votes:
            text = (
                f"{leader.title} needs {votes // 2 + 1} of its {votes} votes, and only "
                f"{votes - most} stayed in contact. Without a majority it refused requests."
            )
            yield _propose_majority(run, leader, text)


def _list_leaders(run: Evidence) -> list[Component]:
    return list({one.id: one for one in map(run.wiring.origin, run.of_type("database"))}.values())


def _find_fault_domain(run: Evidence) -> str:
    return next((field for what, field in FAULT_DOMAINS.items() if run.happens(what)), "id")


def _count_votes(run: Evidence, leader: Component) -> tuple[int, int]:
    """Of the first shard: all its votes, and the most that the incident can take away."""
    first, field = run.servers[leader.id][0].config, _find_fault_domain(run)
    configs = (server.config for servers in run.servers.values() for server in servers)
    voters = [one for one in configs if one.id in (*first.group, *first.witnesses)]
    return len(voters), max(Counter(getattr(one, field) for one in voters).values())


def _propose_majority(run: Evidence, leader: Component, text: str) -> Suspect:
    """A majority that survives the incident: with a third vote if it needs one."""
    if not run.stats.objectives.no_split_brain:  # the board does not offer it
        return Suspect(leader.id, text)
    votes, most = _count_votes(run, leader)
    field, fixed = _find_fault_domain(run), leader.having(failover=MAJORITY)
    remedies = ["failover by majority"] if leader["failover"] != MAJORITY else []
    if 2 * most >= votes and field == "region":
        used = {run.wiring.components[id].region for id in run.wiring.downstream(leader.id)}
        if len(used) < 2:
            return Suspect(leader.id, text)
        free = (name for name in regions.NAMES if name not in used)
        third = min(free, key=lambda name: regions.one_way_us(leader.region, name))
        fixed = fixed.having(witness=third)
        remedies.append(f"a witness in {regions.PLACES[third][0]}")
    elif 2 * most >= votes:
        fixed = replace(fixed, zones=ZONES) if field == "zone" else fixed
        fixed = fixed.having(replicas=2, witness=NONE)
        remedies.append("a leader and two replicas" + " in three zones" * (field == "zone"))
    return Suspect(leader.id, text, words(remedies), Change(boxes=(fixed,)))


def find_stranded_services(run: Evidence) -> Iterator[Suspect]:
    """A machine that is cut off from the data still passes the balancer's health checks."""
    if not run.happens("cut-zone"):
        return
    for wire in run.wires:
        source, target = run.ends(wire)
        if source.part not in PROXIES or target.part not in COMPUTE or wire["attempts"] > 1:
            continue
        if len({server.config.zone for server in run.servers[target.id]}) > 1:
            text = (
                f"A machine of {target.title} could not reach the other zones, but it passed its "
                f"health checks, and {run.name(wire)} does not retry on another machine."
            )
            change, remedy = fixes.rewired(wire, attempts=4), "4 attempts on that wire"
            if run.stats.objectives.no_duplicates:
                change = replace(change, boxes=add_key(run.design).boxes)
            yield Suspect(wire.id, text, remedy, change)
