"""Which chapters are graded for a student, so that our designs are withheld."""

from __future__ import annotations

from typing import Any

from academy.quizzes.pages.available_quizzes import schedules_of
from academy.quizzes.schedules import policy
from academy.studio import briefs
from labs.studio.shop import list_chapters
from lessons.models import QuestionVersion


def list_graded(user: Any) -> set[str]:
    """The slugs of the chapters that the user can still hand in for marks, now or once they open,
    and of those that a quiz puts under embargo.
    """
    slugs = {f"brief {brief.slug}": brief.slug for brief in list_chapters()}
    assigned = {
        slugs[schedule.quiz.task]
        for schedule in schedules_of(user, quiz__task__in=slugs)
        if policy.for_user(schedule, user).goes_on(policy.now())
    }
    asking = QuestionVersion.objects.filter(spec__studio_brief__in=list(slugs.values()))
    asked = set(asking.values_list("spec__studio_brief", flat=True)) - assigned
    return assigned | {slug for slug in asked if briefs.why_embargoed(user, slug)}
