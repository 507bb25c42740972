"""Staff reopen an attempt: what the student goes on with, what counts, and who may do it."""

from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.db.models import F
from django.utils import timezone

from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import Membership, Role
from academy.exercises.models import Version
from academy.gradebook import cell_values, consistency, explanations, standings
from academy.insight import first_attempts
from academy.privacy import erasure, export
from academy.quiz_management import overview, scheduling
from academy.quizzes.attempts import challenges, deadlines, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import interventions, marks, reopening
from academy.quizzes.models import Attempt, State
from academy.quizzes.schedules import visibility
from academy.site.refusals import Refused
from academy.studio.models import Design
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import ELECT, LONG, VOTES, WORD, quiz_of

pytestmark = pytest.mark.slow

MARKS = {"points": Decimal(5), "weight": Decimal(1)}


@pytest.fixture
def held(lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES, LONG, WORD, ELECT)))
    rules = {"shuffle": False, "attempts_max": 1, "time_limit_s": 600}
    return scheduling.set_quiz(taught(alice, bob), Quiz.objects.get(), rules=rules, **MARKS)


@pytest.fixture
def running(held, alice):
    return lifecycle.begin(alice, held.quiz, held.school_class)


@pytest.fixture
def ended(running):
    """One point of five."""
    return hand_in(running, {1: "b", 2: "75", 3: "most"})


@pytest.fixture
def reopen(instructor):
    return lambda attempt, minutes=20: reopening.reopen(
        attempt, minutes=minutes, actor=instructor, reason="Fire alarm"
    )


def hand_in(attempt, answers):
    revs = dict(attempt.items.values_list("slot", "draft_rev"))
    sent = {slot: Sent(answer=answer, base_rev=revs[slot]) for slot, answer in answers.items()}
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    assert marks.grade(attempt.pk)
    return Attempt.objects.get(pk=attempt.pk)


def points(held):
    assert consistency.check_class(held.school_class).differences == []
    [cell] = cell_values.load_cells(held.school_class).values()
    return cell.points


def address(held, attempt):
    return f"/classes/{held.school_class_id}/quizzes/{held.pk}/attempts/{attempt.pk}/reopen/"


@pytest.mark.quick
def test_the_student_goes_on_after_the_closing_and_is_not_late(
    held, ended, alice, instructor, as_user
):
    now = timezone.now()
    scheduling.change(held, rules={"due_at": now, "closes_at": now, "late": [[1, 10]]}, **MARKS)
    typed = {"reopen-minutes": "20", "reopen-reason": "Fire alarm"}
    staff = as_user(instructor).post(address(held, ended), typed, follow=True)
    assert "ines reopened an attempt" in staff.text
    entry = Entry.objects.get(did="reopened an attempt", object_pk=str(ended.pk))
    assert (entry.actor, entry.changes["reason"][1]) == (instructor, "Fire alarm")

    made = Attempt.objects.get(continues=ended)
    assert timedelta(minutes=20) < made.deadline_at - now < timedelta(minutes=25)
    page = as_user(alice).get(f"/attempts/{ended.pk}/", follow=True).text
    assert 'value="most"' in page and "attempt 1 (reopened) in" in page and "attempt 2" not in page
    assert visibility.why_no_practice(alice, held.quiz)
    deadlines.redate(held)
    assert deadlines.end_together([made.pk]) == []

    hand_in(made, {3: "majority"})
    assert points(held) == 2
    assert lifecycle.counted(alice, held.quiz, held.school_class) == 1
    assert ended.receipt.code in as_user(alice).get(f"/attempts/{ended.pk}/").text
    assert not visibility.why_no_practice(alice, held.quiz)
    with pytest.raises(Refused, match=r"attempt 1 \(reopened\) counts in its place"):
        interventions.restore(ended.pk, actor=instructor, reason="Both")


@pytest.mark.quick
def test_a_student_who_does_not_come_back_keeps_the_mark(held, ended, reopen):
    made = reopen(ended)
    hour_ago = timezone.now() - timedelta(hours=1)
    Attempt.objects.filter(pk=made.pk).update(started_at=hour_ago, reopened_until=hour_ago)
    assert deadlines.end_together([made.pk]) == [made.pk]
    assert marks.grade_together([made.pk]) == []
    assert points(held) == 1


def test_the_earlier_mark_stands_until_the_new_one_is_there(held, ended, reopen, alice, instructor):
    def explained():
        told = explanations.explain_cell(
            held.column, Membership.objects.get(user=alice), [held.column]
        )
        assert told.agrees
        return told

    made = reopen(ended)
    assert points(held) == 1 and "This mark stands until" in explained().tries[0].sums[-1]
    assert "Fire alarm" in explained().history[-1].reason
    lifecycle.submit(made.pk, alice, made.submit_key, {})
    made = reopen(made)  # before it was marked
    assert [one.counted for one in explained().tries] == [True, False, False]
    hand_in(made, {1: "a"})
    assert points(held) == 0 and [one.counted for one in explained().tries] == [False, False, True]
    assert None not in [one.points for one in explained().history]
    interventions.void(made.pk, actor=instructor, reason="Copied")
    assert points(held) is None


def test_the_time_used_leaves_out_the_time_in_which_it_was_closed(held, ended, reopen):
    def rewind(minutes):
        by = timedelta(minutes=minutes)
        Attempt.objects.update(started_at=F("started_at") - by, submitted_at=F("submitted_at") - by)

    Attempt.objects.update(started_at=F("started_at") - timedelta(minutes=7))
    for _ in range(2):
        rewind(60)
        ended = hand_in(reopen(Attempt.objects.get(pk=ended.pk)), {})
    assert overview.used_s(ended, timezone.now()) // 60 == 7
    assert first_attempts.taken(held)[0].time_used // timedelta(minutes=1) == 7


def test_an_upgrade_finds_out_how_long_it_was_closed(ended, reopen):
    Attempt.objects.update(submitted_at=F("submitted_at") - timedelta(hours=1))
    made = reopen(ended)
    Attempt.objects.update(closed_for=timedelta(0))
    import_module("academy.quizzes.migrations.0007_closed_for").measure(apps, None)
    made.refresh_from_db()
    assert made.closed_for // timedelta(minutes=1) == 60


def test_time_that_was_left_and_extra_time_count(held, ended, reopen, alice, instructor):
    made = reopen(ended, minutes=1)
    assert made.deadline_at == ended.deadline_at
    scheduling.override(held, alice, actor=instructor, reason="More", time_limit_s=3600)
    made.refresh_from_db()
    assert made.deadline_at == ended.started_at + timedelta(hours=1)


def test_decisions_by_hand_stay_unless_the_answer_changes(held, ended, reopen, instructor):
    by = {"actor": instructor, "reason": "Fair"}
    for slot in (2, 3):
        interventions.mark(ended.items.get(slot=slot), Decimal("0.5"), **by)
    interventions.excuse(ended.items.get(slot=4), **by)
    made = hand_in(reopen(ended), {2: "1"})
    kinds = [row.grade.kind for row in marks.graded([made])[made.pk]]
    assert (kinds, points(held)) == (["auto", "auto", "override", "excused"], Decimal("2.5"))
    interventions.take_back(made.items.get(slot=3), **by)
    assert marks.graded([made])[made.pk][2].grade.kind == "auto"


def test_runs_code_and_designs_go_along_and_back(running, reopen, alice, instructor):
    item = running.items.get(slot=4)
    run = challenges.begin(item, alice)
    Version.objects.create(user=alice, item=item, number=1)
    Design.objects.create(user=alice, item=item)
    ended = hand_in(running, {4: {"run": str(run.pk)}})
    item = reopen(ended).items.get(slot=4)
    assert [one.id for one in challenges.begun(item)] == [run.pk]
    assert Version.objects.get().item == Design.objects.get().item == item
    made = hand_in(item.attempt, {})
    before, after = (marks.graded([one])[one.pk][3] for one in (ended, made))
    assert after.final.answer == before.final.answer
    assert challenges.verdict_of(item, run).outcome == "not_met"
    reopening.undo(made, actor=instructor, reason="A mistake")
    item = ended.items.get(slot=4)
    assert [one.id for one in challenges.begun(item)] == [run.pk]
    assert Version.objects.get().item == Design.objects.get().item == item


def test_a_command_in_a_lab_after_the_key_is_an_answer(held, running, reopen, alice):
    held = scheduling.change(held, rules={"released_at": timezone.now()}, **MARKS)
    run = challenges.begin(running.items.get(slot=4), alice)
    made = reopen(hand_in(running, {1: "a"}))
    assert standings.load_standing(held, alice).list_exposed_attempts() == []
    run.commands.create(seq=99, at_us=0, action="crash")
    assert list(dict(standings.load_standing(held, alice).list_exposed_attempts())) == [made]


def test_a_new_attempt_after_the_keys_of_other_variants_is_intended(held, ended, alice):
    rules = {"released_at": timezone.now(), "attempts_max": 2, "fixed_keys": 0}  # as with variants
    held = scheduling.change(held, rules=rules, **MARKS)
    hand_in(lifecycle.begin(alice, held.quiz, held.school_class), {1: "b"})
    assert standings.load_standing(held, alice).list_exposed_attempts() == []


def test_it_is_exported_and_submitted_when_the_account_is_deleted(ended, reopen, alice):
    reopen(ended)
    assert {one["continues"] for one in export.attempts(alice)} == {None, str(ended.pk)}
    erasure.erase(alice.pk, "deleted the account")
    assert Attempt.objects.get(continues=ended).is_over


def test_only_the_staff_of_the_class_reopen(held, ended, alice, bob, person, as_user, client):
    typed = {"reopen-minutes": "20", "reopen-reason": "Please"}
    askers = (client, as_user(alice), as_user(bob), as_user(person("charlie")))
    assert [one.post(address(held, ended), typed).status_code for one in askers] == [
        302,
        403,
        403,
        404,
    ]
    assert Attempt.objects.count() == 1
    members.set_role(Membership.objects.get(user=bob), Role.ASSISTANT)
    assert (
        as_user(bob).post(address(held, ended), typed | {"reopen-reason": " "}).status_code == 422
    )
    as_user(bob).post(address(held, ended), typed)
    assert Attempt.objects.get(continues=ended).state == State.IN_PROGRESS


def test_what_cannot_be_reopened_is_left_as_it_was(held, ended, reopen, alice):
    scheduling.change(held, rules={"attempts_max": 2}, **MARKS)
    second = lifecycle.begin(alice, held.quiz, held.school_class)
    with pytest.raises(Refused, match="was submitted"):
        reopen(second)
    with pytest.raises(Refused, match="another attempt"):
        reopen(ended)
    assert points(held) == 1
    members.leave(Membership.objects.get(user=alice))
    with pytest.raises(Refused, match="no longer in this class"):
        reopen(ended)
