"""Works out what accepting late answers would do to each grade, without changing anything."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from academy.gradebook import predictions
from academy.gradebook.grade_changes import StudentChanges
from academy.quizzes.marking import marks
from academy.quizzes.marking.late_answers import LateAttempt
from academy.quizzes.marking.marks import ComingMarks, Graded
from academy.quizzes.models import AttemptItem, GradeEvent, QuizSchedule, ResponseEvent
from academy.quizzes.regrades import enforcement
from academy.quizzes.regrades.rules import is_quick


@dataclass(frozen=True, slots=True, kw_only=True)
class LateEffect:
    late: LateAttempt
    changes: StudentChanges | None  # None if the grade stays, or is not known yet
    is_known: bool  # no answer needs a person, a judge or a replay
    may_lose: bool

    @property
    def is_suggested(self) -> bool:
        return not (self.may_lose or self.late.after_marking or self.late.is_declined)


def list_effects(schedule: QuizSchedule, found: Sequence[LateAttempt]) -> list[LateEffect]:
    if not found:
        return []
    attempts = [late.attempt for late in found]
    before = marks.graded(attempts)
    after = {late.attempt.pk: replace_answers(before[late.attempt.pk], late) for late in found}
    enforcement.preview_rules(attempts, after)
    known = {pk: rows for pk, rows in after.items() if not marks.score(rows).open}
    coming = ComingMarks([attempt for attempt in attempts if attempt.pk in known], known)
    changes = predictions.predict_changes(schedule.school_class, coming)
    by_user = {student.enrolment.user_id: student for student in changes.students}
    return [
        LateEffect(
            late=late,
            changes=by_user.get(late.attempt.user_id),
            is_known=late.attempt.pk in known,
            may_lose=sum(map(compute_least_gain, before[pk], after[pk])) < 0,
        )
        for late in found
        for pk in [late.attempt.pk]
    ]


def replace_answers(rows: Iterable[Graded], late: LateAttempt) -> list[Graded]:
    """The rows of the attempt that would continue this one, before any regrade."""
    answers = {event.item_id: event for event in late.answers}
    replaced = []
    for row in rows:
        final, grade = answers.get(row.item.pk, row.final), marks.without_regrades(row.events)
        is_excused = grade is not None and grade.kind == GradeEvent.Kind.EXCUSED
        if final is row.final and not is_quick(row.item.question_version):
            grade = row.grade
        elif final and not is_excused and (final is not row.final or grade is None):
            grade = mark_at_once(row.item, final)
        events = [grade] if grade else []
        replaced.append(Graded(item=row.item, final=final, grade=grade, events=events))
    return replaced


def mark_at_once(item: AttemptItem, answer: ResponseEvent) -> GradeEvent | None:
    """None if that takes a person, a judge or a replay."""
    is_slow = marks.is_for_a_person(item) or not is_quick(item.question_version)
    if is_slow and answer.answer is not None:
        return None
    return marks.event_of(item, answer, marks.mark(item, answer.answer), GradeEvent.Kind.AUTO)


def compute_least_gain(before: Graded, after: Graded) -> Decimal:
    """A new answer without a mark may earn nothing, and an old one might have earned everything."""
    if before.final is after.final and not (before.grade and after.grade):
        return Decimal(0)
    if after.grade is None:
        return -before.grade.points if before.grade else Decimal(0)
    old = before.grade or (before.final and mark_at_once(before.item, before.final))
    return after.grade.points - (old.points if old else after.grade.points_max)
