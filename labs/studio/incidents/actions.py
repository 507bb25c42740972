"""The actions of the student on call, and the commands of the studio that a night consists of.

Strict rules allow few changes at a time, and all in one service. Most safeguards do no harm where
they are not needed, so without a limit, switching them all on would replace the diagnosis.
"""

from dataclasses import dataclass, field
from typing import Any, Literal

from labs.catalog.studio.cluster import workers_of
from labs.catalog.studio.design import Change, Design, Document, plain
from labs.catalog.studio.placement import placements_of
from labs.engine.errors import ParameterError
from labs.studio.incidents.files import (
    GATEWAY,
    Command,
    Event,
    Plan,
    Setting,
    ShopNight,
    Variant,
    configure,
    find_service,
    get_value,
)

ARRIVAL = 16  # the minute at which the student takes over
HANDOVER = 60  # no action begins later
MINUTES = {"rollback": 3, "redeploy": 2, "restart": 3, "scale": 5, "set": 2, "shed": 2, "wait": 3}
CAPACITY = ("machines", "size", "most", "shards", "replicas", "region", "zones")
MACHINES_MAX = 40
KEYS_MAX = 10_000


class Action(Document, frozen=True, kw_only=True):
    """`value` is the index of a change to roll back or redeploy, or the percentage to shed."""

    what: Literal["rollback", "redeploy", "restart", "scale", "set", "shed", "wait"]
    of: str = ""
    value: int = 0
    settings: tuple[Setting, ...] = ()


@dataclass(slots=True, kw_only=True)
class Script:
    """A night up to `now`. `notices` are log lines: a minute, a machine and a text.
    `overrides` and `rolled_back` are the student's changes that are still in force.
    """

    design: Design
    cores_max: int  # at any time of the night
    now: int = ARRIVAL
    commands: list[Command] = field(default_factory=list)
    notices: list[tuple[int, str, str]] = field(default_factory=list)
    overrides: list[Setting] = field(default_factory=list)
    rolled_back: list[int] = field(default_factory=list)


def write_change(settings: tuple[Setting, ...]) -> Action:
    """A change that needs new machines takes longer."""
    buys = any(one.name in CAPACITY for one in settings)
    return Action(what="scale" if buys else "set", settings=settings)


def list_machines(variant: Plan, design: Design, id: str) -> list[str]:
    boxes = [box for box in design.boxes if box.id == id]
    return [one.id for box in boxes for one in placements_of(box, variant.brief)]


def count_cores(variant: Plan, design: Design) -> int:
    """A fleet counts with its most machines. Its autoscaler is no machine, and nor is a witness."""
    return sum(
        workers_of(box, variant.brief)
        for box in design.boxes
        for machine in placements_of(box, variant.brief)
        if box.type.placed == "zones" and machine.role == box.part
    )


def compute_quota(variant: Plan) -> int:
    """The most cores that the budget pays for. At a student's shop, that covers our mitigation."""
    quota = count_cores(variant, variant.design) * (100 + variant.rules.spare_percent) // 100
    if isinstance(variant, ShopNight):
        return max(quota, count_cores(variant, configure(variant.design, variant.mitigation)))
    return quota


def _list_targets(variant: Plan, design: Design, event: Event) -> list[str]:
    return list_machines(variant, design, event.of)[: 1 if event.one_machine else None]


def _begin_and_end(variant: Plan, design: Design, event: Event) -> list[tuple[str, Any]]:
    node = {"node": _list_targets(variant, design, event)}
    match event.what:
        case "slow":
            return [("slow", node | {"times": times}) for times in (event.amount, 1)]
        case "fail":
            return [("fail", node | {"percent": percent}) for percent in (event.amount, 0)]
        case "crash":
            return [("crash", node), ("restart", node)]
        case "stall":
            return [("stall", node | {"replication": state}) for state in ("stalled", "running")]
        case "hot-key" | "more-keys":
            service = find_service(design, event.of) or 0
            usual = {"request": service + 1, "keys": 0, "percent": 0}
            keys = variant.brief.requests[service].keys
            hot = {"keys": keys, "percent": event.amount}
            wide = {"keys": min(KEYS_MAX, keys * event.amount)}
            return [("skew", usual | (hot if event.what == "hot-key" else wide)), ("skew", usual)]
    floods = ((event.amount, 600), (1, 1))
    return [("flood", {"times": times, "seconds": s, "rise_s": 0}) for times, s in floods]


def _shed(variant: Plan, percent: int) -> tuple[Setting, ...]:
    if isinstance(variant, ShopNight):
        raise ParameterError("To shed load at your shop, lower the limit of a rate limiter.")
    usual = next(box for box in variant.design.boxes if box.id == GATEWAY)
    if not 0 <= percent <= 90:
        raise ParameterError("You can shed from 0 to 90 % of the load.")
    rate = variant.brief.users[0].peak_per_s * (100 - percent) // 100
    shedding: dict[str, bool | int | str] = {"per": "gateway", "requests": rate}
    limit = shedding if percent else usual.settings
    return tuple(Setting(GATEWAY, name, value) for name, value in limit.items())


def write_script(variant: Plan, actions: tuple[Action, ...] = ()) -> Script:
    """An action takes effect a minute before its time is up. Raises ParameterError."""
    script = Script(design=variant.design, cores_max=count_cores(variant, variant.design))
    if isinstance(variant, ShopNight):
        script.commands += variant.trouble
    for event in variant.events:
        add_event(script, variant, event, event.at)
    for action in actions:
        if script.now >= HANDOVER:
            raise ParameterError("The next shift has taken over, so you can no longer act.")
        script.now += MINUTES[action.what]
        if action.what == "rollback":
            _roll_back(script, variant, action.value)
        elif action.what == "redeploy":
            _redeploy(script, variant, action.value)
        elif action.what == "restart":
            _restart(script, variant, action.of)
        elif action.what != "wait":
            _reconfigure(script, variant, action)
        if variant.rules.is_strict:
            _check_limits(script, variant)
    script.commands.sort(key=lambda command: command.minute)
    return script


def add_event(script: Script, variant: Plan, event: Event, minute: int) -> None:
    begin, end = _begin_and_end(variant, script.design, event)
    script.commands.append(Command(minute, *begin))
    if event.minutes:
        script.commands.append(Command(minute + event.minutes, *end))
    if event.log:
        machines = _list_targets(variant, script.design, event)
        script.notices += [(minute, machine, event.log) for machine in machines]


def _roll_back(script: Script, variant: Plan, index: int) -> None:
    if index not in [at for at, event in enumerate(variant.events) if event.reversible]:
        raise ParameterError("This change cannot be rolled back.")
    event, minute = variant.events[index], script.now - 1
    script.commands.append(Command(minute, *_begin_and_end(variant, script.design, event)[1]))
    script.rolled_back = sorted({*script.rolled_back, index})
    for machine in _list_targets(variant, script.design, event):
        script.notices.append((minute, machine, "rollback finished"))


def _redeploy(script: Script, variant: Plan, index: int) -> None:
    if index not in script.rolled_back:
        raise ParameterError("This change has not been rolled back.")
    script.rolled_back.remove(index)
    add_event(script, variant, variant.events[index], script.now - 1)


def _restart(script: Script, variant: Plan, id: str) -> None:
    if not any(box.id == id and box.type.placed == "zones" for box in script.design.boxes):
        raise ParameterError("Only a component that runs on your machines can be restarted.")
    node = {"node": list_machines(variant, script.design, id)}
    script.commands.append(Command(script.now - MINUTES["restart"], "crash", node))
    script.commands.append(Command(script.now - 1, "restart", node))


def _reconfigure(script: Script, variant: Plan, action: Action) -> None:
    settings = _shed(variant, action.value) if action.what == "shed" else action.settings
    before, design = script.design, configure(script.design, settings)
    machines = sum(len(placements_of(box, variant.brief)) for box in design.boxes)
    if machines > MACHINES_MAX and isinstance(variant, Variant):
        raise ParameterError(f"Your quota is {MACHINES_MAX} machines.")
    change = Change(
        boxes=tuple(box for box in design.boxes if box not in before.boxes),
        wires=tuple(wire for wire in design.wires if wire not in before.wires),
    )
    script.commands.append(Command(script.now - 1, "edit", {"change": plain(change)}))
    script.design, script.cores_max = design, max(script.cores_max, count_cores(variant, design))
    script.overrides = [
        setting
        for setting in dict.fromkeys((*script.overrides, *action.settings))
        if setting.value == get_value(design, setting.of, setting.name)
        and setting.value != get_value(variant.design, setting.of, setting.name)
    ]
    for id in sorted({box.id for box in change.boxes} | {wire.source for wire in change.wires}):
        for machine in list_machines(variant, design, id):
            script.notices.append((script.now - 1, machine, "configuration reloaded"))


def _check_limits(script: Script, variant: Plan) -> None:
    if script.cores_max > (quota := compute_quota(variant)):
        raise ParameterError(
            f"The system would need {script.cores_max} cores, and your quota is {quota}."
        )
    places = [setting.of for setting in script.overrides]
    places += [variant.events[index].of for index in script.rolled_back]
    services = {find_service(variant.design, id) for id in places} - {None}
    if len(services) > 1 and isinstance(variant, Variant):
        raise ParameterError(
            "You can change only one service at a time. First undo any change to another service."
        )
    if len(places) > (most := variant.rules.changes_max):
        raise ParameterError(
            f"Only {most} of your changes can be in force at a time. Undo one that did not help."
        )


def split_by_machine(commands: list[Command]) -> list[Command]:
    """In the log of a run, a command names only one machine."""
    return [
        command._replace(args=command.args | {"node": node}) if node else command
        for command in commands
        for node in command.args.get("node", [""])
    ]
