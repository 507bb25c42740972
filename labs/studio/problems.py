"""What cannot work in a design, found without running it. Each problem comes with a fix."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.brief import DATA, FILE, Brief
from labs.catalog.studio.cluster import configs_of
from labs.catalog.studio.design import Box, Change, Design
from labs.catalog.studio.palette import COMPUTE, PARTS
from labs.catalog.studio.places import places_of
from labs.catalog.studio.wiring import ENDS, Task, Wiring, accepts, carries, kept_s
from labs.engine.errors import ParameterError
from labs.studio import fixes
from labs.studio.advice import advice, removal
from labs.studio.verdict import Problem

# need -> the part that meets it, and its name in a sentence
WANTED = {
    "": ("service", "a service"),
    DATA: ("database", "a database"),
    FILE: ("objects", "an object store"),
}


def problems(design: Design, brief: Brief) -> list[Problem]:
    """Those that block come first. Problems with the same fix are told once."""
    wiring = Wiring(design, brief)
    found: list[Problem] = []
    for rule in (_nobody, _unused, _too_large, _dead_ends, _split_data, _uncounted, advice):
        for problem in rule(design, wiring):
            if all(problem.fix != known.fix for known in found):
                found.append(problem)
    return found


def _nobody(design: Design, wiring: Wiring) -> Iterator[Problem]:
    if all(box.part != "people" for box in design.boxes):
        x = min((box.x - fixes.COLUMN for box in design.boxes), default=0)
        fix = Change(boxes=(fixes.new_box(design, "people", wiring.brief.users[0].region, x, 0),))
        yield Problem(text="Nobody sends a request.", fix_title="Add people", fix=fix)


def _unused(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for box in design.boxes:
        if box.id in wiring.unused:
            yield removal(box, wiring.unused[box.id])
    for wire in design.wires:
        if wire.id not in wiring.unused:
            continue
        title, fix = "Remove the wire", Change(remove=(wire.id,))
        source, target = wiring.boxes.get(wire.source), wiring.boxes.get(wire.target)
        if source and target and source.part == target.part == "database":
            fewer, more = sorted((source, target), key=lambda box: box["shards"])
            if fewer["shards"] < more["shards"]:
                title = f"Give {fewer.title} {more['shards']} shards"
                fix = Change(boxes=(fewer.having(shards=more["shards"]),))
        elif source and target and _may_ask(target, source) and not _may_ask(source, target):
            title = "Turn the wire around"
            fix = Change(wires=(replace(wire, source=target.id, target=source.id),))
        yield Problem(text=wiring.unused[wire.id], wire=wire.id, fix_title=title, fix=fix)


def _may_ask(source: Box, target: Box) -> bool:
    return target.part in PARTS[source.part].asks


def _too_large(design: Design, wiring: Wiring) -> Iterator[Problem]:
    try:
        configs_of(wiring)
    except ParameterError as error:
        box = max(design.boxes, key=lambda box: len(places_of(box, wiring.brief)))
        yield removal(box, f"{error} {box.title} is the largest box.")


def _dead_ends(design: Design, wiring: Wiring) -> Iterator[Problem]:
    for box, task in wiring.visits():
        for step in wiring.steps(box, task):
            if wiring.taken(box, step):
                continue
            if entry := _entry(design, wiring, box, step):
                yield entry
                continue
            part, wanted = WANTED.get(step.need, ("provider", f"the provider {step.need}"))
            if step.kind.needs() == (FILE,) and not step.kind.work_ms:
                part, wanted = WANTED[FILE]
            source = [one for one in _trail(wiring, box, step) if part in PARTS[one.part].asks][-1]
            target = _provision(design, wiring, source, part, step)
            yield Problem(
                text=f"The request “{step.kind.name}” needs {wanted}, and no wire takes it there "
                f"from {source.title}.",
                box=source.id,
                fix_title=f"Connect it to {target.title}"
                if target.id in wiring.boxes
                else f"Add {wanted}",
                fix=fixes.join(design, source, target),
            )


def _entry(design: Design, wiring: Wiring, box: Box, task: Task) -> Problem | None:
    """The rest of the way may be drawn already, and lack only the wire into its first box."""
    trail, asked = list(_trail(wiring, box, task)), {wire.target for wire in design.wires}
    loose = [one for one in wiring.boxes.values() if one.id not in asked]
    for head in sorted(loose, key=lambda one: -len(wiring.behind(one.id))):
        behind = wiring.behind(head.id)
        callers = [one for one in trail if _may_ask(one, head) and one.id not in behind]
        if callers and _is_drawn_for(wiring, head, task):
            return Problem(
                text=f"No wire leads to {head.title}, so the request “{task.kind.name}” gets no "
                f"further than {callers[-1].title}.",
                box=head.id,
                fix_title=f"Connect {callers[-1].title} to {head.title}",
                fix=fixes.join(design, callers[-1], head),
            )
    return None


def _is_drawn_for(wiring: Wiring, head: Box, task: Task) -> bool:
    if head.part in (*ENDS, *COMPUTE) or not wiring.out[head.id] or not accepts(head, task):
        return False
    if head.part == "queue" and task.need in task.kind.providers:
        return True
    is_door = PARTS[head.part].group == "Edge" and not task.need
    return is_door or wiring.serves(head, task, complete=False)


def _trail(wiring: Wiring, box: Box, task: Task) -> Iterator[Box]:
    """As far as wires lead a task that gets done nowhere."""
    yield box
    for wire in wiring.out[box.id]:
        target = wiring.boxes[wire.target]
        passes = target.part not in ENDS and (task.need or target.part != "queue")
        if passes and carries(wire, task) and accepts(target, task):
            yield from _trail(wiring, target, task)
            return


def _provision(design: Design, wiring: Wiring, source: Box, part: str, task: Task) -> Box:
    """A box that meets the need: one that is there, or a new one."""
    parts = COMPUTE if part == "service" else (part,)
    there = [box for box in wiring.boxes.values() if box.part in parts]
    for box in sorted(there, key=lambda box: box.region != source.region):
        if accepts(box, task) and source.id not in wiring.behind(box.id):
            return box
    is_placed = PARTS[source.part].placed != "everywhere"
    region = source.region if is_placed else wiring.brief.users[0].region
    new = fixes.beside(design, part, region, source)
    if part != "provider":
        return new
    unnamed = (box for box in there if box["provider"] == "none")
    return next(unnamed, replace(new, name=task.need.capitalize())).having(provider=task.need)


def _split_data(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """What is written to one store cannot be read from another."""
    uploads = any(kind.file and kind.writes for kind in wiring.brief.requests)
    homes: dict[tuple[str, str], Box] = {}
    for box, task in wiring.visits():
        if box.part != "database" and not (box.part == "objects" and uploads):
            continue
        other = wiring.origin(box)
        first = homes.setdefault((box.part, task.kind.table), other)
        if first.id == other.id:
            continue
        text = f"What is written to {first.title} never reaches {other.title}."
        if box.part == "objects":
            yield removal(other, text)
        else:
            title = f"Make it a replica of {first.title}"
            fix = fixes.join(design, first, other)
            yield Problem(text=text, box=other.id, fix_title=title, fix=fix)


def _uncounted(design: Design, wiring: Wiring) -> Iterator[Problem]:
    """A whole request that a cache answers never reaches the service behind it."""
    for box, task in wiring.visits():
        if task.kind.must_reach_service and not task.need and kept_s(box, task):
            yield Problem(
                text=f"The brief says that every “{task.kind.name}” request must reach a service, "
                f"but {box.title} answers some of them first. A cache behind the service is fine.",
                box=box.id,
                fix_title=f"Lead the requests past {box.title}",
                fix=fixes.bypass(design, box),
            )
