"""Causes of duplicates and split brain, and of a shard that stops because it has no majority."""

from collections import Counter
from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.design import Change, Component, Design, Wire
from labs.catalog.studio.majority import NO_MAJORITY
from labs.catalog.studio.palette import (
    COMPUTE,
    MAJORITY,
    NONE,
    OPERATOR,
    PER_OPERATION,
    PROXIES,
    TIMEOUT,
    ZONES,
)
from labs.catalog.studio.placement import WITNESS
from labs.catalog.studio.stores import PaymentProvider
from labs.engine import regions
from labs.engine.faults import words
from labs.studio import edits
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.outages import explain_loss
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
ATTEMPTS, ATTEMPT_MS = 4, 800  # together they outlast an election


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
        f"No idempotency key is set on {clients.title}, so the repeat"
        if clients["idempotency_key"] == NONE
        else f"The idempotency key that is set on {clients.title} is new in each attempt, so the "
        "repeat"
    )
    repeats = repeats[0].upper() + repeats[1:]
    text, symptom = (f"{repeats}. {one} looked like a new write." for one in (key, "The repeat"))
    remedy = "one idempotency key for each operation"
    yield Suspect(clients.id, text, remedy, add_key(run.design), symptom)


def find_dual_writes(run: Evidence) -> Iterator[Suspect]:
    """Without a queue, the slow provider is the better suspect."""
    queues = run.of_type("queue") if run.stats.objectives.no_partial_writes else []
    if not any(run.harm.uncharged or run.has_stopped(one) for one in queues):
        return
    for service in run.of_type(*COMPUTE):
        kinds = [task.kind for one, task in run.wiring.visits() if one == service and not task.need]
        if not kinds or any(run.wiring.list_relayed(service, kind) for kind in kinds):
            continue
        for leader in _list_leaders(run):
            text = (
                f"{service.title} writes to {leader.title} and then asks for the charge in a "
                "separate call. That is a dual write, and its second half failed."
            )
            if leader["outbox"]:
                text += " An outbox helps only with a wire to a queue."
                change = edits.join(run.design, service, queues[0])
                yield Suspect(service.id, text, f"a wire to {queues[0].title}", change)
                continue
            change = Change(boxes=(leader.having(outbox=True),))
            yield Suspect(service.id, text, "a transactional outbox", change)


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
        if source.role == "queue":
            found.append(f"a job that is not confirmed is redelivered by {source.title}")
    return list(dict.fromkeys(found))


def find_split_brain(run: Evidence) -> Iterator[Suspect]:
    is_cut = any(one.what.startswith("cut-") for one in run.stats.scenario.incidents)
    has_lost = run.harm.lost and run.stats.objectives.no_lost_writes
    if not (run.harm.split_brains or (is_cut and has_lost)):
        return
    for leader in _list_leaders(run):
        if leader["failover"] == TIMEOUT and len(run.servers[leader.id][0].config.group) > 1:
            text = (
                f"{leader.title} fails over after a timeout. Its leader was only cut off, so it "
                "kept leading when a replica took over, which is split brain."
            )
            symptom = f"Two machines of {leader.title} led at once, and both confirmed writes."
            yield from (one.seen_as(symptom) for one in _propose_majority(run, leader, text))


def find_manual_failovers(run: Evidence) -> Iterator[Suspect]:
    for leader in _list_leaders(run):
        shards = (server.config.group for server in run.servers[leader.id])
        is_waiting = any(set(one) - run.stopped for one in shards if one[0] in run.stopped)
        if leader["failover"] == OPERATOR and is_waiting:
            text = (
                f"The leader of {leader.title} stopped, and its followers waited for an operator, "
                "who needs minutes."
            )
            yield from _propose_majority(run, leader, text)


def find_lost_majority(run: Evidence) -> Iterator[Suspect]:
    for leader in _list_leaders(run):
        replicas = [run.wiring.components[id] for id in run.wiring.downstream(leader.id)]
        drops = (one.dropped for replica in replicas for one in run.diagnostics(replica))
        votes, most = _count_votes(run, leader)
        has_refused = any(NO_MAJORITY in dropped for dropped in drops)
        has_stopped = any(one.config.id in run.stopped for one in run.servers[leader.id])
        has_stopped &= leader["failover"] == MAJORITY and not run.happens("dead-region")
        if (has_refused or has_stopped) and 2 * most >= votes:
            text = (
                f"{leader.title} needs {votes // 2 + 1} of its {votes} votes, and only "
                f"{votes - most} stayed in contact. Without a majority it could not serve requests."
            )
            yield from _propose_majority(run, leader, text + _explain_zones(run, leader))


def find_unreachable_leaders(run: Evidence) -> Iterator[Suspect]:
    """A replica that is a component of its own can take over, but only a wire leads there."""
    if not (run.stats.objectives.no_split_brain and run.wiring.leaders):
        return
    for wire in run.wires:
        service, database = run.ends(wire)
        if service.part not in COMPUTE or database.role != "database" or run.is_lost(service):
            continue
        replicas = {one.config.id for one in run.servers[database.id] if one.config.role != WITNESS}
        is_alone = len(replicas) == database["shards"] and database == run.wiring.origin(database)
        if not (replicas <= run.stopped or (run.happens("cut-leader") and is_alone)):
            continue
        called = {one.target for one in run.wiring.out[service.id]}
        for id in run.wiring.downstream(run.wiring.origin(database).id):
            other = run.wiring.components[id]
            if id not in called and not run.is_lost(other):
                text = f"{other.title} could take over, but {service.title} has no wire to it."
                change = edits.join(run.design, service, other)
                symptom = f"{other.title} could take over, but {service.title} never called it."
                yield Suspect(service.id, text, f"a wire to {other.title}", change, symptom)


def find_lone_leaders(run: Evidence) -> Iterator[Suspect]:
    """One more replica would survive this incident, but would get two leaders in a partition."""
    if run.stats.objectives.no_split_brain and not run.happens("dead-region"):
        for leader in filter(run.is_lost, _list_leaders(run)):
            text = explain_loss(run, leader, "replica") + _explain_zones(run, leader)
            yield from _propose_majority(run, leader, text)


def _explain_zones(run: Evidence, leader: Component) -> str:
    used = {run.wiring.components[id].region for id in run.wiring.downstream(leader.id)}
    is_surprising = run.happens("dead-zone") and len(used) > 1
    return " This scenario takes the same zone from every region." * is_surprising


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


def _propose_majority(run: Evidence, leader: Component, text: str) -> Iterator[Suspect]:
    """A majority that survives the incident: with a third vote if it needs one."""
    if not run.stats.objectives.no_split_brain:  # the board does not offer it
        return
    votes, most = _count_votes(run, leader)
    field, fixed = _find_fault_domain(run), leader.having(failover=MAJORITY)
    remedies = ["failover by majority"] if leader["failover"] != MAJORITY else []
    if 2 * most >= votes and field == "region":
        used = {run.wiring.components[id].region for id in run.wiring.downstream(leader.id)}
        if len(used) < 2:
            return
        free = (name for name in regions.NAMES if name not in used)
        third = min(free, key=lambda name: regions.one_way_us(leader.region, name))
        fixed = fixed.having(witness=third)
        remedies.append(f"a witness in {regions.PLACES[third][0]}")
        elsewhere = len(run.servers[leader.id][0].config.group) - 1 - leader["replicas"]
        if leader["replicas"] >= elsewhere:  # its own region would still hold half of the votes
            fixed = fixed.having(replicas=elsewhere - 1)
    elif 2 * most >= votes and field == "zone" and (moved := _move_replica(run, leader)):
        remedy = f"{moved.title} in zone {moved.zones[0]}"
        yield Suspect(leader.id, text, remedy, Change(boxes=(fixed, moved)))
        return
    elif 2 * most >= votes:
        fixed = replace(fixed, zones=ZONES) if field == "zone" else fixed
        fixed = fixed.having(replicas=2, witness=NONE)
        remedies.append("a leader and two followers" + " in three zones" * (field == "zone"))
    if remedies:
        yield Suspect(leader.id, text, words(remedies), Change(boxes=(fixed,)))


def _move_replica(run: Evidence, leader: Component) -> Component | None:
    """A lone replica in a zone that its lone leader does not use. The witness takes the third."""
    others = [run.wiring.components[id] for id in run.wiring.downstream(leader.id)[1:]]
    if len(others) != 1 or others[0]["replicas"] or leader["replicas"] or leader["witness"] == NONE:
        return None
    return replace(others[0], zones=(next(one for one in ZONES if one != leader.zones[0]),))


def find_missing_retries(run: Evidence) -> Iterator[Suspect]:
    """Only a retry hides an election, or a machine that is cut off but passes its health checks.
    The balancer is the best layer for it, because it can choose another machine.
    """
    services = run.of_type(*COMPUTE)
    zones = {server.config.zone for one in services for server in run.servers[one.id]}
    if run.happens("cut-zone") and len(zones) > 1:
        trouble = "A machine could not reach the other zones, although it passed its health checks"
    elif any(reason.startswith(NO_MAJORITY) for reason in run.stats.reasons):
        trouble = "The database refused requests while it elected a new leader"
    else:
        return
    balanced = [wire for wire in run.wires if _joins(run, wire, PROXIES, COMPUTE)]
    direct = [wire for wire in run.wires if _joins(run, wire, COMPUTE, ("database",))]
    for wire in balanced or direct:
        attempts, timeout_ms = wire["attempts"], min(wire["timeout_ms"], ATTEMPT_MS)
        if (attempts, timeout_ms) == (ATTEMPTS, wire["timeout_ms"]):
            continue
        has = f"{attempts} attempts of {wire['timeout_ms']:,} ms" if attempts > 1 else "no retries"
        change = edits.rewired(wire, attempts=ATTEMPTS, timeout_ms=timeout_ms)
        remedy = f"{ATTEMPTS} attempts of {timeout_ms:,} ms on that wire"
        text = f"{trouble}, and {run.name(wire)} has {has}."
        yield Suspect(wire.id, text, remedy, change, symptom=f"{trouble}.")


def _joins(run: Evidence, wire: Wire, sources: tuple[str, ...], targets: tuple[str, ...]) -> bool:
    source, target = run.ends(wire)
    return source.part in sources and target.part in targets
