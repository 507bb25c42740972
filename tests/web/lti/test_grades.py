"""Grades reach the LMS, or the instructor is told why not."""

import datetime
import json
import logging
from decimal import Decimal
from functools import partial
from importlib import import_module

import pytest
from django.apps import apps
from django.template import Context, Template
from django.test import Client
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import JoinMethod, Membership, SchoolClass
from academy.gradebook import columns
from academy.jobs.models import Job
from academy.lti import enrolment, grades, tasks
from academy.lti.models import Course, LineItem, Member, Platform, Score
from academy.lti.protocol import services
from academy.planning import copies
from academy.privacy import erasure, export
from academy.quiz_management import curving, releases
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.curves import Curve
from academy.web.credential_cache import credentials
from tests.lti_cases import (
    decide,
    hand_in,
    launch,
    only_canvas,
    only_moodle,
    pick,
    read_overview,
    read_rows,
    roles,
    synced,
    text,
)
from tests.lti_profiles import ERROR_PAGE

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
QUIZ = "quiz:check-9-1"
HOUR_S, DAY_S = 3600, 86_400


def open_quiz_link(lms):
    (link,) = pick(lms, "/quizzes/check-9-1/")
    launch(Client(), lms, link=link["title"])


def count_problems(course):
    tag = Template("{% load lti %}{% lms_problems class %}")
    return int(tag.render(Context({"class": course.school_class})))


def count_scores_posted(lms):
    return sum(path.endswith("/scores") for _, path in lms.requests)


def send_again(client, course, column):
    address = f"/classes/{course.school_class_id}/lms/{course.pk}/"
    return lambda: client.post(address, {"send": column.pk})


def copy_class(course, instructor, **options):
    to = {"name": "Next", "opens_on": timezone.now().date(), "time_zone": "UTC"}
    return copies.copy(course.school_class, instructor, **to, **options)


# --- what is sent, and when ---


def test_a_quizs_grade_goes_out_only_when_it_is_released(lms, set_quiz, committed):
    column = set_quiz(results="closed", closes_at=timezone.now() + datetime.timedelta(days=1))
    open_quiz_link(lms)
    committed(lambda: hand_in(column, "jane", "a"))
    assert (lms.scores, Score.objects.get().state) == ({}, "held")
    assert Score.objects.get().points is None
    QuizSchedule.objects.update(
        closes_at=policy.now() - datetime.timedelta(minutes=1)
    )  # as if the day had passed
    committed(tasks.sweep_grades)
    assert lms.grade(QUIZ, "u-jane") == (0, 10)
    assert ("POST", "/items") not in lms.requests


def test_an_exams_grade_goes_out_with_its_marks(lms, set_quiz, committed, as_user, instructor):
    column = set_quiz(results="release")
    open_quiz_link(lms)
    committed(lambda: hand_in(column, "jane", "a"))
    QuizSchedule.objects.update(closes_at=policy.now())
    committed(tasks.sweep_grades)
    assert lms.scores == {}
    committed(lambda: releases.release_marks(column.schedule))
    assert lms.grade(QUIZ, "u-jane") == (0, 10)
    results = f"/classes/{column.school_class_id}/quizzes/{column.schedule.pk}/results/"
    assert "Your LMS keeps the marks" in as_user(instructor).get(results).text


def test_next_term_gets_no_connection_and_archiving_sends_the_last_grades(
    lms, course, set_quiz, committed, instructor
):
    column = set_quiz(results="closed")
    open_quiz_link(lms)
    committed(decide(column, "jane", 7), after_s=0)
    assert lms.scores == {}
    committed(lambda: copy_class(course, instructor, archive=True), after_s=0)
    assert lms.grade(QUIZ, "u-jane") == (7, 10)
    assert Course.objects.get().school_class == column.school_class
    assert course.line_items.get().column == column
    lms.add("u-kim", "Kim")
    kim = Client()
    launch(kim, lms, "u-kim")
    assert "is archived, so what students do here counts as practice" in text(kim.get("/classes/"))


def test_every_change_of_a_cell_arrives_once(lms, essay, committed):
    committed(decide(essay, "jane", "7.5"))
    assert lms.grade("Essay", "u-jane") == (7.5, 10)
    committed(decide(essay, "jane", 9))
    assert lms.grade("Essay", "u-jane") == (9, 10)
    committed()  # reads it back
    asked = len(lms.requests)
    committed(tasks.sweep_grades)
    assert len(lms.requests) == asked
    committed(decide(essay, "jane", None, "exempt"))
    assert lms.grade("Essay", "u-jane") is None
    committed()
    assert (len(lms.items), count_scores_posted(lms)) == (1, 3)
    assert Score.objects.get().state == "accepted"
    assert not Job.objects.exists()


def test_a_hidden_or_stopped_column_sends_nothing(lms, course, essay, committed):
    essay.hidden_from_students = True
    essay.save()
    committed(decide(essay, "jane", 5))
    grades.stop(course, essay)
    essay.hidden_from_students = False
    committed(essay.save)
    committed(tasks.sweep_grades)
    assert lms.scores == {}
    committed(lambda: grades.start(course, essay))
    assert lms.grade("Essay", "u-jane") == (5, 10)


def test_a_link_that_nobody_opens_gets_its_grades(lms, course, set_quiz, committed):
    column = set_quiz()
    synced(course)
    committed(lambda: pick(lms, "/quizzes/check-9-1/"))
    committed(lambda: hand_in(column, "jane", "b"), after_s=HOUR_S)
    assert lms.grade(QUIZ, "u-jane") == (10, 10)
    assert len(lms.items) == 1


@pytest.mark.parametrize("is_copy", [True, False])
def test_a_copied_course_keeps_its_column_that_was_made_by_hand(
    lms, course, essay, ines, committed, instructor, taught, is_copy
):
    committed()
    lms.copy_course()
    if is_copy:
        column = copy_class(course, instructor).columns.get()
        columns.change_column(column, title="Long essay")
    else:
        column = columns.add_column(taught(), title="Essay", points=Decimal(10), weight=Decimal(1))
    ines.post(launch(ines, lms, "u-ines")["Location"], {"class": column.school_class_id})
    launch(Client(), lms)
    committed(send_again(ines, Course.objects.last(), column))
    committed(decide(column, "jane", 6))
    assert [item["label"] for item in lms.items.values()] == ["Essay"]
    assert lms.grade("Essay", "u-jane") == (6, 10)


# --- outages and refusals ---


def test_an_outage_of_any_length_loses_no_grade(lms, course, essay, committed, ines):
    committed()
    lms.instead = lambda *_: (503, "<h1>Down for maintenance</h1>", {})
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "kim", 4))
    assert count_problems(course) == 0
    asked = len(lms.requests)
    for _ in range(8):
        committed()
    assert len(lms.requests) == asked + 8
    page = read_overview(ines, course)
    assert "HTTP 503." in page and "2 waiting" in page
    assert count_problems(course) == 2
    lms.instead = lambda *_: None
    committed()
    committed()
    assert sorted(score["scoreGiven"] for score in lms.scores.values()) == [3, 4]
    assert "HTTP 503" not in read_overview(ines, course)
    assert not Job.objects.exists()


@pytest.mark.parametrize(("status", "state"), [(422, "Refused"), (500, "Waiting")])
def test_one_bad_score_is_shown_and_blocks_no_other(
    lms, course, essay, committed, ines, caplog, status, state
):
    caplog.set_level(logging.DEBUG)
    token = services.access_token(lms.platform, services.SCORE_SCOPE)
    error = {"errors": [{"message": f"Not gradable & {token}"}]}
    lms.instead = lambda _, body: "u-jane" in body and (status, error, {})
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "kim", 4))
    assert lms.grade("Essay", "u-kim") == (4, 10)
    page = ines.get(
        f"/classes/{essay.school_class_id}/lms/{course.pk}/{essay.pk}/"
    ).content.decode()
    assert f"HTTP {status} (Not gradable &amp; ***)" in page
    assert f">{state}<" in page
    assert token[-20:] not in page + caplog.text
    lms.instead = lambda *_: None
    committed(send_again(ines, course, essay))
    assert lms.grade("Essay", "u-jane") == (3, 10)


def test_a_revoked_token_and_a_deleted_line_item_are_replaced(lms, course, essay, committed, ines):
    committed(decide(essay, "jane", 3))
    refusals = [(401, "", {})]
    lms.instead = lambda path, _: path.endswith("scores") and refusals and refusals.pop()
    committed(decide(essay, "jane", 4))
    assert Score.objects.get().state == "accepted"
    lms.items.clear()
    committed(decide(essay, "kim", 5))
    rows = read_rows(ines, course, essay)
    assert "probably deleted" in rows["Kim"] and "probably deleted" in rows["Jane Doe"]
    committed(send_again(ines, course, essay))
    assert (lms.grade("Essay", "u-jane"), lms.grade("Essay", "u-kim")) == ((4, 10), (5, 10))
    assert len(lms.items) == 1


def test_a_student_who_left_the_course_is_the_likely_cause(lms, course, essay, committed, ines):
    del lms.people["u-jane"]
    committed(decide(essay, "jane", 3))
    row = read_rows(ines, course, essay)["Jane Doe"]
    assert "no longer enrolled" in row and "[]" not in row
    assert "1 grade needs you" in read_overview(ines, course)
    assert "1 grade to check in your LMS" in text(ines.get(f"/classes/{essay.school_class_id}/"))
    members.leave(Membership.objects.get(user__username="jane"), removed=True)
    assert count_problems(course) == 0


def test_a_grade_that_a_teacher_changes_later_is_noticed(lms, course, essay, committed, ines):
    committed(decide(essay, "jane", "3.33"))
    for item in lms.items.values():
        item["scoreMaximum"] = 7  # the LMS has a scale of its own
    committed()
    assert read_rows(ines, course, essay)["Jane Doe"].endswith("Accepted")
    lms.edits[lms.cell("Essay", "u-jane")] = 3.5
    committed(tasks.sweep_grades, after_s=DAY_S)
    assert read_rows(ines, course, essay)["Jane Doe"].endswith("Different in the LMS")
    committed(decide(essay, "jane", 5))  # the instructor keeps that grade
    committed()
    assert count_problems(course) == 0


def test_a_grade_that_cannot_be_read_back_says_so(lms, course, essay, committed, ines):
    committed(decide(essay, "jane", 3))
    committed()
    assert "read" not in read_rows(ines, course, essay)["Jane Doe"]
    lms.instead = lambda *_: (503, "", {})
    committed(tasks.sweep_grades, after_s=2 * DAY_S)
    assert "not been read back lately" in read_rows(ines, course, essay)["Jane Doe"]


@only_moodle
@pytest.mark.parametrize("end", ["stopped", "switched off", "archived"])
def test_no_retry_is_promised_after_sending_has_ended(lms, course, essay, committed, ines, end):
    committed(decide(essay, "jane", 3))
    committed()
    if end == "stopped":
        grades.stop(course, essay)
    elif end == "switched off":
        Platform.objects.update(is_active=False)
    else:
        SchoolClass.objects.update(archived_at=timezone.now())
    committed(tasks.sweep_grades, after_s=2 * DAY_S)
    page = text(ines.get(f"/classes/{course.school_class_id}/lms/{course.pk}/{essay.pk}/"))
    assert "Jane Doe" in page and "keeps trying" not in page
    assert ("neither in this list nor in the LMS" in page) == (end != "archived")


def test_an_lms_that_hides_its_results_is_not_asked_for_them(lms, course, essay, committed, ines):
    lms.scopes.remove("result.readonly")
    launch(ines, lms, "u-ines")
    committed(decide(essay, "jane", 3))
    asked = len(lms.requests)
    committed(tasks.sweep_grades)
    assert len(lms.requests) == asked
    assert "still shows as accepted" in read_overview(ines, course)


def test_grades_wait_until_the_lms_allows_them(lms, course, essay, committed, ines):
    lms.scopes.remove("score")
    launch(ines, lms, "u-ines")
    asked = len(lms.requests)
    committed(decide(essay, "jane", 3))
    assert len(lms.requests) == asked
    assert "does not let Academy send grades" in read_rows(ines, course, essay)["Jane Doe"]
    assert count_problems(course) == 1
    lms.scopes.add("score")
    launch(ines, lms, "u-ines")
    committed(tasks.sweep_grades)
    assert lms.grade("Essay", "u-jane") == (3, 10)


# --- Moodle ---


@only_moodle
@pytest.mark.parametrize("delay_s", [0.05, 45])  # the second one is a clock that runs ahead
def test_the_later_of_two_quick_changes_stays(lms, essay, committed, delay_s):
    lms.delay = datetime.timedelta(seconds=delay_s)
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "jane", 4), after_s=0.3)
    assert lms.grade("Essay", "u-jane") == (3, 10)
    for _ in range(4):
        committed(after_s=delay_s + 2)
    assert lms.grade("Essay", "u-jane") == (4, 10)


@only_moodle
def test_an_override_is_shown_until_it_is_removed(lms, course, essay, committed, ines):
    committed(decide(essay, "jane", 2))
    lms.edits[lms.cell("Essay", "u-jane")] = 9
    committed(decide(essay, "jane", 3))
    committed(after_s=60)
    row = read_rows(ines, course, essay)["Jane Doe"]
    assert row.startswith("3 of 10") and "The LMS has 9 of 10." in row and "any override" in row
    assert count_problems(course) == 1
    lms.edits.clear()
    committed(tasks.sweep_grades, after_s=HOUR_S)
    assert read_rows(ines, course, essay)["Jane Doe"].endswith("Accepted")


@only_moodle
def test_a_locked_grade_is_named_and_seldom_retried(lms, course, essay, committed, ines):
    committed()
    lms.locked.add(lms.cell("Essay", "u-jane"))
    committed(decide(essay, "jane", 3))
    for step in range(12):  # six minutes, in which the instructor goes on marking
        committed(decide(essay, "kim", step % 10), after_s=30)
        assert lms.grade("Essay", "u-kim") == (step % 10, 10)
    assert count_scores_posted(lms) - 12 == 5
    assert "probably locked" in read_rows(ines, course, essay)["Jane Doe"]
    assert "have been waiting" not in read_overview(ines, course)
    assert count_problems(course) == 1
    page = text(ines.get(f"/classes/{course.school_class_id}/lms/{course.pk}/{essay.pk}/"))
    assert 'class="problem">Waiting' in page
    lms.locked.clear()
    committed(after_s=HOUR_S)
    assert lms.grade("Essay", "u-jane") == (3, 10)


@only_moodle
def test_an_error_page_is_explained_and_not_stored(lms, course, essay, committed, ines, caplog):
    committed()
    lms.blocks_keyset = True
    credentials.clear()
    committed(decide(essay, "jane", 3))
    synced(course)
    stored = str([list(model.objects.values()) for model in (Course, LineItem, Score)])
    page = read_overview(ines, course)
    for words in ("sesskey", "Zq7TopSecret", "Error | school"):
        assert words not in stored + page + caplog.text
    assert page.count("could not fetch this site's public keys") == 2


@only_moodle
def test_with_grade_sync_only_links_get_grades_and_nothing_is_retried(
    lms, course, essay, set_quiz, committed, ines
):
    lms.sync_grades_only()
    column = set_quiz()
    open_quiz_link(lms)
    committed(decide(essay, "jane", 3))
    committed(decide(column, "jane", 8))
    committed()
    assert not Job.objects.exists()
    asked = len(lms.requests)
    committed(tasks.sweep_grades)
    assert len(lms.requests) == asked
    assert lms.grade(QUIZ, "u-jane") == (8, 10)
    assert "column management" in read_rows(ines, course, essay)["Jane Doe"]
    assert count_problems(course) == 1


# --- Canvas ---


@only_canvas
@pytest.mark.quick
def test_a_grade_is_dated_by_its_hand_in_and_a_regrade_is_no_attempt(lms, set_quiz, committed):
    column, lms.attempts_max = set_quiz(attempts_max=None, released_at=timezone.now()), 2
    open_quiz_link(lms)

    def submission():
        found = lms.submissions[lms.cell(QUIZ, "u-jane")]
        return found.attempts, found.submitted_at, lms.grade(QUIZ, "u-jane")[0]

    def handed_in(number):
        at = Attempt.objects.get(number=number).submitted_at
        return at.replace(microsecond=at.microsecond // 1000 * 1000)

    committed(lambda: hand_in(column, "jane", "a"), after_s=DAY_S)
    assert submission() == (1, handed_in(1), 0)
    committed(decide(column, "jane", 4))
    committed(decide(column, "jane", None, "exempt"))
    committed(decide(column, "jane", None, "lifted"))
    assert submission() == (1, handed_in(1), 0)
    committed(lambda: [hand_in(column, "jane", answer) for answer in "ba"])
    assert submission() == (2, handed_in(2), 10), "the best attempt counts, not the last"


@only_canvas
def test_a_grade_arrives_when_canvas_allows_no_more_attempts(lms, set_quiz, committed):
    column, lms.attempts_max = set_quiz(attempts_max=None, released_at=timezone.now()), 1
    open_quiz_link(lms)
    for answer in "ab":
        committed(lambda answer=answer: hand_in(column, "jane", answer))
    assert lms.grade(QUIZ, "u-jane") == (10, 10)


@only_canvas
def test_a_mark_without_a_hand_in_is_no_submission(lms, essay, committed):
    committed(decide(essay, "jane", 3))
    assert lms.grade("Essay", "u-jane") == (3, 10)
    assert lms.submissions[lms.cell("Essay", "u-jane")].submitted_at is None


@only_canvas
def test_throttling_is_retried_and_another_403_is_not(lms, course, essay, committed):
    committed()
    lms.add("u-lee", "Lee")
    lms.is_throttling = True
    committed(decide(essay, "jane", 3))
    assert "lee" not in synced(course)
    lms.is_throttling = False
    committed()
    assert lms.grade("Essay", "u-jane") == (3, 10)
    assert "lee" in roles(course)
    lms.instead = lambda path, _: path.endswith("scores") and (403, "", {})
    committed(decide(essay, "jane", 4))
    assert Score.objects.get().state == "refused"


# --- stored data ---


def test_a_student_from_elsewhere_is_named_and_an_erased_one_is_forgotten(
    lms, course, essay, committed, alice, ines
):
    members.enrol(course.school_class, alice, JoinMethod.CODE)
    committed(decide(essay, "jane", 3))
    address = f"/classes/{essay.school_class_id}/lms/{course.pk}/{essay.pk}/"
    assert "does not get their grades: alice." in text(ines.get(address))
    jane = User.objects.get(username="jane")
    with export.written(jane) as file:
        (identity,) = json.load(file)["lms_identities"]
    assert identity["subject"] == "u-jane"
    assert identity["courses"][0]["scores"][0]["points"] == "3.00000000"
    erasure.erase(jane.pk, "test")
    assert not Score.objects.exists()
    assert enrolment.known(lms.platform, services.Person(subject="u-jane")) is None
    assert "u-jane" not in str(list(Entry.objects.values()))


@only_moodle
def test_the_migration_removes_pages_and_repairs_what_was_stuck(lms, course, essay, committed):
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "kim", 4))
    lms.add_non_editing_teacher("u-noah", "Noah")
    synced(course)
    # as release 50c7fcea left them
    quoted = f"No access token: The LMS answered HTTP 404 {ERROR_PAGE}"
    Course.objects.update(sync_problem=quoted)
    LineItem.objects.update(problem=quoted)
    jane, kim = (Score.objects.filter(points=points) for points in (3, 4))
    jane.update(state="refused", answer="The LMS answered HTTP 409 []", status=None)
    kim.update(state="refused", answer="The LMS answered HTTP 400 []", status=None)
    lms.scores.clear()
    Member.objects.filter(identity__subject="u-noah").update(role="instructor")
    Membership.objects.filter(user__username="kim").update(student_number="$Person.sourcedId")
    Membership.objects.filter(user__username="jane").update(student_number="$1")

    import_module("academy.lti.migrations.0003_repair").repair(apps, None)

    scrubbed = "No access token: The LMS answered HTTP 404."
    assert (Course.objects.get().sync_problem, LineItem.objects.get().problem) == (scrubbed,) * 2
    assert list(kim.values_list("answer", "status")) == [("The LMS answered HTTP 400.", 400)]
    assert set(Membership.objects.values_list("student_number", flat=True)) == {"", "$1"}
    committed(tasks.sweep_grades)
    assert (lms.grade("Essay", "u-jane"), lms.grade("Essay", "u-kim")) == ((3, 10), None)
    launch(Client(), lms, "u-noah")
    assert roles(course)["noah"] == "assistant"


def test_a_curve_and_its_removal_reach_the_lms(lms, set_quiz, committed, instructor):
    column = set_quiz()
    open_quiz_link(lms)
    committed(lambda: hand_in(column, "jane", "a"))
    set_curve = partial(curving.set_curve, column.schedule, actor=instructor, reason="Too hard.")
    for added, points in ((15, 1.5), (0, 0)):
        committed(partial(set_curve, Curve(added=Decimal(added))))
        assert lms.grade(QUIZ, "u-jane")[0] == points
