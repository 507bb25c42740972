"""A suspect, and the changes of a box that give it more capacity."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec

from labs.catalog.studio.design import Box, Change
from labs.catalog.studio.palette import CORES, PARTS


class Suspect(msgspec.Struct, frozen=True):
    """`culprit`: the id of a box or wire. `remedy`: words for `change`, which follow "With"."""

    culprit: str
    text: str
    remedy: str = ""
    change: Change = Change()


def with_settings(box: Box, text: str, remedy: str, **settings: bool | int | str) -> Suspect:
    return Suspect(box.id, text, remedy, Change(boxes=(box.having(**settings),)))


def raised(box: Box, name: str, text: str, remedy: str, times: int = 2) -> Iterator[Suspect]:
    """Nothing if the setting is at its maximum. `remedy` has a place for the new value."""
    most = next(one.max for one in PARTS[box.part].settings if one.name == name)
    if (value := min(times * box[name], most or 0)) > box[name]:
        yield with_settings(box, text, remedy.format(value), **{name: value})


def more_capacity(box: Box, text: str) -> Iterator[Suspect]:
    """The last suspect has no remedy, so that a box which cannot grow is named too."""
    if box.part == "fleet":
        yield from raised(box, "most", text, "up to {} machines")
        yield from raised(box, "machines", text, "at least {} machines")
    elif box.part == "functions":
        yield from raised(box, "at_once", text, "{} instances")
    elif box.part == "queue":
        yield from raised(box, "jobs_max", text, "room for {} jobs")
    elif PARTS[box.part].placed == "zones":
        for size in (size for size in CORES if CORES[size] > CORES[box["size"]]):
            yield with_settings(box, text, f"the size {size}", size=size)
        name = "shards" if box.part == "database" else "machines"
        yield from raised(box, name, text, f"{{}} {name}")
    yield Suspect(box.id, text)
