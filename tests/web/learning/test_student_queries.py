"""A student's pages need as many queries at the end of a term as in its first week."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import PolicyOverride, QuizSchedule
from academy.quizzes.schedules import policy
from lessons.access.snapshots import use_snapshot
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.web.planning.plan_steps import days, make_plan

PAGES = ("/", "/progress/", "/quizzes/", "/path/review/", "/path/end/", "/concepts/map/")
KINDS = ("closed", "open", "practice")
COUNT = 3  # quizzes of each kind


@pytest.fixture
def school(db, lesson_source, taught, alice):
    names = [f"{kind}-{n}" for kind in KINDS for n in range(COUNT)]
    quizzes = (
        quiz_of(VOTES.replace("q-votes", f"q-{name}")).replace("check-9-1", name) for name in names
    )
    revisions.take_file(lesson_source(extra="\n## Check\n" + "\n".join(quizzes)))
    return make_plan(taught(alice), weeks=[["lesson 9.1"], [], []])


def take(user, quiz, school=None):
    attempt = lifecycle.begin(user, quiz, school)
    sent = {1: lifecycle.Sent(answer="b", base_rev=0)}
    lifecycle.submit(attempt.pk, user, attempt.submit_key, sent)
    assert marks.grade(attempt.pk)


def work_for_a_week(school, user, n):
    """Practises three quizzes, of which the class then takes two. One of those closes."""
    for kind in KINDS:
        take(user, quiz := Quiz.objects.get(name=f"{kind}-{n}"))
        if kind != "practice":
            QuizSchedule.objects.create(
                quiz=quiz, school_class=school, closes_at=days(1), attempts_max=2
            )
            take(user, quiz, school)
            take(user, quiz, school)
    QuizSchedule.objects.filter(quiz__name=f"closed-{n}").update(closes_at=days(0))


def count_queries(client, address):
    client.get(address)  # which loads the course and the plan
    with CaptureQueriesContext(connection) as captured:
        assert client.get(address).status_code == 200
    return len(captured)


def test_more_graded_work_and_more_attempts_need_no_more_queries(client, school, alice):
    client.force_login(alice)
    pages = (*PAGES, f"/classes/{school.pk}/", f"/classes/{school.pk}/marks/")
    work_for_a_week(school, alice, 0)
    at_first = {page: count_queries(client, page) for page in pages}
    for n in range(1, COUNT):
        work_for_a_week(school, alice, n)
    assert {page: count_queries(client, page) for page in pages} == at_first
    listed = client.get("/quizzes/").text
    assert listed.count("You have made 2 of 2 attempts.") == COUNT
    assert listed.count("The exam is closed.") == COUNT


def test_a_snapshot_has_the_same_rules_and_ends_with_its_block(
    school, alice, instructor, django_assert_num_queries
):
    work_for_a_week(school, alice, 0)
    schedules, attempts = list(QuizSchedule.objects.all()), list(school.attempts.all())
    school.memberships.update(extra_attempts=1)

    def read_rules():
        own = [policy.for_user(schedule, alice) for schedule in schedules]
        return own + [policy.of_attempt(attempt) for attempt in attempts]

    for closes_at in (days(5), days(6)):
        PolicyOverride.objects.create(
            schedule=schedules[0], user=alice, actor=instructor, closes_at=closes_at
        )
        with use_snapshot():
            rules, at = read_rules(), policy.now()
            with django_assert_num_queries(0):
                assert (read_rules(), policy.now()) == (rules, at)
        assert rules == read_rules() and rules[0].closes_at == closes_at
        assert policy.now() > at


def test_a_change_of_a_quiz_or_a_question_shows_in_the_next_request(client, school, alice):
    client.force_login(alice)
    take(alice, Quiz.objects.get(name="practice-0"))

    def describe():
        review = client.get("/path/review/").context["review"]
        return [due.uid for due in review.early], "/quizzes/open-0/" in client.get("/quizzes/").text

    assert describe() == (["q-practice-0"], True)
    Quiz.objects.filter(name="open-0").update(is_asked=False)
    Question.objects.update(is_private=True)
    assert describe() == ([], False)
    Question.objects.update(is_private=False)
    assert describe() == (["q-practice-0"], False)
