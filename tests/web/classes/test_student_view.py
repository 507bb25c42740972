"""View as a student: the staff see what a student sees, and nothing is recorded."""

from datetime import timedelta

import pytest
from django.apps import apps
from django.test import Client
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role
from academy.quizzes.models import QuizSchedule, SectionDates
from labs.models import LabTried, Run
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

BANNER = "Leave the student view"
FORM = {"Accept": "text/html"}


@pytest.fixture
def school(taught, alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, due_at = taught(alice), timezone.now() + timedelta(days=3)
    QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=school, due_at=due_at)
    return school


@pytest.fixture
def viewer(school, as_user, instructor):
    client = as_user(instructor)
    assert "View as a student" in client.get(f"/classes/{school.pk}/").text
    page = client.post(f"/classes/{school.pk}/student-view/", follow=True)
    assert page.request["PATH_INFO"] == f"/classes/{school.pk}/" and BANNER in page.text
    return client


def dump_database():
    models = [
        one for one in apps.get_models() if one._meta.app_label not in ("auditlog", "sessions")
    ]
    return {one: list(one._base_manager.order_by("pk").values()) for one in models}


@pytest.mark.quick
def test_the_instructor_has_a_students_pages_until_leaving(viewer, school):
    gradebook = f"/classes/{school.pk}/gradebook/"
    quiz = viewer.get("/quizzes/check-9-1/").text
    assert "Start attempt 1" in quiz
    assert "Site administration" not in quiz
    assert "Check yourself" in viewer.get("/").text
    refused = viewer.get(gradebook)
    assert refused.status_code in (403, 404) and BANNER in refused.text
    back = viewer.post(f"/classes/{school.pk}/student-view/stop/", follow=True)
    assert BANNER not in back.text
    assert viewer.get(gradebook).status_code == 200
    assert "Start attempt 1" not in viewer.get("/quizzes/check-9-1/").text


def test_a_section_brings_its_dates(viewer, school, taught):
    evening, due_at = school.sections.create(name="Evening"), timezone.now().replace(2099, 5, 5)
    SectionDates.objects.create(
        schedule=school.quiz_schedules.get(), section=evening, due_at=due_at
    )
    start, quiz = f"/classes/{school.pk}/student-view/", "/quizzes/check-9-1/"
    assert "2099" not in viewer.get(quiz).text
    assert "2099" in viewer.post(start, {"section": evening.pk, "next": quiz}, follow=True).text
    foreign = taught(name="Other").sections.create(name="Evening")
    for wrong in (foreign.pk, "x"):
        assert viewer.post(start, {"section": wrong}).status_code == 404
    assert viewer.post(start, {"next": "//example.org/"})["Location"] == f"/classes/{school.pk}/"
    viewer.post(start, {"section": evening.pk})
    evening.delete()
    assert "Start attempt 1" in viewer.get(quiz).text


def test_nothing_is_recorded(viewer, school):
    before, quiz = dump_database(), "/quizzes/check-9-1/"
    for address in ("/", "/lessons/9.1/", "/calendar/", f"/classes/{school.pk}/", quiz):
        assert BANNER in viewer.get(address).text
    report = {"lessons": {"9.1": {"sections": ["quorum"]}}}
    assert viewer.post("/progress/read/", report, "application/json").status_code == 403
    forms = {
        "/lessons/9.1/read/": {},
        f"{quiz}begin/": {"class": school.pk},
        "/path/routes/": {"route": "whole-module"},
        "/calendar/": {"do": "new"},
        f"/classes/{school.pk}/leave/": {},
    }
    for address, fields in forms.items():
        page = viewer.post(address, fields, headers=FORM | {"Referer": quiz}, follow=True)
        assert page.request["PATH_INFO"] == quiz and "Nothing is saved" in page.text
    assert dump_database() == before


def test_a_lab_plays_in_a_run_that_counts_for_nothing(viewer, instructor):
    asked = {"place": "9.1#election", "challenge": "two-leaders"}
    assert viewer.post("/labs/raft/runs/", asked, "application/json").status_code == 201
    assert list(Run.objects.values_list("owner", "challenge")) == [(instructor.pk, "")]
    assert not LabTried.objects.exists()


def test_the_editor_and_logging_out_keep_working(viewer):
    assert viewer.get("/admin/lessons/lesson/").status_code == 200
    assert viewer.get("/lessons/9.1/names/").status_code == 200
    viewer.post("/accounts/logout/")
    assert BANNER not in viewer.get("/").text


@pytest.mark.quick
def test_only_the_staff_of_the_class_may_use_it(school, alice, bob, as_user):
    start = f"/classes/{school.pk}/student-view/"
    assert Client().post(start)["Location"].startswith("/accounts/login/")
    hers, his = as_user(alice), as_user(bob)
    assert (hers.post(start).status_code, his.post(start).status_code) == (403, 404)
    assert BANNER not in hers.get("/").text + his.get("/").text
    members.enrol(school, bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    assert his.get(start).status_code == 405
    assert BANNER in his.post(start, follow=True).text
    Membership.objects.filter(user=bob).delete()
    assert his.get(f"/classes/{school.pk}/").status_code == 404
    assert BANNER not in his.get("/").text
