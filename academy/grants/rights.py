"""Instructors can grant every exception, and assistants only dates for homework."""

from academy.classes.access import Access
from academy.classes.models import SchoolClass
from academy.quizzes.models import QuizSchedule


def may_grant(may: Access, school_class: SchoolClass, schedule: QuizSchedule | None = None) -> bool:
    """Without a schedule, it says whether there is anything that they may grant."""
    is_for_assistants = schedule is None or schedule.is_homework
    is_allowed = may.manage or (
        may.roster and school_class.assistants_grant_dates and is_for_assistants
    )
    return is_allowed and not school_class.archived
