"""What cannot work in a design, found without running it. Each problem comes with a fix."""

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.brief import DATA, FILE, Brief
from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.design import Change, Component, Design, Wire
from labs.catalog.studio.palette import COMPUTE, PER_OPERATION
from labs.catalog.studio.placement import placements_of
from labs.catalog.studio.wiring import SINKS, Task, Wiring, accepts, cache_ttl_s, carries
from labs.engine.errors import ParameterError
from labs.studio import edits
from labs.studio.causes.consistency import add_key
from labs.studio.flaws import advice, removal
from labs.studio.locks import find_locked
from labs.studio.verdict import Problem

# need -> the type of component that meets it, and its name in a sentence
WANTED = {
    "": ("service", "a service"),
    DATA: ("database", "a database"),
    FILE: ("objects", "an object store"),
}


def problems(design: Design, brief: Brief) -> list[Problem]:
    """Those that block come first. Problems with the same fix are told once."""
    wiring = Wiring(design, brief)
    found = list(find_locked(design, brief))
    blocking = (_nobody, _unused, _too_large, _dead_ends, _split_data, _uncounted, _find_repeats)
    for rule in (*blocking, advice):
        for problem in rule(design, wiring):
            if all(problem.fix != known.fix for known in found):
                found.append(problem)
    return found


def _nobody(design: Design, wiring: Wiring) -> Iterator[Problem]:
    if all(component.part != "people" for component in design.boxes):
        x = min((component.x - edits.COLUMN for component in design.boxes), default=0)
        fix = Change(
            boxes=(edits.new_component(design, "people", wiring.brief.users[0].region, x, 0),)
        )
        yield Problem(text="Nobody sends a request.", fix_title="Add clients", fix=fix)


def _unused(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for component in design.boxes:
        if component.id in wiring.unused:
            yield removal(component, wiring.unused[component.id])
    for wire in design.wires:
        if wire.id not in wiring.unused:
            continue
        title, fix = "Remove the wire", Change(remove=(wire.id,))
        source, target = wiring.components.get(wire.source), wiring.components.get(wire.target)
        if source and target and source.role == target.role == "database":
            fewer, more = sorted((source, target), key=lambda component: component["shards"])
            if fewer["shards"] < more["shards"]:
                title = f"Give {fewer.title} {more['shards']} shards"
                fix = Change(boxes=(fewer.having(shards=more["shards"]),))
        elif source and target and _may_ask(target, source) and not _may_ask(source, target):
            title = "Turn the wire around"
            fix = Change(wires=(replace(wire, source=target.id, target=source.id),))
        yield Problem(text=wiring.unused[wire.id], wire=wire.id, fix_title=title, fix=fix)


def _may_ask(source: Component, target: Component) -> bool:
    return target.part in source.type.asks


def _too_large(design: Design, wiring: Wiring) -> Iterator[Problem]:
    try:
        configs_of(wiring)
    except ParameterError as error:
        component = max(
            design.boxes, key=lambda component: len(placements_of(component, wiring.brief))
        )
        yield removal(component, f"{error} {component.title} is the largest component.")


def _dead_ends(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for component, task in wiring.visits():
        for step in wiring.steps(component, task):
            if wiring.taken(component, step):
                continue
            if entry := _entry(design, wiring, component, step):
                yield entry
                continue
            part, wanted = WANTED.get(step.need, ("provider", f"the provider {step.need}"))
            if step.kind.needs() == (FILE,) and not step.kind.work_ms:
                part, wanted = WANTED[FILE]
            source = [one for one in _trail(wiring, component, step) if part in one.type.asks][-1]
            target = _provision(design, wiring, source, part, step)
            yield Problem(
                text=f"The request “{step.kind.name}” needs {wanted}, and no wire takes it there "
                f"from {source.title}.",
                box=source.id,
                fix_title=f"Connect it to {target.title}"
                if target.id in wiring.components
                else f"Add {wanted}",
                fix=edits.join(design, source, target),
            )


def _entry(design: Design, wiring: Wiring, component: Component, task: Task) -> Problem | None:
    """The rest of the way may be drawn already, and lack only the wire into its first component."""
    trail, asked = list(_trail(wiring, component, task)), {wire.target for wire in design.wires}
    loose = [one for one in wiring.components.values() if one.id not in asked]
    for head in sorted(loose, key=lambda one: -len(wiring.downstream(one.id))):
        downstream = wiring.downstream(head.id)
        callers = [one for one in trail if _may_ask(one, head) and one.id not in downstream]
        if callers and _is_drawn_for(wiring, head, task):
            return Problem(
                text=f"No wire leads to {head.title}, so the request “{task.kind.name}” gets no "
                f"further than {callers[-1].title}.",
                box=head.id,
                fix_title=f"Connect {callers[-1].title} to {head.title}",
                fix=edits.join(design, callers[-1], head),
            )
    return None


def _is_drawn_for(wiring: Wiring, head: Component, task: Task) -> bool:
    if head.part in (*SINKS, *COMPUTE) or not wiring.out[head.id] or not accepts(head, task):
        return False
    if head.role == "queue" and task.need in task.kind.providers:
        return True
    is_entry = head.type.group == "Edge" and not task.need
    return is_entry or wiring.serves(head, task, complete=False)


def _trail(wiring: Wiring, component: Component, task: Task) -> Iterator[Component]:
    """As far as wires lead a task that gets done nowhere."""
    yield component
    for wire in wiring.out[component.id]:
        target = wiring.components[wire.target]
        passes = target.part not in SINKS and (task.need or target.role != "queue")
        if passes and carries(wire, task) and accepts(target, task):
            yield from _trail(wiring, target, task)
            return


def _provision(
    design: Design, wiring: Wiring, source: Component, part: str, task: Task
) -> Component:
    """A component that meets the need: one that is there, or a new one."""
    parts = COMPUTE if part == "service" else (part,)
    there = [component for component in wiring.components.values() if component.part in parts]
    for component in sorted(there, key=lambda component: component.region != source.region):
        if accepts(component, task) and source.id not in wiring.downstream(component.id):
            return component
    is_placed = source.type.placed != "everywhere"
    region = source.region if is_placed else wiring.brief.users[0].region
    new = edits.beside(design, part, region, source)
    if part != "provider":
        return new
    unnamed = (component for component in there if component["provider"] == "none")
    return next(unnamed, replace(new, name=task.need.capitalize())).having(provider=task.need)


def _split_data(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """What is written to one store cannot be read from another."""
    uploads = any(kind.file and kind.writes for kind in wiring.brief.requests)
    homes: dict[tuple[str, str], Component] = {}
    for component, task in wiring.visits():
        if component.role != "database" and not (component.role == "objects" and uploads):
            continue
        other = wiring.origin(component)
        first = homes.setdefault((component.part, task.kind.table), other)
        if first.id == other.id:
            continue
        text = f"What is written to {first.title} never reaches {other.title}."
        if component.role == "objects":
            yield removal(other, text)
        else:
            title = f"Make it a replica of {first.title}"
            fix = edits.join(design, first, other)
            yield Problem(text=text, box=other.id, fix_title=title, fix=fix)


def _uncounted(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """A whole request that a cache answers never reaches the service behind it."""
    for component, task in wiring.visits():
        if task.kind.must_reach_service and not task.need and cache_ttl_s(component, task):
            yield Problem(
                text=f"The brief says that every “{task.kind.name}” request must reach a service, "
                f"but {component.title} answers some of them first. A cache behind the service "
                "is fine.",
                box=component.id,
                fix_title=f"Lead the requests past {component.title}",
                fix=edits.bypass(design, component),
            )


def _find_repeats(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """A run shows a duplicate only if a fault hits a write in flight, so a strict mark would
    otherwise depend on luck.
    """
    if not (wiring.brief.marks_strictly and wiring.brief.objectives.no_duplicates):
        return
    unkeyed = [one for one in wiring.of_type("people") if one["idempotency_key"] != PER_OPERATION]
    for component, task in wiring.visits() if unkeyed else ():
        steps = wiring.steps(component, task) if task.kind.writes else ()
        wires = [wire for step in steps for wire in wiring.taken(component, step)]
        if any(_can_repeat(component, wire) for wire in wires):
            yield Problem(
                text=f"{component.title} can send the request “{task.kind.name}” again, and the "
                f"brief forbids duplicates. {unkeyed[0].title} needs an idempotency key that stays "
                "the same in every attempt.",
                box=unkeyed[0].id,
                fix_title="Set one key for each operation",
                fix=add_key(design),
            )


def _can_repeat(source: Component, wire: Wire) -> bool:
    return bool(source.role == "queue" or wire["attempts"] > 1 or wire["hedge_ms"])
