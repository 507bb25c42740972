"""An exam gives a receipt, then its marks, then its solutions. Alice has submitted, Bob has not."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Role
from academy.gradebook import cell_values, final_grades, finalising
from academy.mail import letters, mailings
from academy.mail.models import Message
from academy.planning import copies
from academy.privacy import export
from academy.quiz_management import releases, scheduling
from academy.quizzes.marking import mastery
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import FixedKeys
from lessons.publishing import revisions
from tests.quiz_source import LONG, VOTES, WORD, quiz_of
from tests.rule_cases import apply, begin, finish, plan_rule, set_exam, submit

HOUR = timedelta(hours=1)
EVERYTHING = {"total", "points", "question", "feedback", "reason", "retry", "mastery"}


@pytest.fixture
def exam(db, lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES, LONG, WORD)))
    rules = {"attempts_max": 1, "closes_at": timezone.now() + HOUR}
    return set_exam(taught(alice, bob), results="release", **rules)


@pytest.fixture
def attempt(exam, alice):
    """It has two of three points, one of them from a regrade."""
    made = finish(begin(exam, alice), votes="a", long="150")
    apply(plan_rule(exam, "word", "full_credit"))
    return made


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def list_known(exam, attempt, as_user, alice):
    """What Alice can find out, wherever she looks."""
    signs = {
        "total": ["66.6", "67 %"],
        "points": ["0 of 1", "0 + 1", '"fraction"'],
        "question": ["How many votes"],
        "feedback": ["Two candidates could"],
        "reason": ["It was faulty"],
        "retry": ["Retry 1 wrong"],
    }
    marks = f"/classes/{exam.school_class_id}/marks/"
    urls = [f"/attempts/{attempt.pk}/", "/quizzes/midterm/", marks, f"{marks}{exam.column.pk}/"]

    def look():
        replies = [as_user(alice).get(url) for url in urls]
        assert {reply.status_code for reply in replies} == {200}
        text = "".join([*map(read, replies), *export.pieces(alice)])
        found = {name for name, words in signs.items() if any(word in text for word in words)}
        return found | ({"mastery"} if mastery.answers(alice) else set())

    return look


def read(reply):
    return " ".join(BeautifulSoup(reply.text, "html.parser").get_text(" ").split())


def press(client, exam, do, **more):
    url = reverse("quiz_management:release", args=[exam.school_class_id, exam.pk])
    return client.post(url, {"do": do, **more}, follow=True)


def close():
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)


@pytest.mark.quick
def test_marks_and_solutions_appear_in_two_steps(exam, ines, list_known):
    assert list_known() == set()
    close()
    assert list_known() == set()
    press(ines, exam, "marks", sure=1)
    assert list_known() == {"total"}
    press(ines, exam, "release", sure=1)
    assert list_known() == EVERYTHING
    press(ines, exam, "back")
    assert list_known() == set()


@pytest.mark.quick
def test_only_an_instructor_of_the_class_releases(exam, as_user, alice, bob, person):
    exam.school_class.memberships.filter(user=bob).update(role=Role.ASSISTANT)
    for user, status in (alice, 403), (bob, 403), (person("stranger"), 404):
        for do in ("marks", "release", "omitted"):
            assert press(as_user(user), exam, do, sure=1).status_code == status
    assert QuizSchedule.objects.get().withholds_marks


def test_a_release_asks_first_until_everybody_is_marked(exam, attempt, ines, bob):
    assert "Yet to sit bob" in read(press(ines, exam, "release"))
    his = begin(exam, bob)
    assert "Still writing bob" in read(press(ines, exam, "release"))
    submit(his)
    assert "Not fully marked bob" in read(press(ines, exam, "marks"))
    assert QuizSchedule.objects.get().withholds_marks
    finish(his)
    assert "Midterm is released." in read(press(ines, exam, "release"))


def test_results_by_date_wait_for_the_grace_period(exam, list_known):
    QuizSchedule.objects.update(results="closed", closes_at=timezone.now(), grace_s=600)
    assert list_known() == set()
    QuizSchedule.objects.update(grace_s=0)
    assert list_known() == EVERYTHING


@pytest.mark.parametrize(
    ("fixed_keys", "known"),
    [
        (FixedKeys.NONE, {"total", "points", "question", "retry", "mastery"}),
        (FixedKeys.QUICK, set()),
    ],
)
def test_marks_come_at_once_unless_they_would_tell_a_key(exam, list_known, fixed_keys, known):
    QuizSchedule.objects.update(results="at_once", fixed_keys=fixed_keys)
    assert list_known() == known
    close()
    assert list_known() == EVERYTHING


def test_the_receipt_reads_no_question_and_does_not_poll(exam, alice, as_user):
    attempt, hers = begin(exam, alice), as_user(alice)
    submit(attempt, votes="a")
    hers.get("/")
    with CaptureQueriesContext(connection) as queries:
        page = hers.get(f"/attempts/{attempt.pk}/").text
    assert "1 of 3 questions answered" in page and "hx-trigger" not in page.partition("<main")[2]
    assert len(queries) <= 7 and "questionversion" not in str(queries.captured_queries)


def test_the_reminder_follows_the_last_sitting(exam, attempt, ines, instructor, bob, settings):
    settings.MAIL_HOST = "mail.invalid"
    instructor.email = "ines@example.org"
    instructor.save()
    overview, mails = f"/classes/{exam.school_class_id}/", Message.objects.filter(kind="release")

    def remind():
        mailings.send_release_reminders()
        return "Release the results of Midterm" in ines.get(overview).text, mails.count()

    assert remind() == (False, 0)
    close()
    assert remind() == remind() == (True, 1)
    assert "Yet to sit: bob." in ines.get(overview).text
    assert "no make-up: bob" in letters.compose(mails.get()).body
    scheduling.override(exam, bob, actor=instructor, reason="Ill.", closes_at=timezone.now() + HOUR)
    assert remind() == (False, 1)
    finish(begin(exam, bob))
    assert remind() == (True, 2)
    releases.release_marks(exam)
    assert remind() == (False, 2) and letters.compose(mails.last()) is None


def test_nobody_waits_for_an_excused_student(exam, attempt, instructor, bob):
    cell_values.record_decision(exam.column, bob, "exempt", actor=instructor, reason="Ill.")
    assert releases.count_turnout(exam).is_complete


def test_the_turnout_of_a_larger_class_needs_no_more_queries(
    exam, person, django_assert_num_queries
):
    for number in range(5):
        members.enrol(exam.school_class, person(f"student-{number}"), JoinMethod.CODE)
    with django_assert_num_queries(9):
        assert len(releases.count_turnout(exam).expected) == 7


def test_staff_export_everything_and_finalising_asks_first(exam, attempt, ines):
    school = exam.school_class
    assert b"66.6" in ines.get(reverse("gradebook:export", args=[school.pk])).getvalue()
    seen = finalising.compute_digest(finalising.list_standings(school))
    url = reverse("gradebook:finalise", args=[school.pk], query={"seen": seen})
    assert "work out their marks. Midterm" in read(ines.post(url))
    assert not final_grades.find_released_column(school)
    ines.post(url, {"despite_unreleased": "on"})
    assert final_grades.find_released_column(school)


def test_next_terms_copy_of_a_released_exam_is_sealed(exam, instructor):
    now = timezone.now()
    QuizSchedule.objects.update(released_at=now, marks_released_at=now)
    to = {"name": "Next", "opens_on": now.date(), "time_zone": "UTC"}
    assert copies.copy(exam.school_class, instructor, **to).quiz_schedules.get().withholds_marks
