"""Answers around a deadline on a busy site: which count, and how an instructor accepts the rest."""

import uuid
from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.db.models import F
from redis.exceptions import RedisError

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role
from academy.gradebook import cell_values, consistency
from academy.gradebook.models import GradebookEvent
from academy.quiz_management import late_views, scheduling
from academy.quizzes.attempts import answer_log, endings, files, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import AttemptOver, Conflict
from academy.quizzes.marking import interventions, marks, waiting_answers
from academy.quizzes.models import Attempt, QuizSchedule, ResponseEvent, State
from academy.quizzes.regrades import requests
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from academy.web import arrivals
from labs.live import redis_client
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.clock import travel
from tests.quiz_source import UPLOAD, VOTES, WORD, quiz_of

LIMIT_S = 600


@pytest.fixture
def held(lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES, WORD, UPLOAD)))
    rules = {"shuffle": False, "attempts_max": 2, "time_limit_s": LIMIT_S, "grace_s": 0}
    return scheduling.set_quiz(
        taught(alice, bob), Quiz.objects.get(), rules=rules, points=Decimal(5), weight=Decimal(1)
    )


@pytest.fixture
def attempt(held, alice):
    return lifecycle.begin(alice, held.quiz, held.school_class)


@pytest.fixture
def address(held):
    return f"/classes/{held.school_class_id}/quizzes/{held.pk}/late/"


@pytest.fixture
def accept(as_user, instructor, address):
    def send(**fields):
        usual = {"seen_at": policy.now().isoformat(), "done": 0, "reason": "Outage"}
        usual["accept"] = list(Attempt.objects.values_list("pk", flat=True))
        return as_user(instructor).post(f"{address}accept/", usual | fields)

    return send


def expire(attempt, seconds):
    """As if everything had happened earlier, so that the deadline was so many seconds ago."""
    shift = timedelta(seconds=LIMIT_S + seconds)
    Attempt.objects.filter(pk=attempt.pk).update(started_at=F("started_at") - shift)
    attempt.items.update(drafted_at=F("drafted_at") - shift)


def save(attempt, answer, slot=1, rev=0, **ids):
    return lifecycle.save(attempt.pk, attempt.user, slot, Sent(answer=answer, base_rev=rev, **ids))


def save_late(attempt, *given, **more):
    with pytest.raises(AttemptOver):
        save(attempt, *given, **more)


def late(attempt):
    events = ResponseEvent.objects.filter(item__attempt=attempt, kind="late")
    return [one.answer for one in events]


def points(held):
    for one in Attempt.objects.filter(state=State.SUBMITTED):
        marks.grade(one.pk)
    assert consistency.check_class(held.school_class).differences == []
    return sorted(cell.points for cell in cell_values.load_cells(held.school_class).values())


def test_a_hand_in_that_waited_is_not_penalised(held, attempt, monkeypatch):
    Attempt.objects.update(started_at=F("started_at") - timedelta(minutes=5))
    QuizSchedule.objects.update(due_at=policy.now() - timedelta(seconds=30), late=[[24, 50]])
    monkeypatch.setattr(arrivals, "measure_wait", lambda: timedelta(seconds=60))
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    attempt.refresh_from_db()
    assert policy.of_attempt(attempt).credit(attempt) == 1


@pytest.mark.parametrize(("waited_s", "grace_s"), [(60, 0), (0, 60), (0, 0)])
def test_a_sealed_exam_takes_an_upload_that_came_in_time(
    held, attempt, as_user, monkeypatch, waited_s, grace_s
):
    Attempt.objects.update(started_at=F("started_at") - timedelta(minutes=5))
    closed_at = policy.now() - timedelta(seconds=30)
    QuizSchedule.objects.filter(pk=held.pk).update(closes_at=closed_at, grace_s=grace_s)
    monkeypatch.setattr(arrivals, "measure_wait", lambda: timedelta(seconds=waited_s))
    file = SimpleUploadedFile("report.pdf", b"%PDF")
    as_user(attempt.user).post(f"/attempts/{attempt.pk}/3/upload/", {"file": file})
    assert bool(attempt.items.get(slot=3).draft) == bool(waited_s or grace_s)


def test_a_page_is_not_in_conflict_with_its_own_unanswered_save(attempt, alice, as_user):
    first, second = uuid.uuid4(), uuid.uuid4()
    save(attempt, "a", client_event_id=first)
    with pytest.raises(Conflict):
        save(attempt, "b", follows=[second])
    fields = {"q1-choice": "c", "q1-rev": 0, "event": second, "follows": first}
    assert as_user(alice).post(f"/attempts/{attempt.pk}/1/draft/", fields).json()["rev"] == 2
    fields = {"q1-choice": "b", "q1-rev": 0, "follows": f"{first} {second}", "do": "submit"}
    fields |= {"sure": 1, "submit_key": attempt.submit_key}
    assert as_user(alice).post(f"/attempts/{attempt.pk}/submit/", fields).status_code == 302
    assert attempt.items.get(slot=1).responses.get(kind="final").answer == "b"


def test_without_redis_an_attempt_stays_open_for_as_long_as_an_answer_could_wait(
    attempt, instructor, monkeypatch
):
    def fail():
        raise RedisError

    monkeypatch.setattr(redis_client, "connection", fail)
    expire(attempt, 10)
    assert not endings.finalize(attempt.pk)
    save_late(attempt, "b")
    with pytest.raises(AttemptOver):
        lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    with pytest.raises(Refused, match="time is up"):
        interventions.end(attempt.pk, actor=instructor, reason="Done")
    Attempt.objects.update(started_at=F("started_at") - arrivals.WAIT_MAX)
    assert endings.finalize(attempt.pk)
    assert (attempt.items.get(slot=1).draft, late(attempt)) == (None, ["b"])


def test_a_late_form_logs_all_new_answers_but_not_what_a_stale_page_repeats(
    attempt, alice, as_user
):
    save(attempt, "a")
    save(attempt, "b", rev=1)
    expire(attempt, 10)
    fields = {"q1-choice": "a", "q1-rev": 1, "q2-value": "most", "q2-rev": 0, "do": "save"}
    as_user(alice).post(f"/attempts/{attempt.pk}/submit/", fields)
    assert late(attempt) == ["most"]


def test_an_instructor_accepts_the_late_answers_of_the_class(
    held, attempt, bob, instructor, alice, as_user, address, accept
):
    his = lifecycle.begin(bob, held.quiz, held.school_class)
    save(attempt, "majority", slot=2)
    for one in (attempt, his):
        expire(one, 20)
        save_late(one, "a")
        save_late(one, "b")
    assert points(held) == [0, 1]
    deadline = Attempt.objects.get(pk=attempt.pk).submitted_at
    staff = as_user(instructor)
    assert "2 attempts have answers that came late" in staff.get(address[:-5] + "attempts/").text
    assert {one.late.attempt for one, _ in staff.get(address).context["effects"]} == {attempt, his}

    assert (
        "question 1 arrived after the time" in as_user(alice).get(f"/attempts/{attempt.pk}/").text
    )
    assert accept().status_code == 302
    assert points(held) == [1, 2]
    assert not GradebookEvent.objects.filter(user=alice, points=0).exists()
    made = Attempt.objects.get(continues=attempt)
    assert (made.state, made.counts_as_of, made.finalize_reason) == ("graded", deadline, "time")
    assert lifecycle.counted(alice, held.quiz, held.school_class) == 1
    assert "accepted your late answers" in as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert [one["reason"] for one in interventions.history(made)] == ["Outage"]
    accept()
    assert Attempt.objects.count() == 4 and not staff.get(address).context["effects"]


def test_only_what_the_instructor_saw_and_chose_is_accepted(held, attempt, bob, accept):
    his = lifecycle.begin(bob, held.quiz, held.school_class)
    expire(attempt, 120)
    expire(his, 10)
    save_late(attempt, "b")
    seen_at = policy.now().isoformat()
    save_late(attempt, "majority", slot=2)
    save_late(his, "b")
    assert accept(reason="").status_code == 422
    assert points(held) == [0, 0]
    accept(seen_at=seen_at)
    assert points(held) == [0, 1]
    accept(accept=Attempt.objects.get(continues=attempt).pk)
    assert points(held) == [0, 2]


def list_ticked(page):
    return [effect.late.attempt for effect, is_ticked in page.context["effects"] if is_ticked]


@pytest.fixture
def nobody_else(held, bob):
    """No student can still begin, so a release has only waiting answers to ask about."""
    QuizSchedule.objects.update(attempts_max=1)
    members.leave(held.school_class.memberships.get(user=bob))


@pytest.mark.usefixtures("nobody_else")
def test_an_answer_of_any_age_waits_until_it_is_declined_and_can_still_be_accepted(
    held, attempt, instructor, as_user, address, accept
):
    staff, overview = as_user(instructor), f"/classes/{held.school_class_id}/"
    expire(attempt, 30 * 24 * 3600)
    save_late(attempt, "b")
    assert points(held) == [0]
    assert "1 late answer waiting" in staff.get(overview).text
    assert "Review late answers" in staff.get(address.replace("late/", "live/")).text
    release = address.replace("late/", "release/")
    assert "Late answers waiting" in staff.post(release, {"do": "release"}).text
    assert QuizSchedule.objects.get().released_at is None
    own = f"/attempts/{attempt.pk}/"
    assert "declined" not in as_user(attempt.user).get(own).text

    accept(accept=[])
    assert points(held) == [0] and not waiting_answers.find_in_class(held.school_class)
    assert "late answer waiting" not in staff.get(overview).text
    assert "Review late answers" not in staff.get(address.replace("late/", "live/")).text
    assert "Late answers waiting" not in staff.post(release, {"do": "release"}).text
    assert "declined" in as_user(attempt.user).get(own).text
    page = staff.get(address)
    assert "Declined" in page.text and not list_ticked(page)
    accept()
    assert points(held) == [1]


@pytest.mark.usefixtures("nobody_else")
def test_an_answer_of_a_replaced_device_waits_too(held, attempt, instructor, as_user, address):
    staff, overview = as_user(instructor), f"/classes/{held.school_class_id}/"
    held.room_events.create(user=attempt.user, kind="moved", at=policy.now())
    answer_log.log(attempt.items.get(slot=1), "aside", "b", policy.now())
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    assert points(held) == [0]
    assert "1 answer from another device waiting" in staff.get(overview).text
    asked = staff.post(address.replace("late/", "release/"), {"do": "release"})
    assert "Answers from another device waiting" in asked.text
    [answer] = waiting_answers.find(held).displaced
    enrolment = held.school_class.memberships.get(user=attempt.user)
    sent = {"accept": answer.event.pk, "seen_at": policy.now().isoformat()}
    url = address.replace("late/", f"live/{enrolment.pk}/?do=review")
    assert "from 0 % to 20 %" in staff.post(url, sent, follow=True).text
    assert "from another device waiting" not in staff.get(overview).text


def test_a_new_answer_after_a_declined_one_waits_alone(held, attempt, accept):
    expire(attempt, 10)
    save_late(attempt, "b")
    accept(accept=[])
    save_late(attempt, "majority", slot=2)
    [waiting] = waiting_answers.find_in_class(held.school_class)
    assert [event.answer for event in waiting.late[0].answers] == ["majority"]
    accept()
    assert points(held) == [1] and not waiting_answers.find_in_class(held.school_class)


def test_those_who_would_lose_or_had_seen_their_result_are_left_out(
    held, attempt, bob, person, instructor, as_user, address, accept
):
    QuizSchedule.objects.update(attempts_max=1)  # so that a total is shown at once
    cora = person("cora")
    members.enrol(held.school_class, cora, JoinMethod.CODE)
    his, hers = (lifecycle.begin(user, held.quiz, held.school_class) for user in (bob, cora))
    save(his, "b")
    for one in (attempt, his, hers):
        expire(one, 10)
    save_late(attempt, "b")
    save_late(his, "a", rev=1)
    endings.finalize(hers.pk)
    assert points(held) == [0, 0, 1]
    QuizSchedule.objects.update(released_at=policy.now())
    save_late(hers, "b")
    page = as_user(instructor).get(address)
    assert list_ticked(page) == [attempt]
    assert (
        page.text.count("Grade from 0 % to 20 %") == page.text.count("Total from 0 % to 20 %") == 2
    )
    assert "Grade from 20 % to 0 %" in page.text and "would lose points" in page.text
    assert page.text.count("could already see the result") == 1
    accept(accept=list_ticked(page)[0].pk)
    assert points(held) == [0, 1, 1] and not waiting_answers.find_in_class(held.school_class)


def test_the_effect_of_late_answers_follows_the_regrades(
    held, attempt, instructor, as_user, address
):
    save(attempt, "b")
    expire(attempt, 10)
    save_late(attempt, "a", rev=1)
    question = attempt.items.get(slot=1).question_version.question
    rule = requests.plan(question, held.school_class, "full_credit", instructor, schedule=held)
    requests.finish(requests.apply(rule.pk, actor=instructor, reason="Unclear"))
    assert points(held) == [1]
    page = as_user(instructor).get(address)
    assert "The grade stays" in page.text and list_ticked(page) == [attempt]


def test_an_upgrade_declines_the_answers_that_are_over_seven_days_old(held, attempt, bob):
    his = lifecycle.begin(bob, held.quiz, held.school_class)
    expire(attempt, 10)
    save_late(attempt, "b")
    now = policy.now()
    expire(his, 10)
    save_late(his, "b")
    travel(now + timedelta(days=7), tick=False)
    migration = import_module("academy.quizzes.migrations.0034_declined_answers")
    migration.decline_old_answers(apps, connection.schema_editor())
    assert [late.attempt for late in waiting_answers.find(held).late] == [his]


def test_a_large_class_is_accepted_in_steps(held, attempt, bob, accept, monkeypatch):
    monkeypatch.setattr(late_views, "STEP_S", 0)
    for one in (attempt, lifecycle.begin(bob, held.quiz, held.school_class)):
        expire(one, 10)
        save_late(one, "b")
    step = accept()
    assert "1 of 2 attempts" in step.text and points(held) == [0, 1]
    assert accept(**dict(step.context["fields"])).status_code == 302
    assert points(held) == [1, 1]


def test_a_late_file_is_kept_and_can_be_accepted(attempt, alice, accept):
    item = attempt.items.get(slot=3)
    files.store(item, alice, SimpleUploadedFile("draft.pdf", b"draft"))
    expire(attempt, 10)
    with pytest.raises(AttemptOver):
        files.store(item, alice, SimpleUploadedFile("final.pdf", b"final"))
    accept()
    now = Attempt.objects.get(continues=attempt).items.get(slot=3)
    assert (files.content(item), files.content(now)) == (b"draft", b"final")
    assert now.responses.get(kind="final").answer["name"] == "final.pdf"


def test_an_answer_after_the_students_own_hand_in_is_not_offered(attempt, accept):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    save_late(attempt, "b")
    accept()
    assert late(attempt) == ["b"] and Attempt.objects.count() == 1


@pytest.mark.parametrize(("aggregate", "attempts"), [("best", 3), ("last", 2)])
def test_late_answers_never_displace_a_later_attempt(held, attempt, accept, aggregate, attempts):
    QuizSchedule.objects.update(aggregate=aggregate)
    expire(attempt, 10)
    save_late(attempt, "b")
    running = lifecycle.begin(attempt.user, held.quiz, held.school_class)
    accept()
    assert Attempt.objects.count() == attempts
    assert Attempt.objects.get(state=State.IN_PROGRESS) == running


def test_only_staff_look_and_only_instructors_accept(held, alice, person, as_user, client, address):
    assistant, stranger = person("tara"), person("charlie")
    members.enrol(held.school_class, assistant, JoinMethod.CODE)
    Membership.objects.filter(user=assistant).update(role=Role.ASSISTANT)
    found = {
        name: (visitor.get(address).status_code, visitor.post(f"{address}accept/").status_code)
        for name, visitor in (
            ("anonymous", client),
            *((user.username, as_user(user)) for user in (stranger, alice, assistant)),
        )
    }
    assert found == {
        "anonymous": (302, 302),
        "charlie": (404, 404),
        "alice": (403, 403),
        "tara": (200, 403),
    }
