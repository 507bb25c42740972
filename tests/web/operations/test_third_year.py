"""What earlier terms and guests have left behind costs the periodic tasks nothing.

`bench requests --size third-year` measures the pages too, with tables of a realistic size.
"""

from datetime import timedelta

import pytest
from django.db import connection
from django.utils import timezone

from academy.accounts.models import User
from academy.accounts.tasks import expire_guests
from academy.jobs.models import Job
from academy.lti.models import Course, Platform
from academy.lti.tasks import sweep_grades, sync_rosters
from academy.mail import outbox
from academy.mail.tasks import send_release_reminders
from academy.operations.bench.survey.growth import count_rows
from academy.operations.bench.term.lms import connect_course
from academy.quiz_management import releases, scheduling
from academy.quizzes.models import Attempt, PreparedPaper, QuizSchedule, State
from academy.quizzes.preparation import tasks
from labs.models import Run
from labs.tasks import expire_runs
from lessons.item_bank import variant_stock
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

YEAR, MANY = timedelta(days=365), 100


@pytest.fixture
def schedule(lesson_source, taught, alice):
    """A timed quiz without an end, in a class whose last day was a year ago."""
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, rules = taught(alice), {"time_limit_s": 600, "results": "release"}
    scheduling.set_quiz(school, Quiz.objects.get(), rules=rules, points=10, weight=1)
    school.closes_on = timezone.localdate() - YEAR
    school.save()
    return QuizSchedule.objects.get()


@pytest.fixture
def list_work(schedule, monkeypatch):
    connect_course(schedule.school_class)
    Platform.objects.update(is_active=True)
    Course.objects.update(members_url="https://lms.invalid/members")
    done = set()
    monkeypatch.setattr(outbox, "is_on", lambda: True)
    monkeypatch.setattr(releases, "list_ready", lambda rows: note("reminder", rows))
    monkeypatch.setattr(
        variant_stock, "select_simulated", variant_stock.QuestionVersion.objects.all
    )
    monkeypatch.setattr(variant_stock, "order_runs", lambda rows, runs: note("runs", rows))

    def note(work, rows):
        done.update([work] if rows else [])
        return []

    def run_tasks():
        Job.objects.all().delete()
        done.clear()
        for task in (sweep_grades, sync_rosters, send_release_reminders, tasks.order_papers):
            task()
        tasks.stock_set_quizzes()
        return done | set(Job.objects.values_list("kind", flat=True))

    return run_tasks


def test_a_class_that_has_ended_causes_no_work_until_it_has_a_new_date(schedule, list_work, alice):
    everything = {"lti_grades", "lti_roster", "lti_links", "papers", "reminder", "runs"}
    assert list_work() == set()
    schedule.overrides.create(user=alice, closes_at=timezone.now() + timedelta(hours=1))
    assert list_work() == everything
    schedule.school_class.archived_at = timezone.now()
    schedule.school_class.save()
    assert list_work() == set()


@pytest.mark.parametrize("last_day", [None, timedelta(days=-61)], ids=["none", "extra days"])
def test_a_class_runs_while_an_accommodation_could_last(schedule, list_work, last_day):
    schedule.school_class.closes_on = last_day and timezone.localdate() + last_day
    schedule.school_class.save()
    assert {"lti_grades", "papers"} <= list_work()


def test_tasks_read_no_rows_of_guests_runs_and_papers_that_stay(schedule):
    guests = User.objects.bulk_create(
        User(username=f"guest-{number}", is_guest=True, seen_on=timezone.localdate())
        for number in range(MANY)
    )
    same = {"lab": "raft", "lab_version": 1, "engine_version": 1, "seed": 1}
    Run.objects.bulk_create(Run(owner=guest, **same) for guest in guests)
    now = timezone.now()
    ended = {"state": State.GRADED, "started_at": now, "submitted_at": now}
    attempts = Attempt.objects.bulk_create(
        Attempt(quiz=schedule.quiz, user=guest, number=1, **ended) for guest in guests
    )
    PreparedPaper.objects.bulk_create(
        PreparedPaper(id=attempt.pk, schedule=schedule, is_claimed=True) for attempt in attempts
    )
    with connection.cursor() as cursor:  # PostgreSQL would rightly scan tables as small as these
        cursor.execute("SET LOCAL enable_seqscan = off")
        cursor.execute("ANALYZE accounts_user, labs_run, quizzes_attempt, quizzes_preparedpaper")
    for task in (expire_guests, expire_runs, tasks.order_papers):
        with count_rows() as read:
            task()
        assert read.total() < MANY / 2, (task.name, read)
    with count_rows() as read:
        list(Run.objects.all())
    assert read["labs_run"] == MANY
