"""What staff see and do on Live."""

from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Role
from academy.exams.invigilation.row_html import render_row
from academy.exams.invigilation.rows import Need, Row
from academy.exams.invigilation.student_actions import ACTIONS
from academy.gradebook import cell_values
from academy.help_requests.models import HelpRequest
from academy.quizzes import tasks
from academy.quizzes.marking import interventions
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy
from tests.clock import travel
from tests.grant_steps import grant, locate_grant
from tests.web.rooms.room_steps import (
    JSON,
    MINUTE,
    act,
    enter,
    fall_silent,
    hand_in,
    locate,
    read_row,
    save,
)


def ask(client, attempt, text="<i>Half</i> of what?"):
    client.post(f"/ask/?place=attempt:{attempt.pk}:2", {"text": text})


def test_live_lists_everybody_with_the_absent_first(exam, attempt, laptop, ines, alice, bob):
    save(laptop, attempt, "most")
    assert read_row(ines, exam, alice) == "alice Writing 1 of 3 44 min just now"
    assert read_row(ines, exam, bob) == "bob Not begun Set a make-up"
    bob.memberships.update(listed_as="Z<i>")
    page = ines.get(locate(exam)).text
    assert "Z<i>" not in page and page.index("Z&lt;i&gt;") < page.index(">alice")
    hand_in(laptop, attempt, "most", 1)
    assert locate_grant(bob, exam) in ines.get(f"{locate(exam)}rows/").text
    grant(ines, bob, exam, excuse="on")
    assert cell_values.load_cells(exam.school_class)[bob.pk, exam.column.pk].exempt
    figures = ines.get(f"{locate(exam)}rows/").json()["figures"]
    assert [figures[name] for name in ("needs", "writing", "submitted", "waiting")] == [0, 0, 1, 0]


def test_the_time_lost_to_a_dead_laptop_is_offered_once(exam, attempt, as_user, ines, alice):
    fall_silent(exam, attempt, 4)
    assert "No contact for 4 min 0 of 3 40 min 4 min ago Add 4 min" in read_row(ines, exam, alice)
    enter(as_user(alice), exam)
    assert "Lost 4 min · changed device" in read_row(ines, exam, alice)
    for status in (200, 422):
        reply = act(ines, exam, alice, "time", minutes=4, reason="Flat.", seen=attempt.deadline_at)
        assert reply.status_code == status
    assert read_row(ines, exam, alice).endswith("44 min (+ 4 min) just now")


def test_a_late_arrival_is_offered_what_the_closing_takes(exam, laptop, ines, alice):
    QuizSchedule.objects.update(due_at=None, closes_at=timezone.now() + 33.3 * MINUTE)
    enter(laptop, exam)
    assert "began late, 12 min short" in read_row(ines, exam, alice)
    assert 'name="minutes" value="12"' in ines.get(locate(exam, alice)).text
    act(ines, exam, alice, "time", minutes=12, reason="Bus.")
    assert read_row(ines, exam, alice).endswith(" min just now")


def test_extra_time_is_allowed_before_the_start_and_moves_the_closing(exam, ines, bob):
    assert "1 attempt of 1 h 7 min 30 s left" in grant(ines, bob, exam, time_factor="1.5")
    assert policy.for_user(exam, bob).closes_at >= exam.closes_at + 22.5 * MINUTE


def test_the_row_tells_of_an_attempt_that_staff_ended_or_excluded(
    exam, attempt, ines, alice, instructor
):
    assert [act(ines, exam, alice, "end", reason="At home.").status_code for _ in "12"] == [
        200,
        422,
    ]
    assert "Ended by staff" in read_row(ines, exam, alice)
    interventions.void(attempt.pk, actor=instructor, reason="At home.")
    assert "attempt was excluded" in read_row(ines, exam, alice)
    assert str(attempt.pk) in ines.get(locate(exam, alice)).text


def test_a_notice_reaches_the_exam(exam, attempt, laptop, ines):
    for text, status in ("", 422), ("Skip the drawing.", 302):
        assert ines.post(f"{locate(exam)}notice/", {"text": text}).status_code == status
    assert "Skip the drawing." in laptop.get(f"/attempts/{attempt.pk}/").text


def test_a_reply_goes_to_the_message_that_was_read(exam, attempt, laptop, ines, alice):
    ask(laptop, attempt)
    ask(laptop, attempt, "And why?")
    assert "Asks about question 2" in read_row(ines, exam, alice)
    assert "&lt;i&gt;Half" in ines.get(locate(exam, alice)).text
    fields = {"request": HelpRequest.objects.first().pk, "text": "Of five.", "audience": "quiz"}
    assert [act(ines, exam, alice, "reply", **fields).status_code for _ in "12"] == [200, 422]
    assert [asked.reply for asked in HelpRequest.objects.all()] == ["Of five.", ""]
    assert exam.notices.count() == 1


def test_time_for_all_is_added_once_to_each_deadline(
    exam, attempt, laptop, as_user, ines, alice, bob
):
    bob.memberships.update(time_factor=1.5)
    enter(as_user(bob), exam)
    assert "1.5)" in read_row(ines, exam, bob)
    hand_in(laptop, attempt)
    act(ines, exam, alice, "reopen", minutes=5, reason="Too early.")
    running = exam.school_class.attempts.filter(state="in_progress")
    before = {one.pk: one.deadline_at for one in running.all()}
    fields = {"minutes": 30, "reason": "Alarm.", "seen_at": timezone.now()}
    assert [ines.post(f"{locate(exam)}time/", fields).status_code for _ in "12"] == [302, 422]
    assert [one.deadline_at - before[one.pk] for one in running.all()] == [30 * MINUTE] * 2
    assert policy.for_user(exam, bob).due_at >= bob.attempts.get().deadline_at


def test_queries_do_not_grow_with_the_class(exam, person, as_user, ines):
    def add_student_and_count(name):
        student = person(name)
        members.enrol(exam.school_class, student, JoinMethod.CODE)
        first, second = as_user(student), as_user(student)
        enter(first, exam)
        enter(second, exam)
        save(first, student.attempts.get(), "most")
        ask(second, student.attempts.get())
        fields = {"minutes": 1, "reason": "Alarm.", "seen_at": timezone.now()}
        with CaptureQueriesContext(connection) as queries:
            assert ines.post(f"{locate(exam)}time/", fields, headers=JSON).status_code == 200
            assert name in ines.get(locate(exam)).text
        return len(queries)

    _, few, _, more = map(add_student_and_count, ("carol", "dave", "erin", "frank"))
    assert few == more


@pytest.mark.parametrize(("who", "status"), [("student", 403), ("stranger", 404), ("visitor", 302)])
def test_live_is_only_for_staff(exam, laptop, as_user, person, client, bob, who, status):
    asker = {"student": laptop, "stranger": as_user(person("charlie")), "visitor": client}[who]
    forms = [locate(exam) + path for path in ("code/", "time/", "notice/")]
    forms.append(f"{locate(exam, bob)}?do=admit")
    pages = [locate(exam), f"{locate(exam)}rows/", *forms]
    assert {reply.status_code for reply in (*map(asker.get, pages), *map(asker.post, forms))} == {
        status
    }


def test_an_assistant_admits_but_changes_no_rules(
    exam, attempt, as_user, alice, bob, person, taught
):
    bob.memberships.update(role=Role.ASSISTANT)
    assistant, outsider = as_user(bob), person("charlie")
    taught(outsider, name="Other")
    assert assistant.get(f"{locate(exam)}code/").status_code == 200
    assert act(assistant, exam, alice, "admit").status_code == 200
    assert act(assistant, exam, outsider, "admit").status_code == 404
    for action in ACTIONS.keys() - {"reply", "admit", "unadmit", "reopen"}:
        assert act(assistant, exam, alice, action).status_code == 403
    for path in ("code/", "time/", "notice/"):
        assert assistant.post(locate(exam) + path).status_code == 403


def test_silence_counts_from_the_reopening(exam, attempt, ines, alice):
    fall_silent(exam, attempt, 4)
    act(ines, exam, alice, "end", reason="Gone.")
    act(ines, exam, alice, "reopen", minutes=5, reason="Back.")
    assert read_row(ines, exam, alice).startswith("alice Writing")


def test_every_text_of_a_row_stays_text():
    text, names = (
        '"><img>',
        ("name", "section", "search", "state", "notes", "left", "extra", "contact"),
    )
    need = Need(0, text, "admit", text)
    numbers = {"id": 1, "answered": 1, "size": 2}
    row = Row(group="writing", need=need, has_button=True, **numbers, **dict.fromkeys(names, text))
    html = render_row(row, "/live/")
    assert "<img>" not in html and html.count("&quot;&gt;&lt;img&gt;") == 10


@pytest.fixture
def line(exam):
    """Alice's line of the roster gives extra time, and nobody has matched her with it."""
    details = {"name": "Alice Lee", "username": "alice", "time_factor": Decimal("1.5")}
    return exam.school_class.invitations.create(**details)


def test_live_first_asks_for_a_match_that_gives_extra_time(exam, line, attempt, ines, alice, bob):
    first = ines.get(f"{locate(exam)}rows/").json()["rows"][0][1]
    assert "May be Alice Lee, who has extra time" in first and "?do=match" in first
    assert act(ines, exam, bob, "match", line=line.pk).status_code == 422
    assert "gets 1.5 times the time" in act(ines, exam, alice, "match", line=line.pk).json()["done"]
    attempt.refresh_from_db()
    assert attempt.deadline_at - attempt.started_at == 67.5 * MINUTE
    assert "May be" not in read_row(ines, exam, alice)


@pytest.mark.parametrize("reopen", ["on", ""])
def test_extra_time_reaches_an_attempt_that_has_ended(exam, line, attempt, ines, alice, reopen):
    travel(46 * MINUTE)
    tasks.end_attempts()
    act(ines, exam, alice, "match", line=line.pk, reopen=reopen)
    if not reopen:
        assert "Ended without 23 min of extra time" in read_row(ines, exam, alice)
        assert 'name="minutes" value="23"' in ines.get(locate(exam, alice)).text
        act(ines, exam, alice, "reopen", minutes=23, reason="Entitled.")
    row = read_row(ines, exam, alice)
    assert "Writing" in row and " 22 min" in row


def test_the_receipt_returns_to_the_exam_after_a_late_match(
    exam, line, attempt, laptop, ines, alice
):
    travel(46 * MINUTE)
    tasks.end_attempts()
    poll = f"/attempts/{attempt.pk}/status/?reopened"
    assert poll in laptop.get(f"/attempts/{attempt.pk}/").text
    assert "HX-Refresh" not in laptop.get(poll)
    act(ines, exam, alice, "match", line=line.pk, reopen="on")
    reopened = alice.attempts.get(continues=attempt)
    assert laptop.get(poll, headers={"HX-Request": "true"}).url == f"/attempts/{reopened.pk}/"


def test_only_an_instructor_decides_a_match(exam, line, ines, as_user, alice, bob):
    bob.memberships.update(role=Role.ASSISTANT)
    assert act(as_user(bob), exam, alice, "match", line=line.pk).status_code == 403
    act(ines, exam, alice, "mismatch", line=line.pk)
    assert "May be" not in read_row(ines, exam, alice) and not alice.memberships.get().time_factor
