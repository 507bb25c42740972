"""The runs that marks rest on last as long as their class."""

from datetime import timedelta

import pytest
from django.utils import timezone

from academy.privacy.class_deletion import deletion
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import GradeEvent, QuizSchedule
from labs import runs
from labs.models import Run
from labs.runs import expiry, recordings
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import ELECT, quiz_of


@pytest.fixture
def item(lesson_source, taught, alice):
    revisions.take_file(lesson_source(extra=quiz_of(ELECT)))
    quiz, school = Quiz.objects.get(), taught(alice)
    practice = lifecycle.begin(alice, quiz)
    challenges.begin(practice.items.get(), alice)
    QuizSchedule.objects.create(quiz=quiz, school_class=school)
    return lifecycle.begin(alice, quiz, school).items.get()


def list_survivors():
    Run.objects.update(used_at=timezone.now() - timedelta(days=expiry.IDLE_DAYS + 1))
    expiry.expire_runs()
    return set(Run.objects.all())


def record(user):
    return recordings.create(user, runs.lab("raft"), parameters={}, seed=1, host=Run.Host.REAL)


def test_the_tries_of_an_attempt_stay_with_their_branches(item, alice, bob):
    begun = challenges.begin(item, alice)
    branch = runs.copy_of(begun, alice, Run.Origin.BRANCH, 0)
    runs.copy_of(begun, alice, Run.Origin.COPY)
    runs.copy_of(begun, bob, Run.Origin.BRANCH, 0)
    runs.create(alice, "raft", place=begun.place)
    assert list_survivors() == {begun, branch}


def test_a_student_cannot_delete_a_try_of_graded_work(item, alice, as_user):
    begun = challenges.begin(item, alice)
    for run in Run.objects.all():
        as_user(alice).post(f"/runs/{run.pk}/delete/")
    assert list(Run.objects.all()) == [begun]


def test_a_recording_that_a_mark_names_stays_until_its_class_goes(item, alice, monkeypatch):
    graded, attempt = record(alice), item.attempt
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    marks.grade(attempt.pk)
    mark = GradeEvent.objects.values().get() | {"id": None, "kind": GradeEvent.Kind.REGRADE}
    GradeEvent.objects.create(**mark | {"facts": {"run": str(graded.pk)}})
    _, newer = record(alice), record(alice)
    monkeypatch.setattr(recordings, "RECORDINGS_MAX", 2)
    recordings.make_room(alice.pk)
    assert set(Run.objects.filter(host=Run.Host.REAL)) == {graded, newer}
    assert list_survivors() == {graded}
    deletion.finish_deletion(attempt.school_class)
    assert list_survivors() == set()
