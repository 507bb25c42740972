"""Turns a scenario into a night for the console, and replays it for the search and the debrief.

The console and the logs name a component by its id, so the night plays on a copy of the design in
which each id is the name that the student gave. Nothing here is marked.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import count
from textwrap import wrap
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.brief import HOURS, ORDINARY, Brief, Scenario
from labs.catalog.studio.design import Design
from labs.catalog.studio.scenarios import pick_victim, write_commands
from labs.studio.incidents import judge
from labs.studio.incidents.actions import ARRIVAL, Action, list_machines, write_change, write_script
from labs.studio.incidents.alerts import PAGE_MINUTES, PAGE_PERCENT, find_alarms
from labs.studio.incidents.files import USERS, Command, Setting, ShopNight, configure
from labs.studio.incidents.monitoring import Night
from labs.studio.judge import SEEDS, as_judged
from labs.studio.trials import list_configs

FAULT_MINUTE = 8
ENDLESS_S = 600  # longer than any shift
WATCHING = (Action(what="wait"),) * 3
ID_LENGTH_MAX = 20  # which fits a box of the map


def plan_night(
    design: Design, brief: Brief, scenario: Scenario, turn: int, mitigation: Sequence[Setting] = ()
) -> ShopNight:
    ids = name_parts(design)

    def rename_machines(args: dict[str, Any]) -> dict[str, Any]:
        machines = [one.partition(".") for one in args.get("node", ())]
        renamed = [ids[id] + dot + rest for id, dot, rest in machines]
        return args | {"node": renamed} if renamed else args

    commands = (one for one in list_commands(design, brief, scenario, turn) if one[0] < ENDLESS_S)
    return ShopNight(
        seed=SEEDS[0],
        design=rename_parts(as_judged(design), ids),
        brief=hold_at_peak(brief),
        trouble=tuple(Command(at, name, rename_machines(args)) for at, name, args in commands),
        mitigation=tuple(Setting(ids[one.of], one.name, one.value) for one in mitigation),
    )


def list_commands(design: Design, brief: Brief, scenario: Scenario, turn: int) -> list[Command]:
    """The scenario without an end. The load rises from the start, and the fault comes later."""
    configs, commands = list_configs(design, brief), []
    for incident in scenario.incidents:
        begins, seconds = FAULT_MINUTE if incident.at_s else 0, incident.for_s or ENDLESS_S
        written = write_commands(incident, seconds, configs, pick_victim(incident, configs, turn))
        minutes = (begins, begins + seconds)
        commands += [Command(at, *command) for at, command in zip(minutes, written, strict=False)]
    return commands


def name_parts(design: Design) -> dict[str, str]:
    """A readable and unique id for each component and wire, by its present id."""
    people = next(box for box in design.boxes if box.role == "people")
    ids = {people.id: USERS}

    def add(id: str, wanted: str) -> None:
        names = (f"{wanted}-{number}" if number > 1 else wanted for number in count(1))
        ids[id] = next(name for name in names if name not in ids.values())

    for box in design.boxes:
        if box is not people:
            words = re.findall(r"[a-z0-9]+", box.title.lower())
            fitting = wrap(" ".join(words), ID_LENGTH_MAX) or [box.part]
            add(box.id, fitting[0].replace(" ", "-"))
    for wire in design.wires:
        add(wire.id, f"{ids[wire.source]}-to-{ids[wire.target]}"[:36])
    return ids


def rename_parts(design: Design, ids: dict[str, str]) -> Design:
    return Design(
        boxes=tuple(replace(box, id=ids[box.id]) for box in design.boxes),
        wires=tuple(
            replace(wire, id=ids[wire.id], source=ids[wire.source], target=ids[wire.target])
            for wire in design.wires
        ),
    )


def hold_at_peak(brief: Brief) -> Brief:
    """Without the chapter's scenarios and hints, which a run would show to its owner."""
    assert brief.chapter
    return replace(
        brief,
        users=tuple(replace(crowd, hours=(100,) * HOURS) for crowd in brief.users),
        days=(),
        chapter=replace(brief.chapter, trouble=ORDINARY, hints=()),
    )


def is_calm(plan: ShopNight) -> bool:
    """Whether the night passes without a page and without an outage."""
    replay = judge.replay(plan)
    return not (
        find_alarms(replay["errors"], PAGE_PERCENT, PAGE_MINUTES) or judge.is_outage(replay)
    )


def is_paged(plan: ShopNight) -> bool:
    """Whether the alert is firing on arrival, and the outage lasts."""
    replay = judge.replay(plan)
    is_firing = min(replay["errors"][ARRIVAL - PAGE_MINUTES : ARRIVAL]) > PAGE_PERCENT
    return is_firing and judge.is_outage(replay)


def is_mitigated(plan: ShopNight) -> bool:
    """Whether the settings restore the service, also for a student who watches for a while."""
    errors = judge_restoration(plan, (*mitigate(plan), *WATCHING))["errors"]
    first_end = judge.count_minutes(write_script(plan, mitigate(plan)).now)
    ends = range(first_end, len(errors) + 1)
    return not any(judge.is_outage({"errors": errors[:end]}) for end in ends)


def is_prevented(plan: ShopNight) -> bool:
    """Whether there is no outage if the plan's settings are in place before the night."""
    repaired = replace(plan, design=configure(plan.design, plan.mitigation))
    return not judge.is_outage(judge.replay(repaired))


def mitigate(plan: ShopNight) -> tuple[Action, ...]:
    """On arrival, and it takes as long as it would take the student."""
    return (write_change(plan.mitigation),)


def judge_restoration(plan: ShopNight, actions: Sequence[Action]) -> dict[str, Any]:
    """The night goes on untouched after the last action, so only a lasting recovery counts."""
    script, night = write_script(plan, tuple(actions)), Night(plan)
    night.play(script.commands, judge.count_minutes(script.now))
    errors = night.signals[USERS]["errors"]
    return {
        "restored": not judge.is_outage({"errors": errors}),
        "bad": sum(percent >= judge.OUTAGE_PERCENT for percent in errors[ARRIVAL:]),
        "errors": errors,
        "requests": night.signals[USERS]["requests"],
    }


def plan_replays(plan: ShopNight) -> Iterator[tuple[str, ShopNight]]:
    """The night with one thing changed at a time, and the quiet nights that test an alert."""
    rush = tuple(one for one in plan.trouble if one.action == "spike")
    fault = tuple(one for one in plan.trouble if one.action != "spike")
    yield "happened", plan
    yield "mitigated", replace(plan, trouble=tuple(write_script(plan, mitigate(plan)).commands))
    if rush and fault:
        yield "no fault", replace(plan, trouble=rush)
        yield "no rush", replace(plan, trouble=fault)
    for night in range(1, judge.OTHER_NIGHTS + 1):
        trouble = (*(rush if fault else ()), *_make_blip(plan, night))
        yield f"quiet {night}", replace(plan, trouble=trouble, seed=plan.seed + night)


def _make_blip(plan: ShopNight, night: int) -> list[Command]:
    """One bad minute at the site's entrance, for which nobody should be woken."""
    entrances = [wire.target for wire in plan.design.wires if wire.source == USERS]
    node = [one for id in entrances for one in list_machines(plan, plan.design, id)]
    return [
        Command(ARRIVAL + night + later, "fail", {"node": node, "percent": percent})
        for later, percent in enumerate((5 * night, 0))
    ]
