"""Feedback for the likely wrong predictions about autoscalers and functions."""

from collections.abc import Collection, Sequence
from math import ceil

from labs.engine.measures import Mistakes, seconds
from labs.parts.autoscaling.autoscaler import Asked


def explain_wanted(replicas: int, total_percent: int, target_percent: int, wanted: int) -> Mistakes:
    exact = total_percent / target_percent
    if wanted != ceil(exact):
        yield (
            ceil(exact),
            "The formula gives that, but first check whether the mean is within the tolerance.",
        )
    yield (
        replicas,
        "That is the present number, but the mean is outside the tolerance of the target.",
    )
    yield int(exact), "That rounds down, which would leave the replicas above their target."
    yield (
        ceil(exact / replicas),
        "That is the mean divided by the target. It must still be multiplied by the number of "
        "replicas.",
    )
    yield wanted - replicas, "That is the change, but the autoscaler asks for a total."


def explain_falls_to(shown: Sequence[Asked], in_window: Sequence[int]) -> Mistakes:
    for recommendation in shown:
        if recommendation.replicas in in_window:
            feedback = (
                "The autoscaler also asked for more within the window, so that was not enough "
                "throughout."
            )
        else:
            feedback = (
                "The autoscaler asked for that before the window began, so it no longer counts."
            )
        yield recommendation.replicas, feedback


def explain_cold_starts(
    requests: Sequence[tuple[int, int]], ends_us: Sequence[int], cold: Collection[str]
) -> Mistakes:
    for position, (at_us, _) in enumerate(requests):
        row = str(position + 1)
        busy_until_us = [end_us for end_us in ends_us[:position] if end_us > at_us]
        if row not in cold:
            yield (
                row,
                f"When request {row} comes, an instance has finished its work and is still warm.",
            )
        elif busy_until_us:
            yield (
                row,
                f"Request {row} finds no instance free before {seconds(min(busy_until_us))}. An "
                "instance is busy during its cold start as well as its work.",
            )
        else:
            yield row, f"When request {row} comes, no instance is running yet."
