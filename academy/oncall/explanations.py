"""Sentences that say why a shift lost each of its points."""

from typing import Any

from labs.studio.incidents import judge
from labs.studio.incidents.actions import compute_quota, count_cores
from labs.studio.incidents.files import Variant, configure

COSTS = {
    "minutes": f"The bad minutes after the first {judge.GRACE}",
    "restarts": "Restarting more than once",
    "rollbacks": "Rolling back what was harmless",
    "bystanders": "Changing or restarting healthy services",
    "shedding": "Turning customers away at the gateway",
}
REPLAYED = {
    "trigger": "Without this change",
    "amplifier": "Without this property",
    "fix": "With it",
}
REASONS = {
    "error at ": "an exception at ",
    "queue full at ": "a full queue at ",
    "too late at ": "a deadline that passed in the queue of ",
    "over the limit at ": "the rate limit of the ",
    "stale answer": "an out-of-date answer",
    "bulkhead to ": "that the bulkhead to ",
    "breaker to ": "that the circuit breaker to ",
    "nobody waits for it any longer": "a deadline that had passed",
}


def explain_restoration(verdict: dict[str, Any]) -> list[str]:
    if not verdict["mark"]:
        failures = _describe_failures(verdict["errors"])
        return [f"We let the night go on after your shift, and {failures} It earns no points."]
    costs = {name: verdict["costs"].get(name, 0) for name in COSTS}
    sentences = [
        f"Users had {_format_count(verdict['bad'], 'bad minute')} after you took over.",
        f"A minute is bad if at least {judge.OUTAGE_PERCENT} % of its requests fail.",
    ]
    sentences += [
        f"{COSTS[name]} cost {_format_count(points, 'point')}."
        for name, points in costs.items()
        if points
    ]
    if 100 - sum(costs.values()) < judge.MARK_MIN:
        sentences.append(f"These costs always leave {judge.MARK_MIN} points.")
    if not verdict["affordable"]:
        sentences.append("The machines that you added were over budget, which halves the mark.")
    if verdict.get("relapsed"):
        sentences.append(
            "The outage came back when its trigger was repeated after your shift. That halves the "
            "mark, and the service does not count as restored."
        )
    return sentences


def explain_answer(
    variant: Variant, answer: judge.PostMortem, part: str, replay: judge.Replay
) -> list[str]:
    """For a part of the post-mortem that earned nothing, with its worst replay."""
    sentences = []
    if part == "fix" and not judge.can_afford(variant, answer.fix):
        cores = count_cores(variant, configure(variant.design, answer.fix))
        sentences.append(
            f"It needs {cores} cores, and the budget pays for {compute_quota(variant)}."
        )
    if judge.is_outage(replay):
        sentences.append(f"{REPLAYED[part]}, {_describe_failures(replay['errors'])}")
        if reason := replay.get("reason"):
            for short, words in REASONS.items():
                reason = reason.replace(short, words)
            sentences.append(f"The most common reason was {reason}.")
    places = {
        "trigger": [variant.events[answer.trigger].of],
        "amplifier": [answer.amplifier.of],
        "fix": [setting.of for setting in answer.fix],
    }
    if all(judge.is_bystander(variant, id) for id in places[part]):
        sentences.append("Your answer concerns a service that was healthy.")
    return sentences


def _describe_failures(errors: list[int]) -> str:
    return (
        f"{judge.average_last_minutes(errors)} % of the requests still failed in the last "
        f"{judge.LASTING} minutes. From {judge.OUTAGE_PERCENT} % on, that is an outage."
    )


def _format_count(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"
