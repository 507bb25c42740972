"""Finds the parts and settings of a design that its chapter has not opened yet."""

from collections.abc import Iterator

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Change, Component, Design, Settings
from labs.catalog.studio.palette import WIRE
from labs.engine.definition import Parameter
from labs.engine.faults import words
from labs.studio.ladder import Open, list_open
from labs.studio.verdict import Problem


def find_locked(design: Design, brief: Brief) -> Iterator[Problem]:
    """A setting that has its default value is never locked."""
    if not brief.chapter:
        return
    parts, settings = list_open(brief)
    opened = Open(parts, (*settings, "people.load_percent"))  # which the judge ignores
    for one in design.boxes:
        if problem := _check_component(one, opened):
            yield problem
    titles = {one.id: one.title for one in design.boxes}
    for wire in design.wires:
        kept, labels = _split_settings("wire", wire.settings, WIRE, opened)
        if labels:
            source, target = (titles.get(id, id) for id in (wire.source, wire.target))
            fix = Change(wires=(replace(wire, settings=kept),))
            problem = _offer_reset(f"The wire from {source} to {target}", labels, fix)
            yield replace(problem, wire=wire.id)


def _check_component(one: Component, opened: Open) -> Problem | None:
    if one.part not in ("people", *opened.parts):
        return Problem(
            text=f"{one.title} is of the type “{one.type.title}”, which is not open in this "
            "chapter.",
            box=one.id,
            fix_title=f"Remove {one.title}",
            fix=Change(remove=(one.id,)),
        )
    kept, labels = _split_settings(one.part, one.settings, one.type.settings, opened)
    allowed, default = replace(one, settings=kept), Component(id=one.id, part=one.part)
    for name in {"zones": ("region", "zones"), "region": ("region",)}.get(one.type.placed, ()):
        is_changed = getattr(one, name) != getattr(default, name)
        if is_changed and f"{one.part}.{name}" not in opened.settings:
            allowed = replace(allowed, **{name: getattr(default, name)})
            labels.append(name.capitalize())
    if not labels:
        return None
    return replace(_offer_reset(one.title, labels, Change(boxes=(allowed,))), box=one.id)


def _split_settings(
    owner: str, given: Settings, known: tuple[Parameter, ...], opened: Open
) -> tuple[Settings, list[str]]:
    """The settings that may stay, and the labels of the others."""
    locked = {
        one.name: one.label
        for one in known
        if given.get(one.name, one.default) != one.default
        and f"{owner}.{one.name}" not in opened.settings
    }
    return {name: given[name] for name in given if name not in locked}, list(locked.values())


def _offer_reset(owner: str, labels: list[str], fix: Change) -> Problem:
    names, verb = words([f"“{label}”" for label in labels]), "are" if labels[1:] else "is"
    return Problem(
        text=f"{owner} sets {names}, which {verb} not open in this chapter.",
        fix_title=f"Reset {names}",
        fix=fix,
    )
