"""Feedback for the likely wrong predictions about retries and circuit breakers."""

from collections.abc import Collection, Mapping, Sequence

from labs.engine.events import OperationEvent
from labs.engine.measures import Mistakes, Moment, seconds


def explain_database_requests(moment: Moment, by_service: Mapping[str, int]) -> Mistakes:
    attempts, services = moment.simulation.parameters["attempts"], len(by_service)
    for count in by_service.values():
        yield count, "That many come from one service, but more than one calls the database."
    if attempts > 1 and set(by_service.values()) == {attempts**2}:
        yield services, "That is the number without any retries."
        for count in (attempts, services * attempts):
            yield (
                count,
                "That retries at one layer only, but each attempt of the gateway starts new "
                "attempts below it.",
            )
        yield services * 2 * attempts, "That adds the attempts of the layers, but they multiply."
        yield services * attempts**3, "That retries at three layers, but the user does not retry."
        yield (
            services * (attempts + 1) ** 2,
            "The number of attempts already includes the first one.",
        )


def explain_errors(requests: Sequence[OperationEvent], failed: Collection[str]) -> Mistakes:
    for number, request in enumerate(requests, 1):
        reason = (
            "needs a service that fails, and the error travels up to the user"
            if str(number) in failed
            else "gets every answer that it needs. A failure matters only on a "
            "request's own path through the call graph"
        )
        yield str(number), f"Request {number} ({request.f}) {reason}."


def explain_breaker(
    arrivals_us: Mapping[int, int], sent: Collection[int], threshold: int
) -> Mistakes:
    failures_us: list[int] = []
    for number, (trace, at_us) in enumerate(arrivals_us.items(), 1):
        if len(failures_us) < threshold:
            reason = (
                f"is still closed, because it has counted {len(failures_us)} of {threshold} "
                "failures"
            )
        elif trace in sent:
            reason = (
                f"has been open since about {seconds(failures_us[-1])}, so a trial is due. "
                "Rejected requests do not extend the pause"
            )
        else:
            cause = "a failed trial" if len(failures_us) > threshold else "the last failure"
            reason = f"is still in the pause that {cause} began at about {seconds(failures_us[-1])}"
        yield str(number), f"When request {number} comes, the breaker {reason}."
        if trace in sent:
            failures_us.append(at_us)
