"""A remedy, a last hint or a solution in one's own open homework.

Nobody is stuck, so it is always given. But the student is asked first, because it halves what that
task or variant earns afterwards.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from academy.quizzes.models import Help, QuizSchedule
from academy.quizzes.schedules import policy, visibility
from labs.users import AnyUser, require_user
from lessons.item_bank import dealing


def name_subject(uid: str, dealt: Mapping[str, Any]) -> str:
    return str(dealt.get("studio_brief") or f"{uid} {dealing.get_variant_id(dealt)}")


def list_affected(user: AnyUser, quiz_name: str, subject: str) -> list[QuizSchedule]:
    """The open homework whose mark this help would halve from now on."""
    own = visibility.list_open_homework(user, quiz_name)
    taken = Help.objects.filter(schedule__in=own, user=user.pk, subject=subject)
    halved = set(taken.values_list("schedule", flat=True)) if own else set()
    return [schedule for schedule in own if schedule.pk not in halved]


def grant_help(user: AnyUser, quiz_name: str, subject: str, *, is_confirmed: bool) -> bool:
    """Returns False if the student must be asked first."""
    affected = list_affected(user, quiz_name, subject)
    if affected and is_confirmed:
        at = policy.now()
        rows = [
            Help(schedule=one, user=require_user(user), subject=subject, at=at) for one in affected
        ]
        Help.objects.bulk_create(rows, ignore_conflicts=True)
    return is_confirmed or not affected


def load_times(schedule: QuizSchedule, user_id: int) -> dict[str, datetime]:
    """When the student took help, by its subject."""
    return dict(Help.objects.filter(schedule=schedule, user=user_id).values_list("subject", "at"))
