"""When a student can read the instructions of an assessment."""

from datetime import timedelta

import pytest
from django.utils import timezone

from academy.quizzes.models import PolicyOverride, QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of


@pytest.mark.parametrize(
    "rules", [{"mode": "take_home"}, {"mode": "room"}, {"mode": "paper"}, {"is_homework": True}]
)
def test_they_wait_for_the_students_own_opening(lesson_source, taught, alice, bob, as_user, rules):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    now, quiz = timezone.now(), Quiz.objects.get()
    schedule = QuizSchedule.objects.create(
        quiz=quiz,
        school_class=taught(alice, bob),
        opens_at=now + timedelta(days=1),
        instructions="Question 1 is about Raft.",
        **rules,
    )
    PolicyOverride.objects.create(schedule=schedule, user=bob, opens_at=now, reason="Travels")
    pages = [as_user(student).get(f"/quizzes/{quiz.name}/").text for student in (alice, bob)]
    assert [schedule.instructions in page for page in pages] == [False, True]
