"""Practice marks one question at a time: what is told of each type, to whom it is not told, and
another run for whoever was told the answer to a prediction.
"""

import re

import pytest
from django.utils import timezone

from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import AttemptItem, GradeEvent, QuizSchedule, State
from academy.quizzes.schedules import policy
from labs.models import Run
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions.types.predict import TYPE as PREDICTION
from tests.quiz_source import (
    CAUSE,
    ELECT,
    LONG,
    ORDER,
    PAIRS,
    PREDICT,
    VOTES,
    WHICH,
    WORD,
    quiz_of,
)
from tests.tiers import sample
from tests.web.attempts.practice_steps import HTMX, WRONG, check, fields, reveal

pytestmark = pytest.mark.slow

ALL = (VOTES, WHICH, LONG, WORD, PAIRS, ORDER, CAUSE, PREDICT, ELECT)


@pytest.fixture
def practice(db, lesson_source, alice):
    revisions.take_file(lesson_source(extra=quiz_of(*ALL)))
    return lifecycle.begin(alice, Quiz.objects.get())


def item_of(attempt, uid):
    return attempt.items.get(question_version__question__uid=uid)


def right_of(item):
    return PREDICTION.facts(item.dealt)["measured"]


def wrong_of(item):
    return next(one for one in item.dealt["options"] if one != right_of(item))


@pytest.mark.parametrize("uid", sample(WRONG, 3))
def test_each_type_tells_the_mark_and_what_is_right(practice, as_user, alice, uid):
    answer, right = WRONG[uid]
    item = item_of(practice, uid)
    client = as_user(alice)
    assert right not in reveal(client, item, headers=HTMX)
    assert right not in check(client, item, answer, headers=HTMX)
    told = reveal(client, item, headers=HTMX)
    assert re.search(r"[\d.]+ of [12]</b>", told)
    assert right in told
    assert "Try again" in told and "another run" not in told
    assert GradeEvent.objects.count() == 0
    assert AttemptItem.objects.get(pk=item.pk).draft is None


def test_a_checked_prediction_offers_its_run_to_its_student(practice, as_user, alice, bob):
    client, item = as_user(alice), item_of(practice, "q-predict")
    address = f"/attempts/{practice.pk}/{item.slot}/replay/"
    assert client.post(address).status_code == 404
    check(client, item, {"value": wrong_of(item)}, headers=HTMX)
    assert client.post(address).status_code == 404
    assert address in reveal(client, item, headers=HTMX)
    assert client.post(address).url == address
    page = client.get(address).text
    assert f"Your answer: <b>{wrong_of(item)}</b>" in page
    assert f"Outcome: <b>{right_of(item)}</b>" in page
    assert "<lab-run" in page and "data-export-url" not in page
    assert f'data-opens-at-us="{item.dealt["facts"]["opens_us"]}"' in page
    assert Run.objects.get().seed == item.dealt["seed"]
    assert as_user(bob).post(address).status_code == as_user(bob).get(address).status_code == 404
    lifecycle.deal_again(practice.pk, alice, item.slot)
    assert as_user(alice).post(address).status_code == 404


@pytest.mark.parametrize("released", [(), ("feedback",), ("feedback", "key")])
def test_the_run_of_a_graded_prediction_shows_only_what_is_released(
    practice, as_user, alice, monkeypatch, released
):
    item = item_of(practice, "q-predict")
    sent = {item.slot: Sent(answer=wrong_of(item), base_rev=0)}
    lifecycle.submit(practice.pk, alice, practice.submit_key, sent)
    marks.grade_answers(practice.pk, one_replay=False)
    monkeypatch.setattr(policy.Policy, "shows", lambda self, what, at: what in released)
    page = as_user(alice).post(f"/attempts/{practice.pk}/{item.slot}/replay/", follow=True).text
    assert ("Your answer:" in page) is ("feedback" in released)
    assert ("Outcome:" in page) is ("Measured in your run" in page) is ("key" in released)


def test_a_prediction_is_checked_and_tried_again_with_another_run(practice, as_user, alice):
    client, item = as_user(alice), item_of(practice, "q-predict")
    told = check(client, item, {"value": wrong_of(item)}, headers=HTMX)
    assert item.dealt["facts"]["why"] not in told
    told = reveal(client, item, headers=HTMX)
    assert "0 of 2" in told
    assert f"Measured in your run: <b>{right_of(item)}</b>" in told
    assert "Try again with another run" in told
    lifecycle.save(practice.pk, alice, item.slot, Sent(answer=wrong_of(item), base_rev=0))
    address = f"/attempts/{practice.pk}/{item.slot}/again/"
    found = client.post(address, headers={"X-Requested-With": "fetch"}).json()
    other = AttemptItem.objects.get(pk=item.pk)
    assert other.dealt["seed"] != item.dealt["seed"]
    assert (other.draft, found["rev"]) == (None, other.draft_rev)
    assert "Measured" not in found["html"] and " checked" not in found["html"]
    assert "2 of 2" in check(client, other, {"value": right_of(other)}, headers=HTMX)


def test_a_challenge_tells_what_a_replay_says(practice, as_user, alice, monkeypatch):
    client, item = as_user(alice), item_of(practice, "q-elect")
    assert "Try the challenge before you check your answer." in check(
        client, item, {}, headers=HTMX
    )
    run = challenges.begin(item, alice)
    asked = []
    monkeypatch.setattr(challenges.signals.verdict_wanted, "send", lambda *a, **k: asked.append(k))
    waits = check(client, item, {}, headers=HTMX)
    assert "is replaying your run" in waits and 'hx-trigger="load delay:2s"' in waits
    assert [one["run"] for one in asked] == [str(run.pk)]
    challenges.verify(item, run)
    told = check(client, item, {}, headers=HTMX)
    assert "0 of 2" in told and "✗" in told


def test_without_javascript_all_answers_are_saved_first(practice, as_user, alice):
    client = as_user(alice)
    votes, long, predicted = (item_of(practice, uid) for uid in ("q-votes", "q-long", "q-predict"))
    sent = fields(votes, {"choice": "a", "rev": 0}) | fields(long, {"value": "150", "rev": 0})
    page = client.post(f"/attempts/{practice.pk}/{votes.slot}/check/", sent)
    assert "<!doctype html>" in page.content.decode()
    assert "Not right yet" in page.text
    assert item_of(practice, "q-long").draft == "150"
    assert item_of(practice, "q-votes").draft == "a"
    sent = fields(votes, {"choice": "a", "rev": 1}) | fields(long, {"value": "150", "rev": 1})
    sent |= fields(predicted, {"value": wrong_of(predicted), "rev": 0})
    client.post(f"/attempts/{practice.pk}/{predicted.slot}/check/", sent)
    told = reveal(client, predicted)
    address = f"/attempts/{practice.pk}/{predicted.slot}/again/"
    assert f'action="{address}"' in told
    assert client.post(address).url == f"/attempts/{practice.pk}/#q{predicted.slot}"


def test_save_and_continue_keeps_the_feedback_until_the_question_counts(
    practice, as_user, alice, taught
):
    client, item, url = as_user(alice), item_of(practice, "q-votes"), f"/attempts/{practice.pk}/"
    check(client, item, {"choice": "a"}, headers=HTMX)
    page = client.post(f"{url}submit/", fields(item, {"choice": "a", "rev": 0}), follow=True).text
    assert "Two candidates could both" in page and "Correct answer" not in page
    school = taught(alice)
    QuizSchedule.objects.create(quiz=practice.quiz, school_class=school, released_at=timezone.now())
    lifecycle.begin(alice, practice.quiz, school)
    assert "Two candidates could both" not in client.get(url).text + reveal(client, item)


def test_an_unreadable_answer_elsewhere_is_shown_and_not_lost(practice, as_user, alice):
    votes, long = item_of(practice, "q-votes"), item_of(practice, "q-long")
    sent = fields(votes, {"choice": "a", "rev": 0}) | fields(long, {"value": "soon", "rev": 0})
    as_user(alice).post(f"/attempts/{practice.pk}/{votes.slot}/check/", sent)
    assert 'value="soon"' in as_user(alice).get(f"/attempts/{practice.pk}/").text


@pytest.mark.parametrize("uid", [*WRONG, "q-predict", "q-elect"])
def test_nothing_is_told_while_an_exam_asks_the_student_the_question(
    practice, as_user, alice, taught, uid
):
    item = item_of(practice, uid)
    answer, right = WRONG.get(uid, ({}, "Measured in your run"))
    if uid == "q-predict":
        answer = {"value": right_of(item)}
    if uid == "q-elect":
        challenges.verify(item, challenges.begin(item, alice))
    exam = QuizSchedule.objects.create(quiz=practice.quiz, school_class=taught(alice))
    lifecycle.begin(alice, exam.quiz, exam.school_class)
    form = {f"q{one.slot}-rev": one.draft_rev for one in practice.items.all()} | fields(
        item, answer
    )
    for headers in (HTMX, {}):
        address = f"/attempts/{practice.pk}/{item.slot}/check/"
        told = as_user(alice).post(address, form, headers=headers).text
        assert "Submit your exam first" in told
        assert right not in told and " of 1</b>" not in told and " of 2</b>" not in told
    page = as_user(alice).post(
        f"/attempts/{practice.pk}/{item.slot}/again/", headers={"X-Requested-With": "fetch"}
    )
    assert page.status_code == 409 and "html" not in page.json()


def test_an_attempt_that_counts_is_not_checked_and_deals_nothing_again(
    practice, as_user, alice, taught
):
    schedule = QuizSchedule.objects.create(quiz=practice.quiz, school_class=taught(alice))
    counts = lifecycle.begin(alice, practice.quiz, schedule.school_class)
    item, client = item_of(counts, "q-predict"), as_user(alice)
    assert "only in practice" in check(client, item, {"value": right_of(item)}, headers=HTMX)
    client.post(f"/attempts/{counts.pk}/{item.slot}/again/")
    assert item_of(counts, "q-predict").dealt == item.dealt
    page = client.get(f"/attempts/{counts.pk}/").content.decode()
    assert "/check/" not in page


@pytest.mark.quick
def test_practice_is_handed_in_as_before_after_checks(practice, as_user, alice):
    client, item = as_user(alice), item_of(practice, "q-votes")
    check(client, item, {"choice": "a"}, headers=HTMX)
    sent = fields(item, {"choice": "b", "rev": 0}) | {
        "submit_key": str(practice.submit_key),
        "do": "submit",
        "sure": "1",
    }
    client.post(f"/attempts/{practice.pk}/submit/", sent)
    practice.refresh_from_db()
    assert practice.state == State.SUBMITTED
    assert item.responses.get(kind="final").answer == "b"


def test_a_stranger_finds_nothing(practice, as_user, bob):
    slot = item_of(practice, "q-predict").slot
    for what in ("check", "again"):
        page = as_user(bob).post(f"/attempts/{practice.pk}/{slot}/{what}/")
        assert page.status_code == 404
