"""Judges a shift by replaying its night with one thing changed at a time.

Seeds are drawn at random, so an unfair variant cannot be ruled out. Where an answer fails, the
judge therefore replays the reference answer too, and waives the part if that fails as well.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.design import Design, Document
from labs.studio.incidents.actions import ARRIVAL, Action, count_cores, write_script
from labs.studio.incidents.files import GATEWAY, USERS, Event, Setting, Variant, configure
from labs.studio.incidents.monitoring import play

NIGHT = 32  # minutes of a replay
LASTING = 10  # the last minutes of a night decide whether it is an outage
OUTAGE_PERCENT = 8  # of the requests fail
OTHER_NIGHTS = 3
BUDGET_PERCENT = 135  # of the cores that the night began with
GRACE = 8  # bad minutes on duty that cost no marks
VERSION = 1  # rises whenever the same shift would get another mark
PARTS = {"trigger": 30, "amplifier": 35, "fix": 35}  # of the diagnosis
REFERENCE = "reference "  # before the name of a replay
Series = dict[str, list[int]]

# What can turn a small fault into an outage, with the setting that takes it away. Too little
# capacity is not among them: more of it can be a fix, but it explains nothing.
WIRE_AMPLIFIERS: tuple[tuple[str, str, bool | int], ...] = (
    ("retries", "attempts", 1),
    ("a long timeout", "timeout_ms", 500),
    ("no health checks", "checks", True),
    ("no ejection of failing machines", "eject_failures", 1),
    ("no circuit breaker", "breaker_failures", 5),
)


class PostMortem(Document, frozen=True, kw_only=True):
    trigger: int  # the index of a change
    amplifier: Setting
    fix: tuple[Setting, ...]


def list_amplifiers(design: Design) -> dict[str, Setting]:
    """The choices of a post-mortem. They follow from the configuration alone."""
    found = {"gateway: a high limit per user": Setting(GATEWAY, "requests", 2)}
    for wire in design.wires[1:]:
        for label, name, value in WIRE_AMPLIFIERS:
            if wire[name] != value:
                found[f"{wire.source} → {wire.target}: {label}"] = Setting(wire.id, name, value)
    for box in design.boxes:
        if box.part in ("service", "database"):
            label = f"{box.id}: a queue that serves the oldest request first"
            found[label] = Setting(box.id, "order", "newest-first")
            if not box["drops_late"]:
                label = f"{box.id}: work on requests whose deadline has passed"
                found[label] = Setting(box.id, "drops_late", True)
    return dict(sorted(found.items()))


def replay(variant: Variant) -> Series:
    """What users saw, and the highest CPU load and queue of any component."""
    metrics = play(variant, write_script(variant).commands, NIGHT)["metrics"]
    inner = [one for one in metrics.values() if "cpu" in one]
    return dict(metrics[USERS]) | {
        signal: [max(one[signal][minute] for one in inner) for minute in range(NIGHT)]
        for signal in ("cpu", "queue")
    }


def is_outage(series: Series) -> bool:
    return sum(series["errors"][-LASTING:]) >= OUTAGE_PERCENT * LASTING


def leave_out(variant: Variant, index: int) -> Variant:
    return replace(variant, events=variant.events[:index] + variant.events[index + 1 :])


def alter(variant: Variant, settings: tuple[Setting, ...], night: int = 0) -> Variant:
    return replace(variant, design=configure(variant.design, settings), seed=variant.seed + night)


def is_affordable(variant: Variant, cores: int) -> bool:
    return 100 * cores <= BUDGET_PERCENT * count_cores(variant, variant.design)


def can_afford(variant: Variant, fix: tuple[Setting, ...]) -> bool:
    return is_affordable(variant, count_cores(variant, configure(variant.design, fix)))


def write_reference(variant: Variant) -> PostMortem:
    incident = variant.incident
    return PostMortem(trigger=variant.trigger, amplifier=incident.amplifier, fix=incident.fix)


def _plan_tests(variant: Variant, answer: PostMortem) -> Iterator[tuple[str, Variant]]:
    yield "trigger", leave_out(variant, answer.trigger)
    yield "amplifier", alter(variant, (answer.amplifier,))
    for night in range(1, OTHER_NIGHTS + 1):
        yield f"fix {night}", alter(variant, answer.fix, night)


def plan_replays(
    variant: Variant, answer: PostMortem, runs: dict[str, Series]
) -> Iterator[tuple[str, Variant]]:
    """The caller puts each result into `runs` before it asks for the next replay.

    A quiet night lacks the trigger, and has one bad minute that nobody should be woken for.
    """
    yield "happened", variant
    yield from _plan_tests(variant, answer)
    for name, test in _plan_tests(variant, write_reference(variant)):
        if is_outage(runs[name]):
            yield REFERENCE + name, test
    quiet = leave_out(variant, variant.trigger)
    for night in range(1, OTHER_NIGHTS + 1):
        blip = Event(text="", what="fail", amount=5 * night, minutes=1, at=ARRIVAL + night)
        yield f"quiet {night}", alter(replace(quiet, events=(*quiet.events, blip)), (), night)


def mark_diagnosis(variant: Variant, answer: PostMortem, runs: dict[str, Series]) -> dict[str, Any]:
    def passes(name: str) -> bool:
        return not is_outage(runs[name]) or is_outage(runs[REFERENCE + name])

    nights = [f"fix {night + 1}" for night in range(OTHER_NIGHTS)]
    affordable = can_afford(variant, answer.fix)
    right = {name: passes(name) for name in ("trigger", "amplifier")}
    right["fix"] = affordable and all(map(passes, nights))
    held = sum(not is_outage(runs[name]) for name in nights)
    mark = sum(points for part, points in PARTS.items() if right[part])
    return right | {"held": held, "affordable": affordable, "mark": mark}


def mark_restoration(variant: Variant, actions: tuple[Action, ...]) -> dict[str, Any]:
    """The night goes on untouched after the last action, so only a lasting recovery counts."""
    script = write_script(variant, actions)
    users = play(variant, script.commands, script.now + LASTING + 4)["metrics"][USERS]
    bad = sum(percent >= OUTAGE_PERCENT for percent in users["errors"][ARRIVAL:])
    restarts = sum(one.what == "restart" for one in actions)
    needless = sum(one.what == "rollback" and one.value != variant.trigger for one in actions)
    costs = {
        "minutes": 3 * max(0, bad - GRACE),
        "restarts": 15 * max(0, restarts - 1),
        "rollbacks": 20 * needless,
    }
    restored, affordable = not is_outage(users), is_affordable(variant, script.cores_max)
    mark = restored * max(20, 100 - sum(costs.values())) // (1 if affordable else 2)
    facts = {"restored": restored, "affordable": affordable, "bad": bad, "costs": costs}
    return facts | {"mark": mark, "errors": users["errors"]}


def find_alarms(values: list[int], threshold: int, window: int) -> list[int]:
    """The minutes at which an alert begins to fire: all of its window was above the threshold."""
    alarms, above = [], 0
    for minute, value in enumerate(values, 1):
        above = above + 1 if value > threshold else 0
        if above == window:
            alarms.append(minute)
    return alarms


def check(variant: Variant) -> dict[str, bool]:
    """What must hold for a variant to be a fair question."""
    incident, trigger = variant.incident, variant.trigger
    decoys = [index for index in range(len(variant.events)) if index != trigger]
    return {
        "outage": is_outage(replay(variant)),
        "none_without_trigger": not is_outage(replay(leave_out(variant, trigger))),
        "same_without_decoys": all(is_outage(replay(leave_out(variant, one))) for one in decoys),
        "none_without_amplifier": incident.amplifier in list_amplifiers(variant.design).values()
        and not is_outage(replay(alter(variant, (incident.amplifier,)))),
        "repaired_by_fix": can_afford(variant, incident.fix)
        and not is_outage(replay(alter(variant, incident.fix))),
    }
