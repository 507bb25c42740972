"""Giving a section its own dates for a quiz. Locks: the class, then as `scheduling` takes them."""

from collections.abc import Mapping
from datetime import datetime

from django.db import transaction

from academy.classes import sections
from academy.classes.models import Section
from academy.gradebook import cell_values
from academy.quiz_management import scheduling
from academy.quizzes.attempts import deadlines
from academy.quizzes.homework import jobs as homework
from academy.quizzes.models import QuizSchedule
from academy.site.refusals import Refused

type Dates = Mapping[str, datetime | None]  # opens_at, due_at and closes_at


@transaction.atomic
def change(schedule: QuizSchedule, section: Section, dates: Dates | None) -> None:
    """They also hold for attempts in progress and for those handed in. With None, the section has
    the class's dates again. Raises Refused.
    """
    sections.lock(section)
    held = scheduling.lock(schedule)
    if dates is None:
        held.section_dates.filter(section=section).delete()
    elif found := problems(held, dates):
        raise Refused(" ".join(text for _, text in found))
    else:
        held.section_dates.update_or_create(section=section, defaults=dict(dates))
    deadlines.redate(held)
    cell_values.repost_quiz(held)
    homework.follow_rules(held)


def problems(schedule: QuizSchedule, dates: Dates) -> list[tuple[str, str]]:
    """Each with its field. A section needs the dates for which the class's results wait."""
    missing = [
        (name, f"The class has {what}, so the section needs one too.")
        for name, what in (("due_at", "a due date"), ("closes_at", "a closing time"))
        if getattr(schedule, name) and not dates[name]
    ]
    return missing or scheduling.order_problems(
        dates["opens_at"], dates["due_at"], dates["closes_at"]
    )
