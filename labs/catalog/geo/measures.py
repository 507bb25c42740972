"""What questions can ask of a run, and the tables from which the answers follow."""

from statistics import median

from labs.catalog.geo import messages as m
from labs.catalog.geo import mistakes
from labs.catalog.geo.invariants import members
from labs.engine.diagrams import Bars
from labs.engine.events import OperationEvent
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear
from labs.engine.regions import one_way_us

SOURCE = "Regions (IBM Cloud's averages of 17 August to 15 September 2024)"


def latency(moment: Moment) -> Measured:
    operations = [one for one in moment.events if isinstance(one, OperationEvent)]
    begun_us = {one.operation: one.t_us for one in operations if one.type == "invoke"}
    took_us = [one.t_us - begun_us[one.operation] for one in operations if one.type == "ok"]
    if not took_us:
        raise Unclear("No request has succeeded.")
    ms = round(median(took_us) / 1000)
    return Measured(
        value=str(ms),
        why=f"{explain_trips(moment)}The median of {len(took_us)} requests was {ms} ms.",
        mistakes=tuple(mistakes.explain_latency(moment, ms)),
    )


def explain_trips(moment: Moment) -> str:
    parameters, trip_ms = moment.simulation.parameters, mistakes.compute_round_trip_ms
    if voters := members(moment.simulation):
        majority_ms = sorted(trip_ms(m.region_of(id)) for id in voters)[len(voters) // 2]
        return f"A majority of the voters is within a round trip of {majority_ms:.0f} ms. "
    if not moment.notes("loaded") or parameters["replica"]:
        return ""
    code, database = (m.HOME, m.FAR) if parameters["code"] == "edge" else (m.FAR, m.HOME)
    return (
        f"The round trip to the code takes {trip_ms(code):.0f} ms, and the queries "
        f"{parameters['queries']} · {trip_ms(database):.0f} ms. "
    )


def show_regions(moment: Moment) -> Table:
    voters = [m.region_of(id) for id in members(moment.simulation)]
    rows = tuple(
        (m.title_of(region), str(2 * one_way_us(m.HOME, region) // 1000), str(voters.count(region)))
        for region in dict.fromkeys(map(m.region_of, moment.simulation.processes))
    )
    columns = ("Region", "Round trip from Frankfurt (ms)", "Voters")[: 3 if voters else 2]
    has_africa = any(row[0] == "Johannesburg" for row in rows)
    title = f"{SOURCE}; Johannesburg from Azure's medians" if has_africa else SOURCE
    return Table(
        title=title,
        columns=columns,
        rows=tuple(row[: len(columns)] for row in rows),
        diagram=Bars(value=1, note="voters: {2}" if voters else ""),
    )


MEASURES = (Measure("latency", "How long does a request take?", "number", latency, unit="ms"),)
GIVENS = (Given("regions", "The regions", show_regions),)
