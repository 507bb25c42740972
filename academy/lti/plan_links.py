"""Links to a class's plan: to the whole of it, to a week, and to a graded item.

No link names the class, because it is copied with its course and must then lead to the next term's
class. So the `page` of a week is "plan#week-3", which the launch resolves.
"""

import re

from django.urls import reverse

from academy.classes.models import SchoolClass
from academy.classes.time_zones import format_moment
from academy.lti.content import Item
from academy.planning import terms

PAGE = re.compile(r"plan(#week-\d+)?")


def list_offers(school_class: SchoolClass) -> dict[str, list[Item]]:
    """The picker's groups, by heading."""
    term = terms.load_term(school_class)
    if term is None:
        return {}
    zone = term.school_class.zone
    weeks = [
        Item(
            title=week.title,
            page=f"plan#{week.anchor}",
            detail=f"{week.days}, {week.own_topic}" if week.own_topic else week.days,
        )
        for week in term.weeks
        if not week.is_holiday
    ]
    graded = [
        Item(
            title=entry.schedule.quiz.label,  # as its column is called
            page=reverse("quizzes:quiz", args=[entry.schedule.quiz.name]),
            quiz=entry.schedule.quiz.name,
            due_at=entry.due_at,
            detail=f"due {format_moment(entry.due_at, zone)}" if entry.due_at else "",
        )
        for entry in term.entries
        if entry.schedule and not entry.is_missing
    ]
    return {
        "Graded in your plan": graded,
        "Weeks of your plan": [Item(title="Plan of the term", page="plan"), *weeks],
    }


def resolve(page: str, school_class_id: int) -> str:
    """The address in this class, or nothing if the link does not point at the plan."""
    found = PAGE.fullmatch(page)
    return reverse("planning:plan", args=[school_class_id]) + (found[1] or "") if found else ""
