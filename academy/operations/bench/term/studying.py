"""Takes one student through the term's pages, quizzes and exams."""

from datetime import datetime, timedelta
from decimal import Decimal
from random import Random

from django.db import transaction
from django.utils import timezone

from academy.accounts.models import User
from academy.gradebook import bulk
from academy.help_requests.models import HelpRequest
from academy.mail.models import Announcement
from academy.planning.terms import Term
from academy.quizzes.models import Attempt, AttemptItem, GradeEvent, State
from academy.sample_class import midterm, students
from lessons.course.outlines import load_shape
from lessons.models import Lesson, Prediction, Question, Quiz

WEEKS_BEHIND = 3


@transaction.atomic
def study(term: Term, user: User, number: int, *, is_behind: bool) -> None:
    school_class, student = term.school_class, students.SampleStudent(seed="bench", number=number)
    weeks, rng = term.weeks[:-WEEKS_BEHIND] if is_behind else term.weeks, student.rng("practice")
    students.read_pages(student, user, weeks)
    Prediction.objects.bulk_create(
        Prediction(user=user, lesson=lesson, key=key, choice=rng.choice(prediction.choices))
        for lesson in Lesson.objects.all()
        for key, prediction in load_shape(lesson).predictions.items()
    )
    for schedule in school_class.quiz_schedules.filter(quiz__task="").select_related("quiz"):
        attempt = students.PastSitting(
            student=student, user=user, quiz=schedule.quiz, school_class=school_class
        ).take()
        if schedule.quiz.title == midterm.TITLE:
            students.mark_essay(attempt, student.essay, school_class.created_by)
    for week in weeks:
        names = [one.name for one in week.entries if one.kind == "quiz" and not one.schedule]
        for quiz in Quiz.objects.filter(name__in=names):
            practise(user, quiz, week.starts_at + timedelta(days=3), rng)
    marks = [
        (user.pk, column, Decimal(rng.randrange(50, 100)))
        for column in school_class.columns.filter(schedule=None)
    ]
    held = bulk.lock_class(school_class.pk)
    assert school_class.created_by
    bulk.override_cells(held, marks, actor=school_class.created_by, reason="Marked by hand")
    correspond(term, user)


def practise(user: User, quiz: Quiz, at: datetime, rng: Random) -> None:
    """Stores a marked attempt at the quiz's single-choice questions, without dealing a paper."""
    attempt = Attempt.objects.create(
        quiz=quiz, user=user, number=1, state=State.GRADED, started_at=at, submitted_at=at
    )
    questions = Question.objects.filter(
        uid__in=quiz.uids, type="single", current__has_fixed_key=True
    ).select_related("current")
    items = AttemptItem.objects.bulk_create(
        AttemptItem(
            attempt=attempt,
            slot=slot,
            question_version=question.current,
            draft=rng.choice(question.current.spec["choices"])["id"],
        )
        for slot, question in enumerate(questions[: quiz.size])
        if question.current
    )
    scores = {item: int(item.draft in item.question_version.key["right"]) for item in items}
    GradeEvent.objects.bulk_create(
        GradeEvent(
            item=item,
            question_version=item.question_version,
            grader_version=1,
            kind="auto",
            fraction=points,
            points=points,
            points_max=1,
        )
        for item, points in scores.items()
    )


def correspond(term: Term, user: User) -> None:
    """Reads the instructor's message, and asks two questions, of which one has its reply."""
    school_class, now = term.school_class, timezone.now()
    message = Announcement.objects.get(school_class=school_class, is_to_everybody=False)
    message.recipients.create(user=user, read_at=now)
    HelpRequest.objects.bulk_create(
        HelpRequest(
            school_class=school_class,
            user=user,
            place="page:8.5:election",
            title="Election",
            url="/lessons/8.5/page/election/",
            text="Why does a candidate need a majority? " * 4,
            reply=reply,
            closed_at=now if reply else None,
        )
        for reply in ("", "Any two majorities overlap.")
    )
