"""An incident as it is written, and the variant of it that a seed picks (docs/teaching). A night
at a student's own shop has no file, and `own_shop` plans it.

A second of the simulation is a minute on the clock of the night.
"""

import json
import re
from functools import cache
from pathlib import Path
from string import Template
from typing import Annotated, Any, ClassVar, Literal, NamedTuple

import yaml
from msgspec import Meta
from msgspec.structs import replace

from labs.catalog.own_folders import own_folders
from labs.catalog.studio.brief import HOURS, Brief
from labs.catalog.studio.design import (
    Change,
    Component,
    Design,
    Document,
    Wire,
    changed,
    plain,
    read,
)
from labs.engine.errors import ParameterError
from labs.engine.rng import seed_of

LIBRARY = Path(__file__).with_name("library")
USERS, GATEWAY = "users", "gateway"
OWN_SHOP = "your-shop"  # stands for the nights at a student's own shop, where an incident is named
OWN_SHOP_TITLE = "A night at your own shop"
MINUTES_OF_CHANGES = (6, 7, 8, 9, 10)  # one for the trigger, and the others for decoys
ROW = 160  # between two services in the drawing
FILE_NAME = re.compile(r"(?:\d+-)?([a-z][a-z0-9-]{0,39})")


class Rules(NamedTuple):
    """Strict rules refuse an action beyond the limits, and charge for harm to bystanders."""

    changes_max: int  # in one action or one fix; if strict, also in force at a time
    spare_percent: int  # of the cores that the night began with
    is_strict: bool


# A night keeps the number of its rules, so a row never changes.
RULES = {1: Rules(3, 35, is_strict=False), 2: Rules(2, 15, is_strict=True)}
SHOP_RULES = Rules(3, 50, is_strict=True)


class Setting(Document, frozen=True):
    """A value for a setting of a component or a wire."""

    of: str
    name: str
    value: bool | int | str


class Command(NamedTuple):
    minute: int
    action: str
    args: dict[str, Any]


class Event(Document, frozen=True, kw_only=True):
    """A line in the list of changes, and what it does. `minutes` 0: until it is rolled back.
    Its machines write `log` when it begins. If a trigger `recurs`, it does so after the shift.
    """

    text: str
    what: Literal["slow", "fail", "crash", "flood", "stall", "hot-key", "more-keys"]
    of: str = GATEWAY
    amount: Annotated[int, Meta(ge=1, le=100)] = 2
    one_machine: bool = False
    minutes: Annotated[int, Meta(ge=0, le=10)] = 0
    reversible: bool = False
    recurs: bool = False
    log: str = ""
    at: int = 0


class Debrief(Document, frozen=True, kw_only=True):
    """`evidence` says how each answer of the post-mortem follows from the screen."""

    text: str
    evidence: dict[Annotated[str, Meta(pattern=r"^(trigger|amplifier|fix)$")], str] = {}
    lesson: str
    report: str
    url: Annotated[str, Meta(pattern=r"^https://")]


class Choice(Document, frozen=True):
    """An answer that a short post-mortem offers, and the setting with which the judge tests it."""

    text: str
    setting: Setting


class Incident(Document, frozen=True, kw_only=True):
    """`service` has the request, providers, boxes and wires that each of `names` gets, as `$x`.
    With `causes` and `fixes`, the post-mortem is multiple choice. An `introductory` incident also
    has a simpler console and debrief.
    """

    title: str
    summary: str
    rules: Literal[1, 2] = 1
    names: Annotated[tuple[str, ...], Meta(min_length=3, max_length=3)]
    service: dict[str, Any]
    settings: tuple[Setting, ...] = ()
    trigger: Event
    lookalikes: tuple[Event, ...] = ()  # decoys that every variant has
    decoys: tuple[Event, ...]
    amplifier: Setting
    fix: tuple[Setting, ...]
    hints: tuple[str, ...] = ()
    causes: tuple[Choice, ...] = ()
    fixes: tuple[Choice, ...] = ()
    introductory: bool = False
    debrief: Debrief


class Variant(Document, frozen=True, kw_only=True):
    """All that a night needs. It has the cause, so it stays on the server until the debrief."""

    incident: Incident
    seed: int
    design: Design
    brief: Brief
    events: tuple[Event, ...]  # in the order of time

    @property
    def rules(self) -> Rules:
        return RULES[self.incident.rules]

    @property
    def title(self) -> str:
        return self.incident.title

    @property
    def is_introductory(self) -> bool:
        return self.incident.introductory

    @property
    def began(self) -> int:
        """The minute of the trigger."""
        return self.events[self.trigger].at

    @property
    def trigger(self) -> int:
        return [event.text for event in self.events].index(self.incident.trigger.text)


class ShopNight(Document, frozen=True, kw_only=True):
    """A night at a student's own shop. It has the cause too, as the commands in `trouble`.
    Nothing was changed before it, so it has no events.
    """

    title: ClassVar[str] = "Your shop"
    rules: ClassVar[Rules] = SHOP_RULES
    events: ClassVar[tuple[Event, ...]] = ()
    is_introductory: ClassVar[bool] = False

    seed: int
    design: Design
    brief: Brief
    trouble: tuple[Command, ...]
    mitigation: tuple[Setting, ...]

    @property
    def began(self) -> int:
        """The minute of the fault, or 0 if there was only a rush."""
        return min((one.minute for one in self.trouble if one.action != "spike"), default=0)


Plan = Variant | ShopNight


def load(path: Path) -> Incident:
    """Raises ParameterError, with the file's name, unless a night can be made of it."""
    try:
        incident = read(yaml.safe_load(path.read_bytes()), Incident)
        _check_names(pick_variant(incident, 0))
    except KeyError as error:
        raise ParameterError(f"{path}: the service lacks the field {error}.") from None
    except (OSError, ParameterError, RecursionError, TypeError, yaml.YAMLError) as error:
        raise ParameterError(f"{path}: {' '.join(str(error).split())}") from None
    return incident


def _check_names(variant: Variant) -> None:
    incident, ids = variant.incident, [box.id for box in variant.design.boxes]
    events = (incident.trigger, *incident.lookalikes, *incident.decoys)
    configure(variant.design, (incident.amplifier, *incident.fix))
    configure(variant.design, tuple(one.setting for one in (*incident.causes, *incident.fixes)))
    if bool(incident.causes) != bool(incident.fixes):
        raise ParameterError("A short post-mortem needs both `causes` and `fixes`.")
    if incident.introductory and not incident.trigger.reversible:
        raise ParameterError("An introductory incident needs a trigger that can be rolled back.")
    if len({event.text for event in events}) < len(events):
        raise ParameterError("Two changes have the same text.")
    for event in events:
        if event.of not in ids:
            raise ParameterError(f"There is no component called {event.of:.40}.")
        if event.what in ("hot-key", "more-keys") and event.of in (USERS, GATEWAY):
            raise ParameterError(f"A change of the kind {event.what} needs a service as its `of`.")
        if event.recurs and not event.minutes:
            raise ParameterError("A change that recurs needs `minutes`.")
    if variant.rules.is_strict and len(incident.fix) > variant.rules.changes_max:
        raise ParameterError(f"A fix has at most {variant.rules.changes_max} settings.")


@cache
def read_folders() -> tuple[dict[str, Incident], tuple[str, ...]]:
    """The incidents by slug, and a sentence for each file that is not one. A site's own file
    replaces the built-in one of that name.
    """
    own = (folder / "incidents" for folder in own_folders("LESSONS_DIR", "academy.lessons"))
    incidents, faults = {}, []
    for path in (path for folder in (LIBRARY, *own) for path in sorted(folder.glob("*.yaml"))):
        try:
            if not (name := FILE_NAME.fullmatch(path.stem)):
                raise ParameterError(f"{path}: name it in lower case, like 7-my-incident.yaml.")
            if name[1] == OWN_SHOP:
                raise ParameterError(f"{path}: the name {OWN_SHOP} is taken.")
            incidents[name[1]] = load(path)
        except ParameterError as error:
            faults.append(str(error))
    return incidents, tuple(faults)


def load_library() -> dict[str, Incident]:
    return read_folders()[0]


def _fill(data: Any, **names: str) -> Any:
    return json.loads(Template(json.dumps(data)).safe_substitute(names))


def pick_variant(incident: Incident, seed: int) -> Variant:
    """The seed decides which service is `$a`, `$b` and `$c`, the decoys, and all times."""

    def draw(what: str) -> int:
        return seed_of(f"{what} {seed} {what}") >> 8

    a, b, c = sorted(incident.names, key=draw)
    incident = read(_fill(plain(incident), a=a, b=b, c=c), Incident)
    causes, fixes = (
        tuple(sorted(choices, key=lambda choice: draw(choice.text)))
        for choices in (incident.causes, incident.fixes)
    )
    incident = replace(incident, causes=causes, fixes=fixes)
    decoys = sorted(incident.decoys, key=lambda event: draw(event.text))
    events = [incident.trigger, *incident.lookalikes, *decoys][: len(MINUTES_OF_CHANGES)]
    events.sort(key=lambda event: draw(f"at {event.text}"))
    services = [_fill(incident.service, x=name) for name in sorted(incident.names)]

    def gather(key: str) -> list[Any]:
        return [one for service in services for one in service.get(key, ())]

    limit = {"per": "user", "requests": 2000, "burst": 5}
    entry = {"id": "users-gateway", "source": USERS, "target": GATEWAY}
    design = {
        "boxes": [
            {"id": USERS, "part": "people"},
            {"id": GATEWAY, "part": "gateway", "x": 240, "settings": limit},
            *(
                box | {"x": 480 + 240 * column, "y": ROW * (row - 1)}
                for row, service in enumerate(services)
                for column, box in enumerate(service["boxes"])
            ),
        ],
        "wires": [
            entry | {"settings": {"timeout_ms": 5000}},
            *(wire | {"id": f"{wire['source']}-to-{wire['target']}"} for wire in gather("wires")),
        ],
    }
    brief = {
        "title": incident.title,
        "users": [{"region": "washington", "peak_per_s": 45, "hours": [100] * HOURS}],
        "requests": [service["request"] for service in services],
        "providers": gather("providers"),
        "budget_dollars": 10_000,
    }
    return Variant(
        incident=incident,
        seed=seed,
        design=configure(read(design, Design), incident.settings),
        brief=read(brief, Brief),
        events=tuple(replace(one, at=MINUTES_OF_CHANGES[n]) for n, one in enumerate(events)),
    )


def find_service(design: Design, id: str) -> int | None:
    """The index of the service that owns a component or a wire, or None for the shared ones.
    A service shares its row of the drawing with its stores, and owns the wires into that row.
    """
    id = next((wire.target for wire in design.wires if wire.id == id), id)
    rows = (box.y // ROW + 1 for box in design.boxes if box.id == id)
    return None if id in (USERS, GATEWAY) else next(rows, None)


def get_value(design: Design, of: str, name: str) -> Any:
    parts: tuple[Component | Wire, ...] = (*design.boxes, *design.wires)
    part = next(part for part in parts if part.id == of)
    if isinstance(part, Component) and name in ("region", "zones"):
        return part.region if name == "region" else ", ".join(sorted(part.zones))
    return part[name]


def configure(design: Design, settings: tuple[Setting, ...]) -> Design:
    """Raises ParameterError for a setting or a value that does not exist."""
    for setting in settings:
        drawing = plain(design)
        kinds = [kind for kind in ("boxes", "wires") for one in drawing[kind] if _is(one, setting)]
        if not kinds:
            raise ParameterError(f"There is no component or wire called {setting.of:.40}.")
        part = next(one for one in drawing[kinds[0]] if _is(one, setting))
        if setting.name == "zones":
            part["zones"] = str(setting.value).split(", ")
        elif setting.name == "region":
            part["region"] = setting.value
        else:
            part["settings"][setting.name] = setting.value
        design = changed(design, read({kinds[0]: [part]}, Change))
    return design


def _is(part: dict[str, Any], setting: Setting) -> bool:
    return bool(part["id"] == setting.of)
