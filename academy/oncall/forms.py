"""The settings that a student may change, and the actions and post-mortems that forms send."""

import re
from collections.abc import Mapping
from itertools import combinations
from typing import Any

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Component, Design, Wire, read
from labs.catalog.studio.palette import CORES, OFFERED_BY, WIRE, ZONES, choice
from labs.engine import regions
from labs.engine.definition import Parameter
from labs.engine.errors import ParameterError
from labs.studio.incidents.actions import Action, write_change, write_script
from labs.studio.incidents.files import (
    USERS,
    Plan,
    Setting,
    Variant,
    find_service,
    get_value,
)
from labs.studio.incidents.judge import PostMortem, list_amplifiers
from labs.studio.ladder import list_open

FIXED = ("carries", "provider", "weight", "shards", "replicas", "synchronous", "aside", *OFFERED_BY)
PLACES = (
    choice("region", "Region", tuple(regions.NAMES), "Machines that move start empty."),
    choice(
        "zones",
        "Zones",
        tuple(", ".join(some) for count in (1, 2, 3) for some in combinations(ZONES, count)),
        "The machines are spread evenly over these. Those that move start empty.",
    ),
)
SUMMED_UP = (
    "machines",
    "size",
    "requests",
    "timeout_ms",
    "attempts",
    "checks",
    "ttl_s",
    "replica_reads",
)
QUESTIONS = {
    "trigger": "The trigger: which change started it?",
    "cause": "The amplifier: why did that become an outage?",
    "fix": "The lasting fix: what would prevent the next one?",
}
HELP = {  # replaces the studio's help where that refers to a brief
    "ttl_s": "How long an answer is kept, but never longer than users accept.",
}


def list_settings(design: Design, brief: Brief, of: str = "") -> list[dict[str, Any]]:
    """In groups, for each component and for each of its wires."""
    groups = []
    for box in (box for box in design.boxes if of in ("", box.id)):
        wires = (wire for wire in design.wires if wire.source == box.id)
        parts: list[Component | Wire] = [box, *wires]
        for part in parts:
            offered = list_offered(part, box, brief)
            if fields := [_describe_field(design, part, about) for about in offered]:
                title = name_part(part)
                groups.append({"title": title, "fields": fields, "summary": _sum_up(fields)})
    return groups


def name_part(part: Component | Wire) -> str:
    return f"Calls from {part.source} to {part.target}" if isinstance(part, Wire) else part.id


def list_known(part: Component | Wire) -> tuple[Parameter, ...]:
    return WIRE if isinstance(part, Wire) else (*part.type.settings, *PLACES)


def list_offered(part: Component | Wire, owner: Component, brief: Brief) -> list[Parameter]:
    """A student's shop has the settings of its chapter's board. A wire's `owner` is its source."""
    if not brief.chapter:
        own = () if owner.id == USERS else WIRE if isinstance(part, Wire) else part.type.settings
        offered = (one for one in own if one.name not in FIXED)
        return [one for one in offered if one.name != "replica_reads" or part["replicas"]]
    if owner.role == "provider" or (isinstance(part, Wire) and owner.role == "database"):
        return []  # a wire between databases only replicates
    kind, opened = "wire" if isinstance(part, Wire) else part.part, list_open(brief).settings
    return [one for one in list_known(part) if f"{kind}.{one.name}" in opened]


def _sum_up(fields: Any) -> str:
    shown = (field for field in fields if field["about"].name in SUMMED_UP)
    return ", ".join(describe_value(field["about"], field["value"]) for field in shown)


def format_value(value: bool | int | str) -> str:
    return ("on" if value else "off") if isinstance(value, bool) else str(value)


def describe_value(about: Any, value: bool | int | str) -> str:
    return f"{about.label.lower()} {format_value(value)} {about.unit}".strip()


def fill_settings(groups: list[dict[str, Any]], form: Mapping[str, Any]) -> list[dict[str, Any]]:
    """With the values of a form that was refused. A group in which one differs is `open`."""
    for group in groups:
        for field in group["fields"]:
            sent = form.get(field["key"], field["value"])
            group["open"] = group.get("open") or sent != field["value"]
            field["value"] = sent
    return groups


def _describe_field(design: Design, part: Component | Wire, about: Parameter) -> dict[str, Any]:
    value = get_value(design, part.id, about.name)
    return {
        "key": f"{part.id}.{about.name}",
        "about": about,
        "help": HELP.get(about.name, about.help),
        "value": format_value(value),
        "choices": ("on", "off") if isinstance(value, bool) else about.choices,
    }


def read_settings(form: Mapping[str, Any], design: Design, plan: Plan) -> tuple[Setting, ...]:
    """Those that differ from the design. Raises ParameterError."""
    settings, most = [], plan.rules.changes_max
    for field in (one for group in list_settings(design, plan.brief) for one in group["fields"]):
        text = form.get(field["key"], field["value"])
        if text != field["value"]:
            value = (
                {"on": True, "off": False}.get(text, text) if field["choices"] else _number(text)
            )
            of, name = field["key"].split(".")
            settings.append(Setting(of, name, value))
    if not 1 <= len(settings) <= most:
        raise ParameterError(f"Change at least one setting, and at most {most}.")
    return _check_values(design, tuple(settings))


def _check_values(design: Design, settings: tuple[Setting, ...]) -> tuple[Setting, ...]:
    """A refusal names the group and the field as the form does. Raises ParameterError."""
    parts: tuple[Component | Wire, ...] = (*design.boxes, *design.wires)
    for setting in settings:
        part = next(one for one in parts if one.id == setting.of)
        try:
            next(one for one in list_known(part) if one.name == setting.name).check(setting.value)
        except ParameterError as error:
            raise ParameterError(f"{name_part(part)}: {error}") from None
    return settings


def _number(text: str) -> int | str:
    """Any other text stays, so that its refusal can say which numbers are allowed."""
    return int(text) if re.fullmatch(r"-?[0-9]{1,18}", text) else text


def read_action(form: Mapping[str, Any], design: Design, plan: Plan) -> Action:
    what, of = form.get("what", ""), form.get("of", "")[:40]
    if what == "set":
        return write_change(read_settings(form, design, plan))
    if what == "scale":
        return Action(what="scale", settings=_check_values(design, _double(design, of)))
    return read({"what": what, "of": of, "value": _number(form.get("value", "0"))}, Action)


def _double(design: Design, of: str) -> tuple[Setting, ...]:
    for box in (box for box in design.boxes if box.id == of):
        if box.part == "fleet":
            return _double_fleet(box)
        if box.part in ("service", "workers", "cache"):
            return (Setting(of, "machines", 2 * box["machines"]),)
        if box.role == "database" and box["size"] != "large":
            return (Setting(of, "size", list(CORES)[list(CORES).index(box["size"]) + 1]),)
    raise ParameterError("This component cannot be made any larger.")


def _double_fleet(fleet: Component) -> tuple[Setting, ...]:
    """Both bounds grow, because a fleet under load already runs its most machines."""
    limit = next(one.max or 0 for one in fleet.type.settings if one.name == "most")
    bounds = {"machines": fleet["machines"], "most": max(fleet["machines"], fleet["most"])}
    if bounds["most"] >= limit:
        raise ParameterError(f"A fleet has at most {limit} machines, but they can be larger.")
    return tuple(Setting(fleet.id, name, min(limit, 2 * count)) for name, count in bounds.items())


def list_questions(variant: Variant, form: Mapping[str, Any]) -> list[dict[str, Any]]:
    """The questions of a short post-mortem, with the answers of a form that was refused."""
    choices = {
        "trigger": [one.text for one in variant.events],
        "cause": [one.text for one in variant.incident.causes],
        "fix": [one.text for one in variant.incident.fixes],
    }
    return [
        {"name": name, "text": text, "choices": choices[name], "sent": form.get(name)}
        for name, text in QUESTIONS.items()
    ]


def read_choices(form: Mapping[str, Any], variant: Variant) -> PostMortem:
    """Reads a short post-mortem, whose answers are positions in the incident's lists."""
    incident = variant.incident
    counts = {
        "trigger": len(variant.events),
        "cause": len(incident.causes),
        "fix": len(incident.fixes),
    }
    if any(form.get(name, "") not in map(str, range(count)) for name, count in counts.items()):
        raise ParameterError("Choose an answer to each of the three questions.")
    return PostMortem(
        trigger=int(form["trigger"]),
        amplifier=incident.causes[int(form["cause"])].setting,
        fix=(incident.fixes[int(form["fix"])].setting,),
    )


def read_post_mortem(form: Mapping[str, Any], variant: Variant) -> PostMortem:
    amplifier = list_amplifiers(variant.design).get(form.get("amplifier", ""))
    if amplifier is None or form.get("trigger") not in [*map(str, range(len(variant.events)))]:
        raise ParameterError("Choose a trigger and an amplifier.")
    fix = read_settings(form, variant.design, variant)
    if len({find_service(variant.design, setting.of) for setting in fix} - {None}) > 1:
        raise ParameterError("Your fix changes several services. Choose the one that failed.")
    write_script(variant, (Action(what="scale", settings=fix),))  # checks the quotas
    return PostMortem(trigger=int(form["trigger"]), amplifier=amplifier, fix=fix)
