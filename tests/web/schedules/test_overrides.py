"""Other rules for one student: more time, other dates, more attempts, with a reason, in a log that
only grows.
"""

import datetime
from decimal import Decimal

import pytest
from django.db import DatabaseError, transaction
from django.utils import timezone

from academy.audit.models import Entry
from academy.classes import members
from academy.gradebook import cell_values
from academy.gradebook.models import GradebookEvent
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, PolicyOverride, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from tests.grant_steps import grant

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
HOUR = datetime.timedelta(hours=1)


def page(response):
    return response.content.decode()


def cell_log(held, user):
    return list(GradebookEvent.objects.filter(column=held.column, user=user).order_by("pk"))


def started(attempt, ago):
    Attempt.objects.filter(pk=attempt.pk).update(started_at=timezone.now() - ago)
    return Attempt.objects.get(pk=attempt.pk)


@pytest.mark.quick
def test_the_newest_row_counts_whole(scheduled, give, alice):
    held = scheduled(time_limit_s=600, attempts_max=1)
    give(held, time_factor=Decimal(2), attempts_max=4)
    give(held, attempts_max=3)
    rules = policy.for_user(held, alice)
    assert (rules.time_limit_s, rules.attempts_max) == (600, 3)
    assert PolicyOverride.objects.count() == 2


def test_rows_are_never_changed(scheduled, give):
    made = give(scheduled(), attempts_max=3)
    with pytest.raises(DatabaseError, match="never changed"), transaction.atomic():
        PolicyOverride.objects.filter(pk=made.pk).update(attempts_max=9)


def test_more_time_during_an_attempt_counts_at_once(scheduled, give, alice, quiz, school):
    held = scheduled(time_limit_s=600)
    running = started(lifecycle.begin(alice, quiz, school), datetime.timedelta(minutes=11))
    give(held, time_factor=Decimal(2))
    running.refresh_from_db()
    assert running.state == State.IN_PROGRESS
    assert running.deadline_at == running.started_at + datetime.timedelta(seconds=1200)


def test_time_that_is_taken_back_ends_an_attempt_at_the_time_it_had(
    scheduled, give, alice, quiz, school
):
    held = scheduled(time_limit_s=600)
    give(held, time_factor=Decimal(2))
    running = started(lifecycle.begin(alice, quiz, school), datetime.timedelta(minutes=11))
    give(held, reason="a mistake")
    running.refresh_from_db()
    assert (running.state, running.finalize_reason) == (State.SUBMITTED, "time")
    assert running.submitted_at == running.started_at + datetime.timedelta(seconds=600)


def test_more_time_for_one_student_moves_nobody_else(scheduled, give, alice, bob, quiz, school):
    held = scheduled(time_limit_s=600)
    theirs = lifecycle.begin(bob, quiz, school)
    give(held, time_factor=Decimal(2))
    theirs.refresh_from_db()
    assert theirs.deadline_at == theirs.started_at + datetime.timedelta(seconds=600)


def test_a_later_due_date_gives_the_marks_back_and_the_log_tells_why(
    scheduled, give, instructor, alice, quiz, school
):
    held = scheduled(due_at=timezone.now() - 2 * HOUR, late=[[24, 50]])
    made = lifecycle.begin(alice, quiz, school)
    lifecycle.submit(made.pk, alice, made.submit_key, {1: Sent(answer="b", base_rev=0)})
    assert marks.grade(made.pk)
    assert cell_values.evaluate_log(cell_log(held, alice)).points == 50
    give(held, reason="ill that week", due_at=timezone.now() + HOUR)
    log = cell_log(held, alice)
    assert [(one.state, one.points) for one in log] == [
        ("graded", 50),
        ("graded", 100),
        ("extension", None),
    ]
    assert (log[-1].reason, log[-1].actor, log[-1].why) == (
        "ill that week",
        instructor,
        {"override": PolicyOverride.objects.get().pk},
    )
    assert cell_values.evaluate_log(log).points == 100
    assert cell_values.load_cells(school)[alice.pk, held.column.pk].points == 100


def test_an_extension_does_not_move_what_was_decided_by_hand(scheduled, give, instructor, alice):
    held = scheduled()
    cell_values.record_decision(held.column, alice, "exempt", actor=instructor, reason="abroad")
    give(held, attempts_max=5)
    assert cell_values.evaluate_log(cell_log(held, alice)).exempt


def test_a_reason_and_a_student_of_the_class_are_needed(
    scheduled, give, instructor, person, school
):
    held = scheduled()
    with pytest.raises(Refused, match="Give a reason"):
        give(held, reason="  ", attempts_max=3)
    with pytest.raises(Refused, match="at least one of them"):
        give(held)
    with pytest.raises(Refused, match="not a student"):
        scheduling.override(held, person("charlie"), actor=instructor, reason="x", attempts_max=3)
    asked = person("dora")
    members.enrol(school, asked, "hand")
    with pytest.raises(Refused, match="not a student"):
        scheduling.override(held, asked, actor=instructor, reason="x", attempts_max=3)
    assert not PolicyOverride.objects.exists()
    assert not GradebookEvent.objects.exists()


def test_the_student_reads_the_reason(as_user, scheduled, give, alice):
    give(scheduled(attempts_max=1), reason="Extra time, as agreed", attempts_max=2)
    assert "Extra time, as agreed" in page(as_user(alice).get("/quizzes/clocks/"))


def test_the_audit_trail_tells_who_gave_what(ines, scheduled, alice):
    held = scheduled()
    grant(ines, alice, held, extra_attempts=2)
    entry = Entry.objects.get(content_type__model="policyoverride")
    assert entry.actor_name == "ines"
    assert entry.changes["attempts_max"] == ["None", "3"]
    assert entry.changes["user"] == ["None", "alice"]
