"""Rules over a term: extensions that the class overtakes, and late days when the clocks change."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.db import connection

from academy.gradebook import cell_values
from academy.quiz_management import scheduling
from academy.quizzes.models import Attempt, PolicyOverride, QuizSchedule
from academy.quizzes.schedules import policy
from tests.grant_steps import grant
from tests.web.schedules.quiz_steps import submit_right_answer

pytestmark = pytest.mark.clock("2027-01-04")
FORM = {
    "grace_s": "15",
    "aggregate": "best",
    "results": "release",
    "points": "100",
    "weight": "1",
}


def day(n):
    return datetime(2035, 3, n, 17, tzinfo=UTC)


def change(held, **rules):
    return scheduling.change(held, rules=rules, points=Decimal(100), weight=Decimal(1))


def points(held):
    [cell] = cell_values.load_cells(held.school_class).values()
    return cell.points


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "usual", "own", "later"),
    [
        ("due_at", day(1), day(3), day(8)),
        ("closes_at", day(1), day(3), day(8)),
        ("closes_at", day(1), day(3), None),
        ("opens_at", day(8), day(3), day(1)),
        ("time_limit_s", 600, 900, 1200),
        ("attempts_max", 1, 2, 3),
    ],
)
@pytest.mark.parametrize("exact", [False, True])
def test_an_extension_follows_the_class_unless_it_is_exact(
    scheduled, give, alice, name, usual, own, later, exact
):
    held = scheduled(**{name: usual})
    give(held, exact=exact, **{name: own})
    assert getattr(policy.for_user(held, alice), name) == own
    held = change(held, **{name: later})
    assert getattr(policy.for_user(held, alice), name) == (own if exact else later)


def test_work_before_the_new_due_date_of_the_class_is_not_late(scheduled, give, alice):
    held = scheduled(due_at=day(1), late=[[240, 50]])
    give(held, due_at=day(3))
    submit_right_answer(held, alice, at=day(5))
    assert points(held) == 50
    assert points(change(held, due_at=day(8))) == 100


def test_a_stored_earlier_date_holds_beside_a_new_grant(ines, scheduled, give, alice):
    held = scheduled(due_at=day(8), attempts_max=1)
    give(held, due_at=day(3))
    grant(ines, alice, held, extra_attempts=1)
    rules = policy.for_user(held, alice)
    assert (rules.due_at, rules.attempts_max) == (day(3), 2)


@pytest.mark.parametrize(("exact", "due_at"), [(False, day(8)), (True, day(3))])
def test_an_overtaken_date_is_no_penalty_unless_it_was_stored_as_exact(
    ines, scheduled, give, alice, exact, due_at
):
    held = scheduled(due_at=day(1), attempts_max=1)
    give(held, due_at=day(3), exact=exact)
    held = change(held, due_at=day(8))
    grant(ines, alice, held, extra_attempts=4)
    rules = policy.for_user(held, alice)
    assert (rules.due_at, rules.attempts_max) == (due_at, 5)


def test_an_upgrade_changes_no_date_of_a_student(scheduled, alice):
    held = scheduled(due_at=day(8), closes_at=day(9))
    own = {"due_at": day(3), "closes_at": day(12), "time_limit_s": 600}
    PolicyOverride.objects.create(schedule=held, user=alice, **own)
    connection.check_constraints()
    migration = import_module("academy.quizzes.migrations.0006_reopening_and_days")
    with connection.cursor() as cursor:
        for statement in migration.NAME_STRICTER:
            cursor.execute(statement)
    rules = policy.for_user(held, alice)
    assert {name: getattr(rules, name) for name in own} == own
    assert policy.for_user(change(held, closes_at=day(20)), alice).closes_at == day(20)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("due", "unit", "count", "shown", "hours"),
    [
        ("2027-03-27T23:59", "days", "1", "Sun 28 March 2027, 23:59", 23),
        ("2027-10-30T23:59", "days", "1", "Sun 31 October 2027, 23:59", 25),
        ("2027-03-27T02:30", "days", "1", "Sun 28 March 2027, 03:30", 24),  # 02:30 is skipped
        ("2027-03-27T23:59", "hours", "24", "Mon 29 March 2027, 00:59", 24),
    ],
)
def test_late_days_are_calendar_days_and_the_cut_off_is_shown(
    ines, school, quiz, alice, as_user, due, unit, count, shown, hours
):
    typed = {"quiz": quiz.pk, "due_at": due, "late_unit": unit, "late_1": count, "kept_1": "80"}
    ines.post(f"/classes/{school.pk}/quizzes/set/", FORM | typed)
    assert shown in ines.get(f"/classes/{school.pk}/quizzes/{quiz.schedules.get().pk}/").text
    assert shown in as_user(alice).get("/quizzes/clocks/").text
    rules = policy.for_user(QuizSchedule.objects.get(), alice)
    cut_off = rules.due_at + timedelta(hours=hours)
    moments = (cut_off + timedelta(seconds=59), cut_off + timedelta(seconds=60))
    assert [rules.credit(Attempt(submitted_at=at)) for at in moments] == [Decimal("0.8"), 0]


def test_a_stored_schedule_counts_hours_until_the_instructor_chooses_days(ines, scheduled, alice):
    held = scheduled(due_at=day(1), late=[[24, 50]])
    submit_right_answer(held, alice, at=day(5))
    address = f"/classes/{held.school_class_id}/quizzes/{held.pk}/"
    assert '<option value="hours" selected>' in ines.get(address).text
    typed = FORM | {"due_at": "2035-03-01T18:00", "late_1": "24", "kept_1": "50"}
    assert ines.post(address, typed).status_code == 302
    assert points(held) == 0
    ines.post(address, typed | {"late_unit": "days"})
    assert points(held) == 50
