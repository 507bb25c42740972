"""An exam is known only to authors and to the classes that take it."""

from datetime import timedelta

import pytest
from django.utils import timezone

from academy.classes import members
from academy.learning import reviews
from academy.privacy import export
from academy.quiz_management import releases
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import mastery
from academy.quizzes.models import Attempt, QuizSchedule
from academy.site.refusals import Refused
from lessons.item_bank import quiz_changes
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.web.schedules.quiz_steps import set_for_class, take_quiz

PRACTICE = quiz_of(VOTES).replace("Check *yourself*", "Midterm")
EXAM = PRACTICE.replace(":title:", ":exam: true\n:title:")
ASKED = "How many votes"


@pytest.fixture
def publish(db, lesson_source):
    def made(quiz):
        revisions.take_file(lesson_source(extra=quiz))
        return Quiz.objects.get()

    return made


def due(user):
    return reviews.keep_reviewable(user, ["q-votes"])


def test_readers_find_no_trace_of_an_exam_that_no_class_has_set(
    publish, client, as_user, alice, instructor, lesson_source
):
    revisions.take_file(lesson_source("8.5"))
    exam = publish(EXAM)
    pages = ["/lessons/9.1/", "/search/?q=votes", "/concepts/majority/", "/quizzes/", "/"]
    for reader in (client, as_user(alice)):
        for address in pages:
            page = reader.get(address, follow=True).text
            assert not any(word in page for word in ("Midterm", ASKED, "check-9-1")), address
        assert reader.get("/quizzes/check-9-1/").status_code == 404
        assert reader.post("/quizzes/check-9-1/begin/").status_code == 404
    with pytest.raises(Refused, match="questions are private"):
        lifecycle.begin(alice, exam)
    staff = as_user(instructor)
    assert "Only staff see this exam" in staff.get("/lessons/9.1/").text
    assert ASKED in staff.post("/quizzes/check-9-1/begin/", follow=True).text


def test_a_class_takes_it_and_it_stays_private_afterwards(publish, taught, as_user, alice, bob):
    exam, school_class, hers = publish(EXAM), taught(alice), as_user(alice)
    set_for_class(school_class, exam)
    attempt = take_quiz(alice, exam, school_class)
    QuizSchedule.objects.update(closes_at=timezone.now() - timedelta(minutes=1))
    assert ASKED not in hers.get(f"/attempts/{attempt.pk}/").text
    releases.release(QuizSchedule.objects.get(), True)
    assert "Two candidates could" in hers.get(f"/attempts/{attempt.pk}/").text
    assert "questions are private" in hers.post("/quizzes/check-9-1/begin/", follow=True).text
    assert as_user(bob).get("/quizzes/check-9-1/").status_code == 404
    assert [one.task for one in mastery.answers(alice)] == ["q-votes"]
    assert (Attempt.objects.count(), due(alice)) == (1, [])


def test_earlier_practice_is_hidden_once_a_quiz_becomes_an_exam(
    publish, as_user, alice, lesson_source
):
    attempt = take_quiz(alice, publish(PRACTICE))

    def seen():
        page, file = as_user(alice).get(f"/attempts/{attempt.pk}/").text, export.pieces(alice)
        return [ASKED in page, ASKED in "".join(file), bool(due(alice))]

    assert seen() == [True] * 3
    publish(EXAM)
    assert seen() == [False] * 3
    assert "no longer an exam" in quiz_changes.describe_effects(lesson_source(extra=PRACTICE))[0]


def test_an_exam_that_left_its_lesson_stays_private(publish, taught, as_user, alice, bob):
    quiz, school_class = publish(PRACTICE), taught(alice)
    practice = take_quiz(bob, quiz)
    set_for_class(school_class, quiz)
    publish(EXAM)
    publish("")
    assert take_quiz(alice, quiz, school_class).school_class == school_class
    members.archive(school_class)
    assert ASKED not in as_user(bob).get(f"/attempts/{practice.pk}/").text
