"""The release of results, on an assessment's page and in the overview of its class."""

from typing import Any

from django import template

from academy.classes.access import Access
from academy.classes.models import SchoolClass
from academy.quiz_management import releases
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy
from academy.tables.notes import listed

register = template.Library()
register.filter("listed", listed)


@register.inclusion_tag("quizzes/staff/release_panel.html")
def release_panel(schedule: QuizSchedule, may: Access) -> dict[str, Any]:
    return {
        "schedule": schedule,
        "rules": policy.of_whole_class([schedule])[schedule.pk],
        "class": schedule.school_class,
        "may_release": may.manage and not schedule.school_class.archived,
        "turnout": releases.count_turnout(schedule) if schedule.awaits_release else None,
        "unmarked": releases.list_unmarked_papers(schedule),
    }


@register.inclusion_tag("quizzes/staff/release_reminders.html")
def release_reminders(school_class: SchoolClass) -> dict[str, Any]:
    own = releases.select_unreleased().filter(school_class=school_class)
    turnouts = releases.list_ready(own)
    schedules = [turnout.schedule for turnout in turnouts]
    return {
        "class": school_class,
        "turnouts": turnouts,
        "schedules": schedules,
        "stalled": releases.list_stalled(school_class),
        "completable": releases.list_completable(school_class),
    }


@register.filter
def release_state(schedule: QuizSchedule) -> str:
    if schedule.awaits_release:
        return "results not released" if schedule.withholds_marks else "marks released"
    return "results released" if schedule.released_at else ""
