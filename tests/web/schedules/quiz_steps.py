"""Steps that several tests take: set a quiz and take it."""

from decimal import Decimal

from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt
from lessons.content.text import parse
from lessons.models import Lesson
from lessons.publishing import revisions


def publish_as(author, source):
    """An exam follows only the edits of its class's staff. A new lesson comes from a file."""
    lesson = Lesson.objects.filter(number=parse(source).matter.number).first()
    if lesson is None:
        return revisions.take_file(source)[0]
    revisions.publish_edit(lesson, source, author=author, base=lesson.published.n)
    return Lesson.objects.get(pk=lesson.pk)


def submit_right_answer(held, user, at=None):
    made = lifecycle.begin(user, held.quiz, held.school_class)
    lifecycle.submit(made.pk, user, made.submit_key, {1: lifecycle.Sent(answer="b", base_rev=0)})
    if at:
        Attempt.objects.filter(pk=made.pk).update(submitted_at=at)
    marks.grade(made.pk)
    return made


def take_quiz(user, quiz, school_class=None):
    attempt = lifecycle.begin(user, quiz, school_class)
    lifecycle.submit(
        attempt.pk, user, attempt.submit_key, {1: lifecycle.Sent(answer="a", base_rev=0)}
    )
    marks.grade(attempt.pk)
    return attempt


def set_for_class(school_class, quiz, **rules):
    return scheduling.set_quiz(
        school_class, quiz, rules=rules, points=Decimal(1), weight=Decimal(1)
    )


def begin(schedule, student):
    return lifecycle.begin(student, schedule.quiz, schedule.school_class)


def hand_in(attempt):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    marks.grade(attempt.pk)
    attempt.refresh_from_db()
    return attempt
