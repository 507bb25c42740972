"""Warnings for staff about a standing, in the words that all their pages share."""

from datetime import datetime

from academy.gradebook.models import GradebookEvent
from academy.gradebook.numbers import format_points
from academy.gradebook.standings import Standing


def name_decision(decision: GradebookEvent) -> str:
    if decision.points is None:
        return "exemption"
    return f"mark by hand ({format_points(decision.points)} of {format_points(decision.max)})"


def list_cautions(standing: Standing) -> list[str]:
    """About the work that has been done."""
    return [*describe_hidden_work(standing), *describe_exposed_attempts(standing)]


def describe_hidden_work(standing: Standing) -> list[str]:
    if not (standing.decision and standing.has_hidden_work):
        return []
    when = format_moment(standing.decision.created_at, standing)
    return [f"The {name_decision(standing.decision)} from {when} hides work that was done later."]


def describe_exposed_attempts(standing: Standing) -> list[str]:
    return [
        f"Attempt {attempt.label} has answers from after "
        f"{describe_showing(standing, exposure.since, exposure.is_direct)}."
        for attempt, exposure in standing.list_exposed_attempts()
    ]


def warn_of_solutions(standing: Standing, *, is_reopening: bool = False) -> str:
    """Before the student is allowed to write. Empty if there is nothing to say."""
    if exposure := standing.find_exposure(is_reopening=is_reopening):
        showing = describe_showing(standing, exposure.since, exposure.is_direct)
        return f"New answers could be copied, because {showing}."
    return ""


def warn_of_decision(standing: Standing) -> str:
    if standing.decision is None:
        return ""
    return f"The {name_decision(standing.decision)} hides any result until an instructor lifts it."


def describe_showing(standing: Standing, at: datetime, is_direct: bool) -> str:
    name, when = standing.enrolment.name, format_moment(at, standing)
    return f"the solutions were shown to {name if is_direct else 'classmates'} on {when}"


def format_moment(at: datetime, standing: Standing) -> str:
    local = at.astimezone(standing.schedule.school_class.zone)
    return f"{local.day} {local:%b at %H:%M}"
