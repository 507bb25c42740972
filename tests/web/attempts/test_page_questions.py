"""Questions that are answered in a lesson's page."""

import re
import uuid
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from academy.accounts.models import User
from academy.class_progress import topics
from academy.learning.completion import Completion
from academy.question_bank import results
from academy.quiz_management.forms import free_quizzes
from academy.quizzes.attempts import lifecycle
from academy.quizzes.inline import answers
from academy.quizzes.marking import marks, mastery
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule, Receipt
from academy.quizzes.preparation.tasks import FIRST_RUNS, stock_bank
from lessons.content.text import parse
from lessons.course.outlines import load_shapes
from lessons.item_bank import borrowing, dealing
from lessons.models import Audience, Lesson, PreparedVariant, Question, Quiz, VariantStock
from lessons.publishing import revisions
from lessons.routes import steps
from lessons.routes.files import Route
from tests.job_cases import work_off
from tests.quiz_source import (
    CAUSE,
    ELECT,
    ESSAY,
    HINTED,
    LONG,
    ORDER,
    PAIRS,
    PREDICT,
    TRIPS,
    VOTES,
    WHICH,
    WORD,
    quiz_of,
    write_inline,
)
from tests.web.attempts.practice_steps import PAGE, WRONG, Form


@pytest.fixture
def publish(db, lesson_source):
    def publish_blocks(*blocks, number="9.1"):
        return revisions.take_file(lesson_source(number, extra="".join(blocks)))[0]

    return publish_blocks


def list_shares(user):
    return [result.share for result in mastery.answers(user)]


def test_without_guests_a_check_a_final_and_a_lab_lead_to_the_login(publish, client, settings):
    settings.ALLOW_GUESTS = False
    publish(write_inline(HINTED))
    login = reverse("account_login")
    assert Form(client).post(value="1")["HX-Redirect"].startswith(login)
    assert client.post(reverse("learning:final")).url.startswith(login)
    assert client.post("/labs/raft/runs/", {}, "application/json").url.startswith(login)
    assert not User.objects.exists()


@pytest.mark.quick
def test_a_mistake_leads_to_a_hint_the_solution_and_a_fresh_variant(publish, client):
    publish(write_inline(HINTED))
    form = Form(client)
    first = form.one_way
    assert "Each call takes" not in form.html + form.press("solution")
    assert "Enter an answer" in form.press() and 'value="soon"' in form.press(value="soon")
    assert not Attempt.objects.exists() and not User.objects.exists()
    for _ in range(2):
        assert "You forgot the return trip" in form.press(value=first)
        assert " legs" not in form.html
    assert re.search(r"Count \d+ legs", form.press(value=1))
    assert "Each call takes" not in form.press("again") and " legs" in Form(client).html
    assert f"<b>{2 * first}</b>" in form.press("solution")
    stale = Form(client)
    assert "Each call takes" not in form.press("again")
    assert "has changed" in stale.press(value=2 * first)
    assert "That’s right" in form.press(value=2 * form.one_way)
    assert list_shares(User.objects.get(is_guest=True)) == [0, 1]
    for item in AttemptItem.objects.all():
        variant = dealing.get_variant_id(item.dealt)
        assert dealing.find_purpose(item.question_version.question, variant) == "practice"
        assert item.seed not in form.html and variant not in form.html


def test_an_unforeseen_number_is_too_high_or_too_low(publish, client):
    publish(write_inline(HINTED))
    form = Form(client)
    assert "too low" in form.press(value=1) and "too high" in form.press(value=10**6)
    assert "too low" not in form.press(value=form.one_way)


def test_each_type_keeps_its_key_until_it_is_asked_for(publish, client):
    publish(number="8.5")  # which teaches their concept
    publish(write_inline(VOTES, WHICH, LONG, WORD, PAIRS, ORDER, CAUSE))
    forms = [Form(client, slot) for slot in range(1, 8)]  # all opened before there is a guest
    for form, (answer, key) in zip(forms, WRONG.values(), strict=True):
        assert "Try again" in form.press(**answer)
        assert key not in form.html and "By counting" not in form.html
        assert "<b>Hint</b>" in form.press("hint") and key in form.press("solution")


def test_only_the_first_try_is_evidence(publish, as_user, alice, taught):
    publish(write_inline(VOTES, WHICH))
    single, multiple = (Form(as_user(alice), slot) for slot in (1, 2))
    for choice in "acb":
        single.press(choice=choice)
    assert "That’s right" in single.press("again")
    multiple.press(choice=["a"])
    before = list_shares(alice)
    multiple.press(choice=["a", "b"])
    assert list_shares(alice) == before and 0 == before[0] < before[1] < 1
    version = AttemptItem.objects.get(attempt__page_slot=1).question_version
    [first] = results.list_first_answers(version, [], is_practice=True)
    assert (first.answer, first.fraction) == ("a", 0)
    page = steps.list_steps(steps.EVERYTHING, steps.outline_lessons(Lesson.objects.all()))[0]
    entry = SimpleNamespace(kind="page", is_exam=False, steps=[page])
    quizzes = topics.map_quizzes([entry], load_shapes())
    given = topics.read_answers(taught(alice), quizzes, [alice.pk], [alice.pk])
    assert given["here", version.pk] == [(True, '"a"')]


def test_a_fixed_key_counts_once_and_its_feedback_is_the_solution(publish, as_user, alice):
    publish(write_inline(TRIPS.replace("2..9", "2").replace("11..99", "11..25"), LONG))
    few, plain = (Form(as_user(alice), slot) for slot in (1, 2))
    for action in ("", "solution", "again"):
        few.press(action, value=1)
    assert "That’s right" in few.press(value=2 * few.one_way)
    assert list_shares(alice) == [0]
    assert "Twice 75" not in plain.press(value=1) and "Twice 75" in plain.press("solution")


def test_without_javascript_the_reader_returns_and_sees_no_attempt(publish, as_user, alice, bob):
    publish(write_inline(LONG))
    form = Form(client := as_user(alice))
    assert "Back to the lesson" in form.post(headers={}, value="soon").text
    assert form.post(headers={}, value=75).url == f"{PAGE}#q1-here"
    assert "One of them only" in client.get(PAGE).text
    assert "One of them only" not in as_user(bob).get(PAGE).text
    url = f"/attempts/{Attempt.objects.get().pk}/"
    assert client.get(url).url == f"{PAGE}#q1-here" and as_user(bob).get(url).status_code == 404
    assert url not in client.get("/quizzes/").text and not Receipt.objects.exists()


def test_a_form_counts_only_for_its_reader_and_its_version(publish, as_user, alice, monkeypatch):
    publish(write_inline(TRIPS))
    form = Form(Client())
    form.client = as_user(alice)
    assert "has changed" in form.press(value=1)
    publish(write_inline(HINTED))
    assert "has changed" in form.press(value=1)
    monkeypatch.setattr(answers, "QUESTIONS_PER_HOUR_MAX", 0)
    assert "Wait a while" in form.press(value=1)
    assert not Attempt.objects.exists()


def test_a_page_gets_its_first_runs_ahead_and_more_once_somebody_answers(
    publish, client, monkeypatch
):
    publish(write_inline(PREDICT))
    Question.objects.update(secret=uuid.UUID(int=1))
    for _ in range(2):
        stock_bank()
        work_off("default")
    form, ordered = Form(client), []
    assert "Who leads" in form.html and VariantStock.objects.get().runs == FIRST_RUNS
    monkeypatch.setattr(dealing, "prepare", ordered.extend)
    form.press(value=re.search(r'name="q1-here-value" value="([^"]+)"', form.html)[1])
    assert ordered == [AttemptItem.objects.get().question_version]


def test_a_prediction_is_marked_as_shown_although_its_stock_has_grown(publish, client):
    publish(write_inline(PREDICT))
    form = Form(client)
    assert "being prepared" in form.html and not PreparedVariant.objects.exists()
    assert "Who leads" in form.press("show")
    known = {run.digest for run in PreparedVariant.objects.all()}
    run = PreparedVariant.objects.filter(purpose="practice").first()
    PreparedVariant.objects.bulk_create(
        PreparedVariant(
            stock=run.stock, purpose="practice", digest=n, dealt=run.dealt | {"_variant": {"id": n}}
        )
        for n in map(str, range(200))
    )
    form.press(value=re.search(r'name="q1-here-value" value="([^"]+)"', form.html)[1])
    item = AttemptItem.objects.get()
    assert dealing.get_variant_id(item.dealt) in known
    assert "Play this run" in form.press("solution")
    replay = client.post(f"/attempts/{item.attempt_id}/1/replay/", follow=True)
    assert "Back to the lesson" in replay.text


def test_a_question_is_hidden_only_from_those_who_are_writing_it(publish, as_user, alice, taught):
    publish(quiz_of(VOTES, TRIPS), write_inline(":ask: q-votes, q-trips"))
    fixed, varied = (Form(as_user(alice), slot) for slot in (1, 2))
    quiz, school = Quiz.objects.get(name="check-9-1"), taught(alice)
    QuizSchedule.objects.create(quiz=quiz, school_class=school)
    lifecycle.begin(alice, quiz, school)
    assert "How many votes" in Client().get(PAGE).text
    assert "is hidden" in fixed.press(choice="b") and "is hidden" in varied.press(value=1)
    assert Attempt.objects.count() == 1


@pytest.mark.quick
def test_a_stranger_gets_no_private_or_limited_question(publish, client):
    publish(quiz_of(VOTES), number="9.2")
    publish(write_inline(":ask: q-votes"))
    form = Form(client)
    assert "How many votes" in form.html
    for url in ("/quizzes/check-9-1/1/", "/quizzes/here/0/", "/quizzes/here/2/"):
        assert client.post(url).status_code == 404
    Lesson.objects.filter(number="9.2").update(audience=Audience.DATED)
    assert "no longer available" in form.post(choice="b").text
    Lesson.objects.update(audience=Audience.EVERYONE)
    publish(quiz_of(VOTES).replace(":title:", ":exam: true\n:title:"), number="9.2")
    assert "How many votes" not in client.get(PAGE).text + form.post(choice="b").text
    Lesson.objects.update(audience=Audience.DATED)
    assert form.post(choice="b").status_code == 404


def test_reading_costs_the_same_queries_for_any_number_of_questions(publish, as_user, alice):
    client, counts = as_user(alice), []
    publish(number="9.2")
    more = write_inline(TRIPS, LONG, ORDER, name="more")
    for blocks in (quiz_of(VOTES), write_inline(VOTES), write_inline(VOTES) + more):
        publish(blocks)
        client.get(PAGE)
        with CaptureQueriesContext(connection) as queries:
            client.get(PAGE)
        counts.append(len(queries))
    assert counts[0] + 3 >= counts[1] == counts[2]  # the quizzes, their questions and the answers


def test_a_draw_takes_the_lessons_own_questions(publish, as_user, instructor, taught):
    hidden = quiz_of(VOTES, LONG, WORD, TRIPS).replace(":title:", ":display: none\n:title:")
    draw = ":draw: 1 concept=majority pages=9.1/first type=numeric,short difficulty=medium"
    publish(hidden, write_inline(draw), write_inline(":ask: q-trips", name="named"))
    assert Quiz.objects.get(name="here").uids == {"q-long", "q-word"}
    assert [quiz.name for quiz in free_quizzes(taught())] == ["check-9-1"]
    form = Form(client := as_user(instructor))
    form.press(value=1)
    assert ("round trips" in form.press("solution")) != ("round trips" in form.press("again"))
    assert "/quizzes/check-9-1/" not in client.get(PAGE).text
    assert client.get("/quizzes/check-9-1/").status_code == 200
    assert f"{PAGE}#q1-here" in client.get(reverse("bank:question", args=["q-long"])).text


@pytest.mark.parametrize(
    ("blocks", "problem"),
    [
        (write_inline(ESSAY), "type essay cannot be answered in the page"),
        (write_inline(":exam: true", VOTES), "An exam cannot"),
        (write_inline(":display: here", VOTES), "`display` is 'here'"),
        (quiz_of(ESSAY) + write_inline(":ask: q-essay"), "cannot ask 'q-essay'"),
        (quiz_of(ESSAY) + write_inline(":draw: 1 type=essay"), "Too few questions"),
    ],
    ids=["essay", "exam", "typo", "ask", "draw"],
)
def test_publishing_refuses_what_a_page_cannot_ask(db, lesson_source, blocks, problem):
    text = parse(lesson_source(extra=blocks))
    assert problem in [*text.problems, *borrowing.check_references(text)][0].what


def test_an_inline_check_is_no_step_but_a_plan_sees_it_done(publish, as_user, alice):
    publish(write_inline(":title: Check", LONG, WORD))
    course = steps.outline_lessons(Lesson.objects.all())
    route = Route(slug="r", title="", summary="", other_lessons="all")
    assert [step.kind for step in steps.list_steps(route, course)] == ["page"]
    _, quiz = steps.list_steps(steps.EVERYTHING, course)
    for slot in (1, 2):
        Form(as_user(alice), slot).press(value=1)
        goal = Completion([alice.pk]).find_goal(quiz, load_shapes())
        assert bool(goal.reached_at(alice.pk)) is (slot == 2)


def test_challenges_without_a_point_are_not_done(publish, alice):
    publish(quiz_of(ELECT))
    attempt = lifecycle.begin(alice, Quiz.objects.get())
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    marks.grade(attempt.pk)
    assert not Completion([alice.pk]).answered[alice.pk]
    marks.decide(attempt.items.get(), "override", actor=None, reason="Met", fraction=1)
    assert Completion([alice.pk]).answered[alice.pk]
