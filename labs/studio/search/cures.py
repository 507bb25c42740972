"""The judge's remedies, cut down to what somebody on call can do: to change a setting or two."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Component, Design, Wire
from labs.catalog.studio.palette import WIRE
from labs.engine.definition import Parameter
from labs.studio.incidents.files import Setting, configure
from labs.studio.repairs import list_repairs
from labs.studio.scenario_run import ScenarioRun

SETTINGS_MAX = 2
NEED_MIGRATION = ("shards",)  # nobody moves the data in the middle of an outage


class Cure(NamedTuple):
    """`cause` is the weakness that the `design` no longer has."""

    cause: str
    design: Design


def list_remedies(
    paged: Design, design: Design, brief: Brief, missed: ScenarioRun
) -> Iterator[Cure]:
    """For a run that `design` missed. Each differs from the `paged` design in few settings."""
    seen = [design]
    for suspect, repaired in list_repairs(design, brief, missed):
        settings = list_settings(paged, repaired)
        is_quick = all(setting.name not in NEED_MIGRATION for setting in settings)
        cured = configure(paged, settings)
        if is_quick and 0 < len(settings) <= SETTINGS_MAX and cured not in seen:
            seen.append(cured)
            yield Cure(suspect.text, cured)


def list_settings(before: Design, after: Design) -> tuple[Setting, ...]:
    """The values that differ, on the components and wires that both designs have."""
    boxes = {(box.id, box.part): box for box in after.boxes}
    wires = {(wire.id, wire.source, wire.target): wire for wire in after.wires}
    pairs: tuple[tuple[Component | Wire, Component | Wire | None, Iterable[Parameter]], ...] = (
        *((old, boxes.get((old.id, old.part)), old.type.settings) for old in before.boxes),
        *((old, wires.get((old.id, old.source, old.target)), WIRE) for old in before.wires),
    )
    return tuple(
        Setting(old.id, one.name, new[one.name])
        for old, new, settings in pairs
        for one in settings
        if new is not None and new[one.name] != old[one.name]
    )
