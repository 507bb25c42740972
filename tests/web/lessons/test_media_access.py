"""A picture or an attachment can be fetched by those who may see the text that shows it."""

import pytest
from django.test import Client
from django.utils import timezone

from academy.classes.models import JoinMethod, Role
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import QuizSchedule
from lessons.media import store
from lessons.models import Lesson, Quiz
from lessons.publishing import revisions
from tests.documents import picture
from tests.quiz_source import VOTES, quiz_of
from tests.web.schedules.quiz_steps import set_for_class, take_quiz

ASKED = {"prompt", "choice"}
ANSWERS = {"chosen", "other", "why"}  # the feedback on two choices, and the explanation
EVERY = {"prose", "unused", *ASKED, *ANSWERS}
PRACTICE = quiz_of(
    VOTES.replace("five?", "five? ![a](media:prompt.png)")
    .replace("{a} Two", "{a} Two ![a](media:choice.png)")
    .replace("both have two.", "both have two. ![a](media:chosen.png)")
    .replace("than needed.", "than needed. ![a](media:other.png)")
    .replace("cannot both have.", "cannot both have. [More](media:why.png)")
)
EXAM = PRACTICE.replace(":title:", ":exam: true\n:title:")


@pytest.fixture
def publish(db, lesson_source):
    for name in EVERY:
        store.keep({f"{name}.png": picture()})

    def made(quiz):
        revisions.take_file(lesson_source(extra=f"{quiz}![a](media:prose.png)\n"))
        return Quiz.objects.first()

    return made


def seen(client):
    statuses = {name: client.get(f"/media/{name}.png").status_code for name in EVERY}
    assert set(statuses.values()) <= {200, 404}
    return {name for name, status in statuses.items() if status == 200}


def test_files_are_public_while_their_lesson_is(publish, client, as_user, alice, instructor):
    assert (seen(client), seen(as_user(alice)), seen(as_user(instructor))) == (set(), set(), EVERY)
    publish(PRACTICE)
    assert seen(client) == EVERY - {"unused"}
    for name in ("prose", "prompt"):
        assert "max-age=31536000" in client.get(f"/media/{name}.png")["Cache-Control"]
    publish("\n")
    assert seen(client) == {"prose"}
    publish(PRACTICE)
    lesson = Lesson.objects.get()
    revisions.withdraw_lesson(lesson, lesson.published.n)
    assert seen(client) == set()


def test_an_exams_files_follow_the_attempt(publish, taught, client, as_user, alice, bob):
    exam, school, hers = publish(EXAM), taught(alice, bob), as_user(alice)
    set_for_class(school, exam)
    assert seen(client) == seen(hers) == {"prose"}
    lifecycle.begin(alice, exam, school)
    assert seen(hers) == {"prose", *ASKED}
    publish("\n")
    take_quiz(alice, exam, school)
    assert seen(hers) == {"prose"}, "it is not released"
    QuizSchedule.objects.update(released_at=timezone.now(), omitted=sorted(exam.uids))
    assert seen(hers) == {"prose", *ASKED}
    QuizSchedule.objects.update(omitted=[])
    assert seen(hers) == EVERY - {"unused"}
    assert seen(as_user(bob)) == {"prose"}


def test_only_the_staff_of_a_class_that_has_set_the_exam_see_it(publish, taught, as_user, bob):
    exam, school = publish(EXAM), taught()
    school.memberships.create(
        user=bob, role=Role.ASSISTANT, how=JoinMethod.HAND, agreed_at=timezone.now()
    )
    set_for_class(taught(name="Other"), exam)
    assert seen(as_user(bob)) == {"prose"}
    set_for_class(school, exam)
    assert seen(as_user(bob)) == EVERY - {"unused"}


def test_practice_keeps_its_files_until_it_is_private(publish, client, as_user, alice):
    quiz, hers = publish(PRACTICE), as_user(alice)
    lifecycle.begin(alice, quiz)
    publish(quiz_of(VOTES))
    assert (seen(client), seen(hers)) == ({"prose"}, EVERY - {"unused"})
    publish(EXAM)
    assert seen(client) == seen(hers) == {"prose"}


def test_a_browser_asks_again_for_a_file_that_is_not_public(publish, as_user, instructor):
    publish(EXAM)
    first = as_user(instructor).get("/media/prompt.png")
    assert first["Cache-Control"] == "private, no-cache"
    again = {"If-None-Match": first["ETag"]}
    assert as_user(instructor).get("/media/prompt.png", headers=again).status_code == 304
    assert Client().get("/media/prompt.png", headers=again).status_code == 404
