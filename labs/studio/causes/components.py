"""Remedies that add the component which is made for the trouble, in place of a larger machine."""

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.design import Change, Component, Design, Wire
from labs.catalog.studio.palette import MACHINES
from labs.studio import edits
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect

GROWTH = 5  # a new fleet may have so many times the machines of the service that it replaces


def with_cdn(run: Evidence, culprit: str, text: str) -> Iterator[Suspect]:
    """Nothing if the design has a CDN. Behind DNS, it takes over the wires to the regions."""
    if run.of_type("cdn"):
        return
    for source in (run.of_type("dns") or run.of_type("people"))[:1]:
        cdn = edits.beside(run.design, "cdn", source.region, source)
        stale_s = (kind.stale_s for kind in run.wiring.brief.requests if kind.public)
        cdn = cdn.having(ttl_s=max([cdn["ttl_s"], *stale_s]))
        change = edits.insert(run.design, cdn, run.wiring.out[source.id])
        yield Suspect(culprit, text, "a CDN", change)


def with_queue(run: Evidence, service: Component, text: str, slow: Wire | None = None) -> Suspect:
    """Workers do the jobs of the service, and take over its calls on the `slow` wire."""
    queue = edits.beside(run.design, "queue", service.region, service)
    workers = edits.beside(run.design, "workers", service.region, queue)
    ids = edits.free_ids(run.design, "wire")
    wires = [
        Wire(id=next(ids), source=service.id, target=queue.id),
        Wire(id=next(ids), source=queue.id, target=workers.id),
    ]
    if slow:
        name = run.ends(slow)[1]["provider"]
        kinds = [kind for kind in run.wiring.brief.requests if name in kind.providers]
        id = slow.id if all(kind.may_wait(name) for kind in kinds) else next(ids)
        wires.append(Wire(id=id, source=workers.id, target=slow.target))
    change = Change(boxes=(queue, workers), wires=tuple(wires))
    return Suspect(slow.id if slow else service.id, text, "a queue with workers", change)


def as_fleet(run: Evidence, service: Component, text: str) -> Suspect:
    machines = service["machines"]
    fleet = replace(service, part="fleet").having(
        machines=machines, most=min(GROWTH * max(2, machines), MACHINES.max or 0)
    )
    return complete(run, Suspect(service.id, text, "an autoscaled fleet", Change(boxes=(fleet,))))


def complete(run: Evidence, suspect: Suspect) -> Suspect:
    """Adds what more machines need: a load balancer, or as many shards in each replica."""
    design, change = run.design, suspect.change
    for box in suspect.change.boxes:
        if box.role == "database":
            leader = run.wiring.origin(box).id
            others = (run.wiring.components[id] for id in run.wiring.downstream(leader))
            resharded = [
                one.having(shards=box["shards"])
                for one in others
                if one.id != box.id and one["shards"] != box["shards"]
            ]
            change = replace(change, boxes=(*change.boxes, *resharded))
        elif box.part == "fleet" or (box.part == "service" and box["machines"] > 1):
            direct = [one for one in run.wires if one.target == box.id]
            for wire in [one for one in direct if run.ends(one)[0].type.placed == "everywhere"][:1]:
                change = _add_balancer(design, change, run.ends(wire)[0], box, wire)
    return replace(suspect, change=change)


def _add_balancer(
    design: Design, change: Change, source: Component, target: Component, wire: Wire
) -> Change:
    balancer = edits.beside(design, "balancer", target.region, source)
    between = edits.insert(design, balancer, [wire])
    return Change(boxes=(*change.boxes, *between.boxes), wires=(*change.wires, *between.wires))
