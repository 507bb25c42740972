"""The list of a brief's scenarios, in which each row becomes its result when the judge has one."""

from typing import Any

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.stats import ORDINARY_DAY, objectives_of

type Row = dict[str, Any]  # has the fields of a `ScenarioResult`, or else `met` is None


def list_rows(brief: Brief | None, results: list[Row] | None) -> list[Row]:
    """The open scenarios in the brief's order, and then the hidden ones that have a result.

    Beside a board there is room for the details of one miss. Without a brief, all are unfolded.
    """
    scenarios = (ORDINARY_DAY, *brief.public().days) if brief else ()
    rows = {one.name: describe_scenario(brief, one) for one in scenarios if brief}
    for result in results or ():
        known = rows.get(result["name"], {})
        rows[result["name"]] = known | result | {"result": summarise_result(result)}
    missed = [row for row in rows.values() if row["met"] is False]
    trouble = brief.chapter.trouble if brief and brief.chapter else ""
    missed.sort(key=lambda row: row["name"] != trouble)
    for row in missed[:1] if brief else missed:
        row["is_unfolded"] = True
    return list(rows.values())


def describe_scenario(brief: Brief, scenario: Scenario) -> Row:
    objectives = objectives_of(brief, scenario)
    return {
        "name": scenario.name,
        "title": scenario.title or scenario.name,
        "met": None,
        "is_public": True,
        "p99_ms_max": objectives.p99_ms,
        "availability_percent_min": objectives.availability_percent,
        "recovery_s": scenario.recovery_s,
        "hours": scenario.billed_hours(),
    }


def summarise_result(result: Row) -> str:
    """The number that missed its objective, or the p99 of a scenario that is met."""
    if result["availability_percent"] < result["availability_percent_min"]:
        kind = f" of “{result['worst_kind']}”" if result.get("worst_kind") else ""
        return f"{result['availability_percent']:g} %{kind} served"
    if result["met"] or result["p99_ms"] > result["p99_ms_max"]:
        return f"p99 {result['p99_ms']:,} ms"
    counts = ((result["lost_writes"], "lost"), (result["late_jobs"], "late"))
    return next((f"{count} {word}" for count, word in counts if count), "")


def count_hidden(brief: Brief | None, results: list[Row] | None) -> int:
    """The hidden scenarios that have no result."""
    judged = {result["name"] for result in results or ()}
    return sum(day.hidden and day.name not in judged for day in brief.days) if brief else 0
