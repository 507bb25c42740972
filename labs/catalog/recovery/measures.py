"""What questions can ask of a run, and the table from which the answers follow."""

from labs.catalog.recovery import backups as b
from labs.catalog.recovery import messages as m
from labs.catalog.recovery import mistakes
from labs.catalog.recovery.actions import active
from labs.catalog.recovery.database import Database, Incident
from labs.engine.diagrams import Tiles
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed


def recovered(moment: Moment) -> tuple[Database, Incident]:
    database = active(moment.simulation).node
    assert isinstance(database, Database)
    if not database.disk.incident or database.open_incident:
        raise Unclear("The shop has not recovered from a disaster.")
    return database, database.disk.incident


def lost_hours(moment: Moment) -> Measured:
    _, incident = recovered(moment)
    point, disaster = b.clock(incident.at_min - incident.lost_min), b.clock(incident.at_min)
    why = f"The restore reached {point}, and the disaster was on {disaster}."
    return Measured(
        value=str(round(incident.lost_min / b.HOUR)),
        why=why,
        mistakes=tuple(mistakes.explain_lost_hours(moment, incident)),
    )


def backups_used(moment: Moment) -> Measured:
    applied = recovered(moment)[0].memory.applied
    days = [b.day_of(at_min) for at_min in applied]
    return Measured(
        value=str(len(days)),
        why=f"It applied the backups of {listed(days)}.",
        rows=tuple(map(b.clock, applied)),
        mistakes=tuple(mistakes.explain_backups_used(moment, recovered(moment)[1], len(applied))),
    )


def show_backups(moment: Moment) -> Table:
    rows = tuple(
        (b.clock(one.at_min), one.kind, "corrupt" if one.corrupt else "intact")
        for one in moment.simulation.processes[m.STORE].node.disk.backups
    )
    return Table(
        title="Backups, oldest first",
        columns=("Taken", "Kind", "State"),
        rows=rows,
        diagram=Tiles(text="{2}", note="{1}", colour=2),
    )


MEASURES = (
    Measure("lost_hours", "How many hours of orders are lost?", "number", lost_hours, unit="h"),
    Measure("backups_used", "How many backups make up the restored table?", "number", backups_used),
)
GIVENS = (Given("backups", "The backups", show_backups),)
