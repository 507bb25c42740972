"""An exam of 45 minutes in a window of 50, for a student with 1.5 times the time."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from academy.gradebook import missing_work
from academy.quiz_management import extra_time, scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import closing, policy
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.rule_cases import begin, set_exam

MINUTE = timedelta(minutes=1)


@pytest.fixture(params=["accommodation", "override"])
def exam(request, db, lesson_source, taught, alice, bob, instructor):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, end = taught(alice, bob), timezone.now() + 47.99 * MINUTE
    made = set_exam(
        school, opens_at=end - 50 * MINUTE, due_at=end, closes_at=end, time_limit_s=2700
    )
    if request.param == "override":
        scheduling.override(
            made, alice, actor=instructor, reason="Agreed.", time_factor=Decimal("1.5")
        )
    else:
        school.memberships.filter(user=alice).update(time_factor=Decimal("1.5"))
    return made


def test_extra_time_moves_the_due_and_closing_times(exam, alice, bob, instructor):
    own, end = policy.for_user(exam, alice), exam.closes_at + 22.5 * MINUTE
    assert own.due_at == own.closes_at == end
    assert list(missing_work.list_closings([(exam, alice.pk), (exam, bob.pk)])) == [
        end,
        exam.closes_at,
    ]
    attempt = begin(exam, alice)
    assert attempt.deadline_at - attempt.started_at == 67.5 * MINUTE
    extra_time.give(exam, attempt, minutes=10, reason="A dead battery.", actor=instructor)
    attempt.refresh_from_db()
    assert attempt.deadline_at - attempt.started_at == 77.5 * MINUTE
    assert attempt.deadline_at <= policy.for_user(exam, alice).due_at


def test_keys_wait_for_the_extra_time_and_the_grace_period(exam, bob):
    for minutes, is_over in (22.7, False), (22.8, True):
        at = exam.closes_at + minutes * MINUTE
        assert policy.for_user(exam, bob).shows("key", at) == is_over
        assert closing.select_open(QuizSchedule.objects.all(), at).exists() != is_over


def test_a_later_closing_does_not_make_the_work_late(exam, alice, instructor):
    end = exam.closes_at + 60 * MINUTE
    scheduling.override(exam, alice, actor=instructor, reason="A late train.", closes_at=end)
    assert policy.for_user(exam, alice).due_at == end


def test_the_start_page_gives_the_extra_time(exam, alice, as_user):
    page = as_user(alice).get(reverse("quizzes:quiz", args=["midterm"])).text
    assert "1 h 7 min 30 s for an attempt" in page
