"""Says in words how one design differs from another."""

from __future__ import annotations

from collections.abc import Iterator

from labs.catalog.studio.design import Component, Design, Wire
from labs.catalog.studio.palette import WIRE
from labs.engine import regions
from labs.engine.definition import Parameter


def list_changes(before: Design, after: Design) -> list[str]:
    """One sentence for each component or wire that differs. New wires go without saying."""
    earlier = match_components(before, after)
    kept = {component.id for component in earlier.values()}
    changes = [describe_component(earlier.get(one.id), one) for one in after.boxes]
    changes += [f"Removed {name(one)}." for one in before.boxes if one.id not in kept]
    wires = {(wire.source, wire.target): wire for wire in before.wires}
    names = {one.id: name(one) for one in after.boxes}
    for wire in after.wires:
        ends = [earlier[id].id if id in earlier else "" for id in (wire.source, wire.target)]
        was = wires.get((ends[0], ends[1])) or Wire(id=wire.id, source="new", target="new")
        if names.keys() >= {wire.source, wire.target} and (found := compare(was, wire, WIRE)):
            changes.append(f"{names[wire.source]} to {names[wire.target]}: {', '.join(found)}.")
    return [change for change in changes if change]


def match_components(before: Design, after: Design) -> dict[str, Component]:
    """By the id of a component of `after`, its counterpart in `before`. That is the one with its
    id or else, since two authors choose different ids, one of its type.
    """
    left = {one.id: one for one in before.boxes}
    matched = {one.id: left.pop(one.id) for one in after.boxes if one.id in left}
    for component in (one for one in after.boxes if one.id not in matched):
        if same := next((one for one in left.values() if one.part == component.part), None):
            matched[component.id] = left.pop(same.id)
    return matched


def describe_component(was: Component | None, now: Component) -> str:
    if was is None:
        found = compare(Component(id=now.id, part=now.part, region=now.region), now)
        return f"Added {name(now)}{' with ' * bool(found)}{', '.join(found)}."
    if was.part != now.part:
        return f"Changed {name(was)} from {was.type.title.lower()} to {now.type.title.lower()}."
    found = compare(was, now)
    return f"{name(now)}: {', '.join(found)}." if found else ""


def compare(
    was: Component | Wire, now: Component | Wire, settings: tuple[Parameter, ...] = ()
) -> list[str]:
    places: list[str] = []
    if isinstance(was, Component) and isinstance(now, Component):
        settings, places = now.type.settings, list(compare_places(was, now))
    differing = (one for one in settings if was[one.name] != now[one.name])
    return [*(describe_setting(one, now[one.name]) for one in differing), *places]


def compare_places(was: Component, now: Component) -> Iterator[str]:
    if now.type.placed == "zones" and len(was.zones) != len(now.zones):
        yield f"{len(now.zones)} zone{'s' * (len(now.zones) > 1)}"
    if now.type.placed != "everywhere" and was.region != now.region:
        yield f"region {regions.PLACES[now.region][0]}"


def describe_setting(setting: Parameter, value: bool | int | str) -> str:
    shown = ("on" if value else "off") if isinstance(value, bool) else value
    return f"{setting.label.lower()} {shown} {setting.unit}".rstrip()


def name(component: Component) -> str:
    return component.name or component.type.title
