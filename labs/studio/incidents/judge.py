"""Judges a shift by replaying its night with one thing changed at a time.

Seeds are drawn at random, so an unfair variant cannot be ruled out. Where an answer fails, the
judge therefore replays the reference answer too, and waives the part if that fails as well.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.design import Design, Document
from labs.studio.incidents.actions import (
    ARRIVAL,
    Action,
    add_event,
    compute_quota,
    count_cores,
    write_script,
)
from labs.studio.incidents.files import (
    GATEWAY,
    USERS,
    Event,
    Plan,
    Setting,
    Variant,
    configure,
    find_service,
)
from labs.studio.incidents.monitoring import Night

NIGHT = 32  # minutes of a replay
LASTING = 10  # the last minutes of a night decide whether it is an outage
OUTAGE_PERCENT = 8  # of the requests fail
OTHER_NIGHTS = 3
SETTLING = 4  # minutes between the last action and those that decide
MARK_MIN = 20  # for a service that was restored
SHED_PER_POINT = 10  # requests of customers that the gateway turned away
GRACE = 8  # bad minutes on duty that cost no marks
VERSION = 1  # rises whenever the same shift would get another mark
PARTS = {"trigger": 30, "amplifier": 35, "fix": 35}  # of the diagnosis
REFERENCE = "reference "  # before the name of a replay
type Replay = dict[
    str, Any
]  # a series for each signal, and the commonest `reason` for a late failure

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
    providers = [box.id for box in design.boxes if box.role == "provider"]
    for wire in design.wires[1:]:
        for label, name, value in WIRE_AMPLIFIERS:
            if wire[name] != value:
                found[f"{wire.source} → {wire.target}: {label}"] = Setting(wire.id, name, value)
        if wire.target in providers and not wire["fallback"]:
            found[f"{wire.source} → {wire.target}: no fallback"] = Setting(
                wire.id, "fallback", True
            )
    for box in design.boxes:
        if box.role == "cache" and box["ttl_s"] < 60:
            found[f"{box.id}: a short time to live"] = Setting(box.id, "ttl_s", 600)
        if box.role == "database" and box["replicas"]:
            label = "reads from replicas" if box["replica_reads"] else "no reads from replicas"
            found[f"{box.id}: {label}"] = Setting(box.id, "replica_reads", not box["replica_reads"])
        if box.part in ("service", "database"):
            label = f"{box.id}: a queue that serves the oldest request first"
            found[label] = Setting(box.id, "order", "newest-first")
            if not box["drops_late"]:
                label = f"{box.id}: work on requests whose deadline has passed"
                found[label] = Setting(box.id, "drops_late", True)
    return dict(sorted(found.items()))


def replay(variant: Plan) -> Replay:
    """The users' signals, and the worst value of each inner signal in any component."""
    night, commands = Night(variant), write_script(variant).commands
    acted = max((one.minute + 1 for one in commands if one.action == "edit"), default=ARRIVAL)
    night.play(commands, count_minutes(acted))
    found: Replay = {**night.signals[USERS], "reason": _find_reason(night)}
    for signal in ("cpu", "queue", "age", "lag", "hits"):
        pick_worst = min if signal == "hits" else max
        if rows := [series[signal] for series in night.signals.values() if signal in series]:
            found[signal] = [pick_worst(values) for values in zip(*rows, strict=True)]
    if "hits" in found:
        found["misses"] = [100 - percent for percent in found.pop("hits")]
    return found


def count_minutes(acted: int) -> int:
    """The length of a night whose last action was over at this minute."""
    return max(NIGHT, acted + SETTLING + LASTING)


def _find_reason(night: Night) -> str:
    reasons: Counter[str] = sum(night.failures[-LASTING:], Counter())
    return max(reasons, key=reasons.__getitem__, default="")


def is_outage(series: Replay) -> bool:
    return average_last_minutes(series["errors"]) >= OUTAGE_PERCENT


def average_last_minutes(errors: list[int]) -> int:
    return sum(errors[-LASTING:]) // LASTING


def is_bystander(variant: Variant, id: str) -> bool:
    """Whether a component or a wire belongs to a service that had no part in the incident."""
    incident, design = variant.incident, variant.design
    involved = {find_service(design, of) for of in (incident.trigger.of, incident.amplifier.of)}
    return involved != {None} and find_service(design, id) not in {None, *involved}


def leave_out(variant: Variant, index: int) -> Variant:
    return replace(variant, events=variant.events[:index] + variant.events[index + 1 :])


def alter(variant: Variant, settings: tuple[Setting, ...], night: int = 0) -> Variant:
    return replace(variant, design=configure(variant.design, settings), seed=variant.seed + night)


def is_affordable(variant: Variant, cores: int) -> bool:
    return cores <= compute_quota(variant)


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
    variant: Variant, answer: PostMortem, runs: dict[str, Replay]
) -> Iterator[tuple[str, Variant]]:
    """The caller puts each result into `runs` before it asks for the next replay."""
    yield "happened", variant
    yield from _plan_tests(variant, answer)
    for name, test in _plan_tests(variant, write_reference(variant)):
        if is_outage(runs[name]):
            yield REFERENCE + name, test
    if not variant.incident.introductory:
        yield from plan_quiet_nights(variant)


def plan_quiet_nights(variant: Variant) -> Iterator[tuple[str, Variant]]:
    """A quiet night lacks the trigger, and has one bad minute that nobody should be woken for."""
    quiet = leave_out(variant, variant.trigger)
    for night in range(1, OTHER_NIGHTS + 1):
        blip = Event(text="", what="fail", amount=5 * night, minutes=1, at=ARRIVAL + night)
        yield f"quiet {night}", alter(replace(quiet, events=(*quiet.events, blip)), (), night)


def mark_diagnosis(variant: Variant, answer: PostMortem, runs: dict[str, Replay]) -> dict[str, Any]:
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
    """The night goes on untouched after the last action, so only a lasting recovery counts.
    A trigger that recurs does so after that, and the service has to recover again by itself.
    """
    script, trigger, night = (
        write_script(variant, actions),
        variant.incident.trigger,
        Night(variant),
    )
    minutes = end = script.now + SETTLING + LASTING
    if trigger.recurs:
        add_event(script, variant, trigger, end)
        minutes += trigger.minutes + SETTLING + LASTING
    night.play(script.commands, minutes)
    errors = night.signals[USERS]["errors"]
    bad = sum(percent >= OUTAGE_PERCENT for percent in errors[ARRIVAL:end])
    shed = sum(reasons[f"over the limit at {GATEWAY}"] for reasons in night.failures[ARRIVAL:end])
    costs = _count_costs(variant, actions, bad, shed)
    recovered = not is_outage({"errors": errors[:end]})
    relapsed = recovered and is_outage({"errors": errors})
    affordable = is_affordable(variant, script.cores_max)
    mark = recovered * max(MARK_MIN, 100 - sum(costs.values()))
    return {
        "restored": recovered and not relapsed,
        "relapsed": relapsed,
        "affordable": affordable,
        "bad": bad,
        "shed": shed,
        "costs": costs,
        "mark": mark // 2 if relapsed or not affordable else mark,
        "errors": errors if recovered else errors[:end],
    }


def _count_costs(
    variant: Variant, actions: tuple[Action, ...], bad: int, shed: int
) -> dict[str, int]:
    restarts = [action.of for action in actions if action.what == "restart"]
    rollbacks = [action.value for action in actions if action.what == "rollback"]
    costs = {
        "minutes": 3 * max(0, bad - GRACE),
        "restarts": 15 * max(0, len(restarts) - 1),
        "rollbacks": 20 * sum(index != variant.trigger for index in rollbacks),
    }
    if variant.rules.is_strict:
        touched = {*restarts, *(setting.of for action in actions for setting in action.settings)}
        services = {find_service(variant.design, id) for id in touched if is_bystander(variant, id)}
        costs |= {"bystanders": 20 * len(services), "shedding": shed // SHED_PER_POINT}
    return costs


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
