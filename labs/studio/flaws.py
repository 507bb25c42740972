"""What runs, but cannot do what it was drawn for. The judge takes such a design as it is."""

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.brief import DATA
from labs.catalog.studio.design import Change, Component, Design, Wire
from labs.catalog.studio.palette import ALL, COMPUTE, MAJORITY, NONE
from labs.catalog.studio.placement import one_way_us, placements_of
from labs.catalog.studio.prices import quote
from labs.catalog.studio.wiring import SERVICES, SINKS, Task, Wiring, accepts, cache_ttl_s, carries
from labs.studio import edits
from labs.studio.ladder import list_open
from labs.studio.verdict import Problem


def advice(design: Design, wiring: Wiring) -> Iterator[Problem]:
    rules = (_wires, _one_address, _idle, _find_cached_writes, _few_machines, _find_idle_witnesses)
    for rule in rules:
        yield from (replace(problem, blocks=False) for problem in rule(design, wiring))


def removal(component: Component, text: str) -> Problem:
    fix = Change(remove=(component.id,))
    return Problem(text=text, box=component.id, fix_title=f"Remove {component.title}", fix=fix)


def _wires(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for wire in (wire for wires in wiring.out.values() for wire in wires):
        source, target = wiring.components[wire.source], wiring.components[wire.target]
        here, there = placements_of(source, wiring.brief), placements_of(target, wiring.brief)
        trip_ms = min(one_way_us(one, there[0]) for one in here) // 500
        if not any(carries(wire, task) for task in wiring.tasks):
            text = f"This wire carries “{wire['carries']}”, and the brief has no such request."
            title, fix = "Let it carry all requests", edits.rewired(wire, carries=ALL)
        elif wire["timeout_ms"] <= trip_ms:
            text = (
                f"The timeout ends before any answer can come: the round trip takes {trip_ms} ms."
            )
            title, fix = "Wait for a second", edits.rewired(wire, timeout_ms=1000)
        elif source.type.placed == "everywhere" and there[0].zone and len(there) > 1:
            text = f"{source.title} can reach only the first machine of {target.title}."
            title = "Put a load balancer in between"
            between = edits.beside(design, "balancer", target.region, source)
            fix = edits.insert(design, between, [wire])
        else:
            continue
        yield Problem(text=text, wire=wire.id, fix_title=title, fix=fix)


def _one_address(design: Design, wiring: Wiring) -> Iterator[Problem]:
    names = next(iter(wiring.of_type("dns")), None)
    static = {one.id for one in wiring.of_type("cdn", "objects")}
    for component, task in wiring.visits():
        ways = wiring.ways(component, task) if component.part == "people" else []
        entries = [one for one in ways if one.target not in static]
        if len({entry.target for entry in entries}) < 2:
            continue
        if "dns" in list_open(wiring.brief).parts:
            between = names or edits.beside(design, "dns", component.region, component)
            others = [one for one in entries if one.target != between.id]
            title, fix = "Let DNS choose", edits.insert(design, between, others)
        else:
            title, fix = _join_entries(design, wiring, entries)
        text = "Users know one address for a request, so they use only one of these wires."
        yield Problem(text=text, wire=entries[-1].id, fix_title=title, fix=fix)


def _join_entries(design: Design, wiring: Wiring, entries: list[Wire]) -> tuple[str, Change]:
    """Without DNS, one of the addresses must lead to the others, or a new load balancer to all."""
    for entry in entries:
        behind = wiring.downstream(entry.target)[1:]
        if shortcuts := tuple(one.id for one in entries if one.target in behind):
            title = f"Remove the wire that bypasses {wiring.components[entry.target].title}"
            return title, Change(remove=shortcuts)
    users, first = (wiring.components[id] for id in (entries[0].source, entries[0].target))
    between = edits.beside(design, "balancer", first.region, users)
    return "Put a load balancer in between", edits.insert(design, between, entries)


def _idle(design: Design, wiring: Wiring) -> Iterator[Problem]:
    visits = wiring.visits()
    if not visits or not all(wiring.serves(component, task) for component, task in visits):
        return  # the way is not finished yet, which is a problem of its own
    visits += wiring.list_lookups()
    reached = {wiring.origin(component).id for component, _ in visits}
    keeping = {component.id for component, task in visits if cache_ttl_s(component, task)}
    for one in wiring.components.values():
        if one.id not in reached and _has_nothing_to_keep(wiring, one):
            text = (
                f"The brief needs every read of the data to be exact, so {one.title} cannot help."
            )
            yield removal(one, text)
        elif wiring.origin(one).id not in reached:
            if problem := _find_missing_wire(design, wiring, one):
                yield problem
                continue
            text = f"No request reaches {one.title}. {one.type.idle_hint}"
            if rent := quote(one, wiring.brief)["rent"]:
                text += f" You still pay ${rent:,} a month for it."
            yield _connection(design, wiring, one, text)
        elif one.role in ("cache", "cdn") and one.id not in keeping:
            yield removal(one, f"The brief lets {one.title} keep none of the answers that pass it.")


def _has_nothing_to_keep(wiring: Wiring, cache: Component) -> bool:
    """Whether it is a cache behind a service, and nothing that a service asks for may be stale."""
    wires = (wire for some in wiring.out.values() for wire in some if wire.target == cache.id)
    is_behind = all(wiring.components[wire.source].part in SERVICES for wire in wires)
    may_be_stale = any(task.need and task.kind.stale_s for task in wiring.tasks)
    return cache.role == "cache" and is_behind and not (may_be_stale or wiring.out[cache.id])


def _find_missing_wire(design: Design, wiring: Wiring, service: Component) -> Problem | None:
    """For a service that is called, but gets no request because it could not finish any."""
    reached = {one.id for one, task in wiring.visits() if not task.need and one.role != "compute"}
    callers = {wire.source for wire in design.wires if wire.target == service.id}
    if service.part not in COMPUTE or not callers & reached:
        return None
    steps = (step for one in wiring.tasks if not one.need for step in wiring.steps(service, one))
    for step in (one for one in steps if not wiring.ways(service, one)):
        targets = [one for one in wiring.of_type(*SINKS) if accepts(one, step)]
        if target := min(targets, key=lambda one: one.region != service.region, default=None):
            return Problem(
                text=f"{service.title} has no wire to {target.title}, which “{step.kind.name}” "
                "needs, so it is sent no requests.",
                box=service.id,
                fix_title=f"Connect {service.title} to {target.title}",
                fix=edits.join(design, service, target),
            )
    return None


def _connection(design: Design, wiring: Wiring, component: Component, text: str) -> Problem:
    """Lead a wire that goes past the component into it, or finish a way that ends at a cache or at
    workers, or let DNS or the CDN reach a standby. Otherwise remove the component.
    """
    if wire := _shortcut(design, wiring, component):
        source = wiring.components[wire.source]
        title = f"Lead the wire from {source.title} through {component.title}"
        fix = Change(wires=(replace(wire, target=component.id),))
        return Problem(text=text, box=component.id, fix_title=title, fix=fix)
    if component.role == "cache" and not wiring.out[component.id]:
        for service in wiring.of_type(*SERVICES):
            fix = edits.join(design, service, component)
            joined = Wiring(replace(design, wires=design.wires + fix.wires), wiring.brief)
            if any(cache == component for cache, _ in joined.list_lookups()):
                title = f"Connect {service.title} to {component.title}"
                return Problem(text=text, box=component.id, fix_title=title, fix=fix)
    if (edge := next(iter(wiring.of_type("dns", "cdn")), None)) and _is_standby(wiring, component):
        title = f"Connect {edge.title} to {component.title}"
        fix = edits.join(design, edge, component)
        return Problem(text=text, box=component.id, fix_title=title, fix=fix)
    last = wiring.components[wiring.downstream(component.id)[-1]]
    jobs = [one for one in wiring.tasks if one.kind.may_wait(one.need) and last.role == "workers"]
    sinks = wiring.of_type("database", "provider")
    useful = [one for one in sinks if any(accepts(one, job) for job in jobs)]
    sink = next(iter(useful or wiring.of_type("database")), None)
    if last.role not in ("cache", "workers") or wiring.out[last.id] or sink is None:
        return removal(component, text)
    title, fix = f"Connect {last.title} to {sink.title}", edits.join(design, last, sink)
    return Problem(text=text, box=component.id, fix_title=title, fix=fix)


def _is_standby(wiring: Wiring, component: Component) -> bool:
    """Whether a service could take every request, in a region where no other does."""
    regions = {one.region for one, _ in wiring.visits() if one.part in COMPUTE}
    is_elsewhere = component.part in COMPUTE and component.region not in regions
    return is_elsewhere and all(
        wiring.serves(component, one) for one in wiring.tasks if not one.need
    )


def _shortcut(design: Design, wiring: Wiring, component: Component) -> Wire | None:
    """A wire that bypasses a component which nobody calls, and which could take its tasks."""
    if component.part in SERVICES or any(wire.target == component.id for wire in design.wires):
        return None
    downstream, visits = wiring.downstream(component.id), wiring.visits()
    inbound = (w for w in design.wires if w.target in downstream and w.source not in downstream)
    for wire in inbound:
        callers = [(one, task) for one, task in visits if one.id == wire.source]
        takes = [
            component.part in caller.type.asks and wiring.serves(component, step)
            for caller, task in callers
            for step in wiring.steps(caller, task)
            if wire in wiring.taken(caller, step)
        ]
        if takes and all(takes):
            return wire
    return None


def _find_cached_writes(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """Only in a chapter, whose later scenarios take the cache's zone away."""
    for service, task in wiring.visits() if wiring.brief.chapter else ():
        if service.part not in COMPUTE or task.need or not task.kind.writes:
            continue
        write = Task(task.kind, DATA)
        targets = [wiring.components[wire.target] for wire in wiring.ways(service, write)]
        if [one.role for one in targets] != ["cache"]:
            continue
        [cache] = targets
        database = wiring.components[wiring.ways(cache, write)[0].target]
        yield Problem(
            text=f"Every “{task.kind.name}” passes through {cache.title}, which cannot help a "
            "write. When the cache is down, the writes fail too.",
            box=cache.id,
            fix_title=f"Connect {service.title} to {database.title}",
            fix=edits.join(design, service, database),
        )


def _few_machines(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for component in wiring.components.values():
        zones = len(component.zones)
        used = len({one.zone for one in placements_of(component, wiring.brief) if one.zone})
        if 0 < used < zones:
            more = {"replicas": zones - 1} if component.role == "database" else {"machines": zones}
            text = f"{component.title} has machines for only {used} of its {zones} zones."
            title = "Put a machine in each zone"
        elif component.part == "fleet" and component["most"] < component["machines"]:
            more = {"most": component["machines"]}
            text = f"The upper limit of {component.title} is below its lower limit."
            title = "Raise the upper limit"
        else:
            continue
        fix = Change(boxes=(component.having(**more),))
        yield Problem(text=text, box=component.id, fix_title=title, fix=fix)


def _find_idle_witnesses(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for database in wiring.of_type("database"):
        leader = wiring.origin(database)
        if database["witness"] != NONE and leader["failover"] != MAJORITY:
            how = leader["failover"]
            text = f"{leader.title} fails over by {how}, so nobody asks the witness for its vote."
            fix = Change(boxes=(leader.having(failover=MAJORITY),))
            yield Problem(text=text, box=leader.id, fix_title="Fail over by majority", fix=fix)
