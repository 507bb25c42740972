"""A design: components and the wires between them, as it is stored, exported and run.

Reading refuses what is no design at all. A design that cannot work is still a design: it runs, and
its requests fail with a reason.
"""

import json
import re
from collections import Counter
from collections.abc import Iterable
from functools import cache
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Meta
from msgspec.structs import force_setattr

from labs.catalog.studio.palette import (
    COMPONENT_TYPES,
    NAMED_BY_BRIEF,
    WIRE,
    ZONES,
    ComponentType,
    Role,
)
from labs.catalog.studio.validation_errors import located
from labs.engine import regions
from labs.engine.definition import Parameter
from labs.engine.errors import ParameterError

COMPONENTS_MAX = 80
WIRES_MAX = 200
NODES_MAX = 300
CONNECTIONS_MAX = 4_000  # pairs of servers of which one may call the other
BYTES_MAX = 256 * 1024
NAME = r"^[A-Za-z0-9][A-Za-z0-9_-]{0,39}\Z"
WIRE_DEFAULTS = {setting.name: setting.default for setting in WIRE}

Id = Annotated[str, Meta(pattern=NAME)]
Title = Annotated[str, Meta(max_length=60, pattern=r"^[^\x00-\x1f\ud800-\udfff]*\Z")]
Coordinate = Annotated[int, Meta(ge=-100_000, le=100_000)]
Settings = dict[str, bool | int | str]


class Document(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Base of what people write: a misspelled field is refused."""


class Component(Document, frozen=True, kw_only=True):
    """One box on the board. `part` names its type. `component[name]` reads a setting."""

    id: Id
    part: str
    name: Title = ""
    x: Coordinate = 0
    y: Coordinate = 0
    region: str = "washington"
    zones: tuple[str, ...] = ZONES[:1]
    settings: Settings = {}

    def __post_init__(self) -> None:
        force_setattr(self, "part", self.part.lower())
        force_setattr(self, "region", self.region.lower())
        force_setattr(self, "zones", tuple(zone.lower() for zone in self.zones))
        check_among(f"The part of {self.title}", self.part, COMPONENT_TYPES)
        check_among(f"The region of {self.title}", self.region, regions.NAMES)
        if not self.zones or len(set(self.zones) & set(ZONES)) < len(self.zones):
            raise ValueError(f"{self.title} needs some of the zones a, b and c, each once")
        _check_settings(self.title, self.settings, self.type.settings)

    @property
    def type(self) -> ComponentType:
        return COMPONENT_TYPES[self.part]

    @property
    def role(self) -> Role:
        return self.type.role

    @property
    def title(self) -> str:
        return self.name or self.id

    def __getitem__(self, name: str) -> Any:
        return self.settings[name] if name in self.settings else _list_defaults(self.part)[name]

    def having(self, **settings: bool | int | str) -> Component:
        return msgspec.structs.replace(self, settings=self.settings | settings)


class Wire(Document, frozen=True, kw_only=True):
    """`source` asks `target`. `wire[name]` is a setting, or its default."""

    id: Id
    source: Id
    target: Id
    settings: Settings = {}

    def __post_init__(self) -> None:
        _check_settings(f"the wire {self.id}", self.settings, WIRE)

    def __getitem__(self, name: str) -> Any:
        return self.settings.get(name, WIRE_DEFAULTS[name])


Components = Annotated[tuple[Component, ...], Meta(max_length=COMPONENTS_MAX)]
Wires = Annotated[tuple[Wire, ...], Meta(max_length=WIRES_MAX)]


class Design(Document, frozen=True, kw_only=True):
    version: Literal[1] = 1
    boxes: Components = ()
    wires: Wires = ()

    def __post_init__(self) -> None:
        ids = Counter([*(component.id for component in self.boxes), *(w.id for w in self.wires)])
        if twice := [id for id in ids if ids[id] > 1]:
            raise ValueError(f"The id {twice[0]} is taken. Give each component and wire its own id")


class Change(Document, frozen=True, kw_only=True):
    """Components and wires to add or replace, and the ids to remove."""

    boxes: Components = ()
    wires: Wires = ()
    remove: Annotated[tuple[Id, ...], Meta(max_length=COMPONENTS_MAX + WIRES_MAX)] = ()


def changed(design: Design, change: Change) -> Design:
    """A component that is removed takes its wires along. Raises ParameterError past a limit."""
    gone = set(change.remove)
    components = {one.id: one for one in (*design.boxes, *change.boxes) if one.id not in gone}
    wires = {wire.id: wire for wire in (*design.wires, *change.wires)}
    kept = [wire for wire in wires.values() if gone.isdisjoint((wire.id, wire.source, wire.target))]
    return read_design({"boxes": list(components.values()), "wires": kept})


def read_design(data: Any) -> Design:
    """From JSON text, or from what was decoded of it. Raises ParameterError."""
    return read(data, Design)


def read[T](data: Any, kind: type[T]) -> T:
    what = kind.__name__.lower()
    try:
        if not isinstance(data, str | bytes):
            return msgspec.convert(data, kind)
        if len(data) > BYTES_MAX:
            raise ParameterError(f"A {what} may have at most {BYTES_MAX // 1024} KiB.")
        if isinstance(data, bytes):
            data = data.decode(json.detect_encoding(data))
        return msgspec.json.decode(data.removeprefix("\ufeff"), type=kind)
    except msgspec.ValidationError as error:
        raise ParameterError(f"This {what} cannot be read. {located(error):.400}.") from None
    except (msgspec.DecodeError, UnicodeError) as error:
        raise ParameterError(f"This {what} cannot be read. {error!s:.400}.") from None


def plain(document: Any) -> Any:
    """As dicts and lists, exactly as it comes back from JSON."""
    return msgspec.json.decode(msgspec.json.encode(document, order="deterministic"))


def normal(data: Any, kind: type[Document]) -> Any:
    """Checked, with all its fields, and with its keys in one order."""
    return plain(read(data, kind))


def check_among(what: str, value: str, known: Iterable[str]) -> None:
    if value not in known:
        expected = f"expected one of {', '.join(known)}" if known else "there is none to choose"
        raise ValueError(f"{what} is {value!r:.60}; {expected}")


@cache
def _list_defaults(part: str) -> dict[str, Any]:
    return {setting.name: setting.default for setting in COMPONENT_TYPES[part].settings}


def _check_settings(owner: str, given: Settings, known: tuple[Parameter, ...]) -> None:
    by_name = {setting.name: setting for setting in known}
    for name, value in given.items():
        check_among(f"A setting of {owner}", name, by_name)
        if name in NAMED_BY_BRIEF and isinstance(value, str) and re.match(NAME, value):
            continue
        try:
            by_name[name].check(value)
        except ParameterError as error:
            raise ValueError(f"At {owner}: {str(error).removesuffix('.')}") from None
