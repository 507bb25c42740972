"""Steps that several tests take: set an exam, find its pages, and sit it."""

from django.urls import reverse
from django.utils import timezone

from academy.gradebook import cell_values
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from lessons.item_bank import question_store
from lessons.models import Question
from tests.web.exams.small_bank import write_sum
from tests.web.schedules.quiz_steps import begin

SET = {
    "opens_at": f"{timezone.now().year - 2}-01-01T09:00",
    "closes_at": f"{timezone.now().year + 1}-06-01T10:00",
    "time_limit": 45,
    "category": "new",
    "category_name": "Papers",
    "points": 50,
    "weight": 30,
}


def locate(exam, name="exam"):
    return reverse(f"exams:{name}", args=[exam.school_class_id, exam.pk])


def store_alone(uid, owner, *, varies=True, **fields):
    question_store.store_questions(
        None, [question_store.read_block(write_sum(uid, varies=varies))[0]]
    )
    alone = {"stands_alone": True, "is_private": True, "owner": owner, "pages": ["9.1/a"]}
    Question.objects.filter(uid=uid).update(**alone | fields)


def part(schedule, name, *more):
    return reverse(f"quiz_management:{name}", args=[schedule.school_class_id, schedule.pk, *more])


def sit(schedule, student, *answers):
    attempt = begin(schedule, student)
    sent = {n: lifecycle.Sent(answer=answer, base_rev=0) for n, answer in enumerate(answers, 1)}
    lifecycle.submit(attempt.pk, student, attempt.submit_key, sent)
    marks.grade(attempt.pk)
    return attempt


def read_grades(school):
    return {user: cell.points for (user, _), cell in cell_values.load_cells(school).items()}
