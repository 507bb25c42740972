"""Feedback for the likely wrong predictions about health checks and downtime."""

from labs.catalog.failover.messages import SERVERS
from labs.catalog.failover.monitor import TIMEOUT_US
from labs.catalog.failover.pool import NEEDED, ROUND_US
from labs.engine.events import FaultEvent, NoteEvent
from labs.engine.measures import Mistakes, Moment


def explain_detection(moment: Moment, detected: NoteEvent) -> Mistakes:
    at_s, misses = detected.t_us / 1e6, detected.fields["misses"]
    interval_s, timeout_s = moment.simulation.parameters["interval_ms"] / 1000, TIMEOUT_US / 1e6
    yield at_s - timeout_s, "That is when a check is sent, but it fails only after its timeout."
    for count in range(1, misses):
        yield (
            at_s - (misses - count) * interval_s,
            f"By then the monitor has counted only {count} of the {misses} failures that it needs.",
        )
    yield at_s + interval_s, "That waits for one more failed check than the threshold requires."
    faults_s = [event.t_us / 1e6 for event in moment.events if isinstance(event, FaultEvent)]
    if len(faults_s) == 1:
        yield (
            at_s - faults_s[0],
            "That is how long detection takes. Count from the start of the run.",
        )
        for extra_s in (0, timeout_s):
            yield (
                faults_s[0] + misses * interval_s + extra_s,
                "That counts intervals from the stop, but the checks keep their own schedule.",
            )


def explain_downtime(moment: Moment) -> Mistakes:
    spares = moment.simulation.parameters["spares"]
    outages = [
        (since_us, until_us or moment.at_us)
        for server in SERVERS[: NEEDED + spares]
        for since_us, until_us in moment.simulation.processes[server].node.memory.outages
    ]
    broken = [
        sum(since_us <= at_us < until_us for since_us, until_us in outages)
        for at_us in range(0, moment.at_us, ROUND_US)
    ]
    round_s = ROUND_US / 1e6
    if spares:
        yield (
            sum(map(bool, broken)) * round_s,
            "That is about how long any server is broken, but a spare covers a single failure.",
        )
    yield (
        sum(broken) * round_s,
        "That adds up all failures. Look at how many servers are broken at the same time.",
    )
    yield (
        broken.count(NEEDED + spares) * round_s,
        "That counts only the time without any working server, but one is too few as well.",
    )
