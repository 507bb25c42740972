"""What the student on call can do, and the commands of the studio that a night consists of."""

from __future__ import annotations

from typing import Any, Literal, NamedTuple

from labs.catalog.studio.cluster import workers_of
from labs.catalog.studio.design import Change, Design, Document, plain
from labs.catalog.studio.placement import placements_of
from labs.engine.errors import ParameterError
from labs.studio.incidents.files import GATEWAY, Event, Setting, Variant, configure

ARRIVAL = 16  # the minute at which the student takes over
HANDOVER = 60  # no action begins later
MINUTES = {"rollback": 3, "restart": 3, "scale": 5, "set": 2, "shed": 2, "wait": 3}
MACHINES_MAX = 40


class Action(Document, frozen=True, kw_only=True):
    """`value` is the index of a change to roll back, or the percentage of the load to shed."""

    what: Literal["rollback", "restart", "scale", "set", "shed", "wait"]
    of: str = ""
    value: int = 0
    settings: tuple[Setting, ...] = ()


class Command(NamedTuple):
    minute: int
    action: str
    args: dict[str, Any]


class Script(NamedTuple):
    commands: list[Command]
    design: Design  # after the last action
    now: int
    cores_max: int  # at any time of the night


def list_machines(variant: Variant, design: Design, id: str) -> list[str]:
    boxes = [box for box in design.boxes if box.id == id]
    return [one.id for box in boxes for one in placements_of(box, variant.brief)]


def count_cores(variant: Variant, design: Design) -> int:
    return sum(
        len(placements_of(box, variant.brief)) * workers_of(box, variant.brief)
        for box in design.boxes
        if box.type.placed == "zones"
    )


def _begin_and_end(variant: Variant, design: Design, event: Event) -> list[tuple[str, Any]]:
    node = {"node": list_machines(variant, design, event.of)[: 1 if event.one_machine else None]}
    match event.what:
        case "slow":
            return [("slow", node | {"times": times}) for times in (event.amount, 1)]
        case "fail":
            return [("fail", node | {"percent": percent}) for percent in (event.amount, 0)]
        case "crash":
            return [("crash", node), ("restart", node)]
    floods = ((event.amount, 600), (1, 1))
    return [("flood", {"times": times, "seconds": s, "rise_s": 0}) for times, s in floods]


def _shed(variant: Variant, percent: int) -> tuple[Setting, ...]:
    usual = next(box for box in variant.design.boxes if box.id == GATEWAY)
    if not 0 <= percent <= 90:
        raise ParameterError("You can shed from 0 to 90 % of the load.")
    rate = variant.brief.users[0].peak_per_s * (100 - percent) // 100
    shedding: dict[str, bool | int | str] = {"per": "gateway", "requests": rate}
    limit = shedding if percent else usual.settings
    return tuple(Setting(GATEWAY, name, value) for name, value in limit.items())


def write_script(variant: Variant, actions: tuple[Action, ...] = ()) -> Script:
    """An action takes effect a minute before its time is up. Raises ParameterError."""
    design, now, commands = variant.design, ARRIVAL, []
    cores_max = count_cores(variant, design)
    for event in variant.events:
        begin, end = _begin_and_end(variant, design, event)
        commands.append(Command(event.at, *begin))
        if event.minutes:
            commands.append(Command(event.at + event.minutes, *end))
    for action in actions:
        if now >= HANDOVER:
            raise ParameterError("The next shift has taken over. Please write the post-mortem.")
        began, now = now, now + MINUTES[action.what]
        if action.what == "rollback":
            if action.value not in [at for at, one in enumerate(variant.events) if one.reversible]:
                raise ParameterError("This change cannot be rolled back.")
            end = _begin_and_end(variant, design, variant.events[action.value])[1]
            commands.append(Command(now - 1, *end))
        elif action.what == "restart":
            if not any(box.id == action.of and box.type.placed == "zones" for box in design.boxes):
                raise ParameterError("Only a service, a cache or a database can be restarted.")
            node = {"node": list_machines(variant, design, action.of)}
            commands += [Command(began, "crash", node), Command(now - 1, "restart", node)]
        elif action.what != "wait":
            settings = _shed(variant, action.value) if action.what == "shed" else action.settings
            before, design = design, configure(design, settings)
            if sum(len(placements_of(box, variant.brief)) for box in design.boxes) > MACHINES_MAX:
                raise ParameterError(f"Your quota is {MACHINES_MAX} machines.")
            cores_max = max(cores_max, count_cores(variant, design))
            change = Change(
                boxes=tuple(one for one in design.boxes if one not in before.boxes),
                wires=tuple(one for one in design.wires if one not in before.wires),
            )
            commands.append(Command(now - 1, "edit", {"change": plain(change)}))
    return Script(sorted(commands, key=lambda command: command.minute), design, now, cores_max)


def split_by_machine(commands: list[Command]) -> list[Command]:
    """In the log of a run, a command names only one machine."""
    return [
        command._replace(args=command.args | {"node": node}) if node else command
        for command in commands
        for node in command.args.get("node", [""])
    ]
