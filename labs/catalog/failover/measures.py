"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.failover import messages as m
from labs.catalog.failover import mistakes
from labs.catalog.failover.monitor import TIMEOUT_US
from labs.catalog.failover.pool import NEEDED, ROUND_US
from labs.engine.diagrams import Timeline
from labs.engine.events import MessageEvent, NoteEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear


def detection(moment: Moment) -> Measured:
    for note in moment.events:
        if isinstance(note, NoteEvent) and note.name == "detected":
            why = (
                f"The check that was sent at {(note.t_us - TIMEOUT_US) / 1e6:.2f} s timed out at "
                f"{note.t_us / 1e6:.2f} s, which made {note.fields['misses']} in a row."
            )
            return Measured(
                value=f"{note.t_us / 1e6:.2f}",
                why=why,
                mistakes=tuple(mistakes.explain_detection(moment, note)),
            )
    raise Unclear("The monitor has detected no failure.")


def show_checks(moment: Moment) -> Table:
    sent = [one for one in moment.events if isinstance(one, MessageEvent)]
    answered = {
        one.body.number for one in sent if one.src == m.DATABASES[0] and one.dst == m.MONITOR
    }
    rows = tuple(
        (f"{one.t_us / 1e6:.2f}", "yes" if one.body.number in answered else "no")
        for one in sent
        if isinstance(one.body, m.Probe) and one.dst == m.DATABASES[0]
    )
    return Table(title="Checks of the primary", columns=("Sent at (s)", "Answered"), rows=rows)


def need_pool(moment: Moment) -> None:
    if moment.simulation.parameters["cluster"] != "active-active":
        raise Unclear("This cluster has no servers that break at random.")


def downtime(moment: Moment) -> Measured:
    need_pool(moment)
    memory = moment.simulation.processes[m.BALANCER].node.memory
    if memory.rounds == memory.good_rounds:
        raise Unclear("There was no outage.")
    spans = ", ".join(
        f"{since / 1e6:.1f} to {(until or moment.at_us) / 1e6:.1f} s"
        for since, until in memory.outages
    )
    return Measured(
        value=f"{(memory.rounds - memory.good_rounds) * ROUND_US / 1e6:.1f}",
        why=f"The load balancer saw fewer than {NEEDED} working servers from {spans}.",
        mistakes=tuple(mistakes.explain_downtime(moment)),
    )


def show_failures(moment: Moment) -> Table:
    need_pool(moment)
    rows = tuple(
        (id, f"{since / 1e6:.1f}", f"{(until or moment.at_us) / 1e6:.1f}")
        for id in m.SERVERS[: NEEDED + moment.simulation.parameters["spares"]]
        for since, until in moment.simulation.processes[id].node.memory.outages
    )
    return Table(
        title="Broken servers",
        columns=("Server", "From (s)", "To (s)"),
        rows=rows,
        diagram=Timeline(at=1, until=2, colour=0),
    )


MEASURES = (
    Measure(
        name="detection",
        title="When does the monitor declare the primary dead?",
        kind="number",
        unit="s",
        take=detection,
    ),
    Measure(
        name="downtime",
        title="For how long are there too few servers?",
        kind="number",
        unit="s",
        take=downtime,
    ),
)
GIVENS = (
    Given(name="checks", title="The health checks so far", show=show_checks),
    Given(name="failures", title="When each server was broken", show=show_failures),
)
