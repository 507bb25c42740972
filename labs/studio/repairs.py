"""Turns the remedies of a failed run into designs that the student could draw, and into words."""

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Change, Component, Design, Wire, changed
from labs.catalog.studio.palette import WIRE
from labs.catalog.studio.wiring import Wiring
from labs.engine.definition import Parameter
from labs.engine.errors import ParameterError
from labs.engine.faults import words
from labs.engine.regions import PLACES
from labs.studio import edits
from labs.studio.causes import Suspect
from labs.studio.causes.calls import list_callers
from labs.studio.causes.consistency import add_key
from labs.studio.locks import find_locked
from labs.studio.problems import problems
from labs.studio.scenario_run import ScenarioRun


class Repair(NamedTuple):
    suspect: Suspect
    design: Design


def list_repairs(design: Design, brief: Brief, missed: ScenarioRun) -> Iterator[Repair]:
    """The likeliest first. Each is a different design that can work and uses only what is open."""
    seen: list[list[str]] = [[]]
    for suspect in missed.suspects:
        try:
            repaired = changed(design, suspect.change)
        except ParameterError:  # it has too many components or wires
            continue
        may_repeat = _list_new_retries(design, repaired) or _adds_queue(design, repaired)
        if brief.objectives.no_duplicates and may_repeat:
            repaired = changed(repaired, add_key(repaired))
        # A closed setting goes back to its default, and a closed part stays, so that it blocks.
        for locked in list(find_locked(repaired, brief)):
            repaired = repaired if locked.fix.remove else changed(repaired, locked.fix)
        repaired = _retry_in_one_layer(design, repaired, brief)
        steps = describe_changes(design, repaired)
        if steps not in seen and not any(problem.blocks for problem in problems(repaired, brief)):
            seen.append(steps)
            yield Repair(suspect, repaired)


def _list_new_retries(before: Design, design: Design) -> list[Wire]:
    attempts = {wire.id: wire["attempts"] for wire in before.wires}
    return [wire for wire in design.wires if wire["attempts"] > attempts.get(wire.id, 1)]


def _adds_queue(before: Design, design: Design) -> bool:
    ids = {one.id for one in before.boxes}
    return any(one.role == "queue" and one.id not in ids for one in design.boxes)


def _retry_in_one_layer(before: Design, design: Design, brief: Brief) -> Design:
    """Attempts multiply along a path, so a wire that gets more takes them from the others."""
    wiring, retrying = Wiring(design, brief), [one for one in design.wires if one["attempts"] > 1]
    for wire in _list_new_retries(before, design):
        for other in retrying:
            if other in list_callers(wiring, wire) or wire in list_callers(wiring, other):
                design = changed(design, edits.rewired(other, attempts=1))
    return design


def describe_changes(before: Design, after: Design) -> list[str]:
    """What to do on the board, in sentences that use its labels."""
    kept = {box.id for box in after.boxes}
    removed = [box for box in before.boxes if box.id not in kept]
    if removed:
        rest = changed(before, Change(remove=tuple(box.id for box in removed)))
        return [*(f"Remove {box.title}." for box in removed), *describe_changes(rest, after)]
    old, new = ({_identify(wire): wire for wire in one.wires} for one in (before, after))
    gone = [wire for key, wire in old.items() if key not in new]
    added = [wire for key, wire in new.items() if key not in old]
    boxes = {one.id: one for one in before.boxes}
    titles = {one.id: one.title for one in after.boxes}
    steps = []
    for box in after.boxes:
        place = ""
        if box.id not in boxes and (detour := _find_detour(box, gone, added)):
            place = f" between {titles[detour.source]} and {titles[detour.target]}"
            gone.remove(detour)
            added = [wire for wire in added if box.id not in (wire.source, wire.target)]
        steps.append(_describe_component(boxes.get(box.id), box, place))
    added.sort(key=lambda wire: list(titles).index(wire.source))
    steps += [f"Connect {titles[wire.source]} to {titles[wire.target]}." for wire in added]
    steps += [f"Remove the wire from {titles[w.source]} to {titles[w.target]}." for w in gone]
    for key, wire in new.items():
        if values := _describe_settings(old.get(key, replace(wire, settings={})), wire, WIRE):
            source, target = titles[wire.source], titles[wire.target]
            steps.append(f"On the wire from {source} to {target}, set {words(values)}.")
    return [step for step in steps if step]


def _find_detour(new: Component, gone: list[Wire], added: list[Wire]) -> Wire | None:
    """The wire into which a new component was put, if it has no other wires."""
    own = {(wire.source, wire.target) for wire in added if new.id in (wire.source, wire.target)}
    return next((one for one in gone if own == {(one.source, new.id), (new.id, one.target)}), None)


def _identify(wire: Wire) -> tuple[str, str, str]:
    return wire.source, wire.target, wire["carries"]


def _describe_component(old: Component | None, new: Component, place: str) -> str:
    if old is None:
        action, old = f"Add “{new.type.title}”", Component(id=new.id, part=new.part)
        if new.type.placed != "everywhere" and new.region != old.region:
            action += f" in {PLACES[new.region][0]}"
        action += place + f" as {new.title}" * (new.title != new.type.title)
    elif old.part != new.part:
        known = {setting.name for setting in new.type.settings}
        action = f"Change the type of {old.title} to “{new.type.title}”"
        shared = {name: value for name, value in old.settings.items() if name in known}
        old = replace(old, part=new.part, settings=shared)
    else:
        action = ""
    values = _describe_settings(old, new, new.type.settings)
    if new.zones != old.zones:
        values.append(f"“Zones” to {', '.join(new.zones)}")
    if action:
        return _join(action, values)
    return f"At {new.title}, set {words(values)}." if values else ""


def _join(action: str, values: list[str]) -> str:
    return f"{action}, and set {words(values)}." if values else f"{action}."


def _describe_settings(
    old: Component | Wire, new: Component | Wire, settings: tuple[Parameter, ...]
) -> list[str]:
    different = (one for one in settings if old[one.name] != new[one.name])
    return [f"“{one.label}” to {_describe_value(one, new[one.name])}" for one in different]


def _describe_value(setting: Parameter, value: bool | int | str) -> str:
    if isinstance(value, bool):
        return "on" if value else "off"
    if not isinstance(value, int):
        return value
    unit = setting.unit.removesuffix("s") if value == 1 and len(setting.unit) > 2 else setting.unit
    return f"{value:,}\N{NO-BREAK SPACE}{unit}".strip()
