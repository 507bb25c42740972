"""Feedback for the likely wrong predictions about load and queues."""

from collections.abc import Collection, Mapping

from labs.engine.measures import Mistakes, Moment


def explain_inside(per_s: float, stayed_ms: float) -> Mistakes:
    rate, latency_ms = round(per_s), round(stayed_ms, 1)  # as the table shows them
    yield (
        rate,
        "That is how many arrive in a second. The number inside also depends on how long each "
        "stays.",
    )
    yield (
        rate * latency_ms,
        "That multiplies a rate per second by milliseconds. Convert the time to seconds.",
    )
    if latency_ms:
        for quotient in (rate / latency_ms, 1000 * rate / latency_ms):
            yield (
                quotient,
                "That divides the rate by the time, but a longer stay means more requests inside.",
            )


def explain_saturation(busy_us: Mapping[str, float], span_us: int) -> Mistakes:
    for component, each_us in busy_us.items():
        yield (
            component,
            f"The utilisation of “{component}” is about {100 * each_us / span_us:.0f} %: its rate "
            "times the time per request, divided by its workers. Another component's is higher.",
        )


def explain_waits(
    moment: Moment, arrivals_us: Mapping[int, int], late: Collection[int]
) -> Mistakes:
    parameters, times_us = moment.simulation.parameters, list(arrivals_us.values())
    for position, (trace, at_us) in enumerate(arrivals_us.items()):
        recent = sum(
            at_us - earlier_us < 1000 * parameters["service_ms"]
            for earlier_us in times_us[:position]
        )
        if trace not in late:
            reason = (
                "finds one worker busy, but another is free"
                if recent
                else "finds a worker that has no earlier request left to finish"
            )
        elif recent < parameters["workers"]:
            reason = (
                "finds no free worker, because an earlier request had to wait and so ends later"
            )
        else:
            reason = (
                "finds no free worker, because an earlier request keeps each one for "
                f"{parameters['service_ms']} ms"
            )
        yield str(position + 1), f"Request {position + 1} {reason}."
