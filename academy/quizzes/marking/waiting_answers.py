"""The late answers and those of replaced devices that nobody has accepted or declined yet.

They wait for as long as it takes. Meanwhile the mark for the answers in time counts, and Live,
"Needs you", releasing and finalising all ask here.
"""

from dataclasses import dataclass

from academy.classes.models import SchoolClass
from academy.quizzes.marking import displaced_answers, late_answers
from academy.quizzes.marking.displaced_answers import Displaced
from academy.quizzes.marking.late_answers import LateAttempt
from academy.quizzes.models import QuizSchedule, ResponseEvent, RoomEvent


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingAnswers:
    schedule: QuizSchedule
    late: list[LateAttempt]  # decided on the page of late answers
    displaced: list[Displaced]  # decided in Live

    @property
    def late_user_ids(self) -> set[int]:
        return {late.attempt.user_id for late in self.late}

    @property
    def displaced_user_ids(self) -> set[int]:
        return {answer.event.item.attempt.user_id for answer in self.displaced}


def find_in_class(school_class: SchoolClass) -> list[WaitingAnswers]:
    """Lists the waiting answers by graded assessment, in one query if there are none."""
    is_late = late_answers.is_undecided(ResponseEvent.Kind.LATE, RoomEvent.Kind.DECLINED)
    is_aside = late_answers.is_undecided(ResponseEvent.Kind.ASIDE, RoomEvent.Kind.REVIEWED)
    events = ResponseEvent.objects.filter(
        is_late | is_aside, item__attempt__school_class=school_class
    )
    schedules = school_class.quiz_schedules.filter(
        quiz__in=events.values("item__attempt__quiz"), ungraded_at=None
    )
    found = map(find, schedules.select_related("quiz").order_by("pk"))
    return [waiting for waiting in found if waiting.late or waiting.displaced]


def find(schedule: QuizSchedule) -> WaitingAnswers:
    return WaitingAnswers(
        schedule=schedule,
        late=late_answers.find_waiting(schedule),
        displaced=displaced_answers.find_waiting(schedule),
    )
