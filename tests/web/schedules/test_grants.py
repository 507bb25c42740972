"""One form grants a date, time, attempts or an excuse, for one assessment or for all."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest

from academy.classes import members
from academy.classes.models import Membership, Role
from academy.gradebook import consistency, grid
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import PolicyOverride, QuizSchedule
from academy.quizzes.schedules import closing, policy
from tests import rule_cases
from tests.clock import travel, travel_logged_in
from tests.grant_steps import grant, locate_grant, read_form, send_grant
from tests.web.homework.steps import assign, read_mark
from tests.web.rooms.room_steps import decide_cell
from tests.web.schedules.quiz_steps import submit_right_answer

pytestmark = [pytest.mark.django_db, pytest.mark.clock("2027-03-10")]
LATE_ROWS = {"late": [[1, 90], [3, 50]], "late_zone": "Europe/Berlin"}


def march(day, hour=22, minute=59, second=0):
    """By default, 23:59 in Berlin before the clocks change."""
    return datetime(2027, 3, day, hour, minute, second, tzinfo=UTC)


def read_cell(schedule, student):
    cell = grid.load_class_cells(schedule.school_class).cells[student.pk, schedule.column.pk]
    return cell.state if cell.points is None else cell.points


def practise(student, homework):
    rule_cases.finish(lifecycle.begin(student, homework.quiz), one="b")
    return read_mark(homework, student)


@pytest.fixture
def homework(school, quiz):
    return assign(school, quiz.line, due_at=march(1), closes_at=march(4), **LATE_ROWS)


@pytest.fixture
def tara(as_user, school, bob):
    bob.memberships.update(role=Role.ASSISTANT)
    return as_user(bob)


@pytest.mark.quick
def test_one_date_reopens_closed_work_for_full_marks(ines, homework, alice, bob):
    said = grant(ines, alice, homework, until=march(12))
    assert "alice can earn full marks until 12 March 2027, 23:59" in said
    assert (practise(alice, homework), practise(bob, homework)) == (100, None)
    listed = ines.get(f"/classes/{homework.school_class_id}/exceptions/?for={homework.pk}").text
    assert "Ill." in listed and locate_grant(alice) in listed and locate_grant(bob) not in listed


def test_a_date_never_moves_the_due_date_or_the_closing_forward(ines, homework, alice):
    QuizSchedule.objects.update(due_at=march(11), closes_at=march(20))
    assert "Choose a later date" in grant(ines, alice, homework, until=march(10))
    said = grant(ines, alice, homework, until=march(12))
    assert "23:59 Europe/Berlin, 90 % until 13 March" in said and "50 % until 15 March" in said
    rules = policy.for_user(QuizSchedule.objects.get(), alice)
    assert (rules.due_at, rules.closes_at) == (march(12), march(20))


def test_the_preview_says_what_the_work_can_earn_and_stores_nothing(ines, homework, alice):
    assert "so no new work counts" in ines.get(locate_grant(alice, homework)).text
    typed = {"until": march(12), "reason": "", "do": "preview"}
    shown = send_grant(ines, alice, homework, {"HX-Request": "true"}, **typed).text
    assert "can earn full marks until 12 March" in shown and "no grade instead of 0 %" in shown
    assert not PolicyOverride.objects.exists() and read_cell(homework, alice) == 0


def test_a_date_says_that_it_is_worth_nothing_without_an_attempt(ines, scheduled, alice):
    exam = scheduled(closes_at=march(11), attempts_max=1, time_limit_s=3600)
    submit_right_answer(exam, alice)
    assert "has no attempt left" in grant(ines, alice, exam, until=march(12))
    for factor in ("1,5", "2x"):  # the form shows the attempt, so it is not granted twice
        said = grant(ines, alice, exam, extra_attempts=1, time_factor=factor)
    assert "1 attempt of 2 h left" in said
    assert policy.for_user(exam, alice).closes_at == march(12) + timedelta(hours=1)


def test_a_zero_by_hand_is_lifted_by_default_but_never_unseen(ines, homework, alice):
    decide_cell(ines, homework, alice, "override", points=0)
    stale = read_form(ines, locate_grant(alice, homework))
    decide_cell(ines, homework, alice, "override", points=70)
    assert "in the meantime" in grant(ines, alice, homework, **stale | {"until": march(12)})
    assert "hides any result" in grant(ines, alice, homework, until=march(12))
    decide_cell(ines, homework, alice, "override", points=0)
    grant(ines, alice, homework, until=march(13))
    assert practise(alice, homework) == read_cell(homework, alice) == 100


def test_what_was_granted_is_taken_back_with_a_reason(ines, homework, alice):
    grant(ines, alice, homework, until=march(12))
    assert "is excused" in grant(ines, alice, homework, excuse="on")
    assert "Give a reason" in grant(ines, alice, homework, do="back", reason="")
    assert read_cell(homework, alice) == "exempt"
    grant(ines, alice, homework, do="back", reason="A mistake")
    assert (read_cell(homework, alice), policy.for_user(homework, alice).due_at) == (0, march(1))
    assert "Nothing is granted" in grant(ines, alice, homework, do="back")


def test_mistakes_are_named_and_change_nothing(ines, scheduled, alice):
    exam = scheduled(opens_at=march(11, 9), closes_at=march(11, 10))
    for said, typed in [
        ("changes nothing", {}),
        ("Give a reason", {"until": march(12), "reason": " "}),
        ("a number from 1 to 5", {"time_factor": "0.5"}),
        ("attempts from 0 to 10", {"extra_attempts": "11"}),
        ("is not a date and time", {"until": "soon"}),
        ("does not exist in Europe/Berlin", {"until": "2027-03-28T02:30"}),
        ("either a date or an excuse", {"until": march(12), "excuse": "on"}),
        ("needs a new date", {"opens_at": march(12)}),
        ("own sitting opens then", {"opens_at": march(11, 9), "until": march(12)}),
    ]:
        assert said in grant(ines, alice, exam, **typed)
    assert not PolicyOverride.objects.exists()


# --- for all work ---


def test_extra_days_move_all_homework_by_the_calendar(ines, homework, alice, bob):
    QuizSchedule.objects.update(due_at=march(26), closes_at=march(26))
    preview = ines.post(locate_grant(alice), {"extra_days": 3, "do": "preview"}).text
    assert "is due on 29 March 2027, 23:59 Europe/Berlin instead of 26 March 2027, 23:59" in preview
    assert "3 extra days for homework" in grant(ines, alice, extra_days=3, reason="")
    [assignment] = list_agendas(Path(alice))[0].assignments
    assert assignment.deadline == march(29, 21)  # still 23:59, although the clocks have changed
    travel(march(29, 12))
    assert closing.select_open(QuizSchedule.objects.all(), policy.now()).exists()
    assert (practise(alice, homework), practise(bob, homework)) == (100, None)


def test_extra_days_forgive_work_that_was_late(ines, homework, alice):
    travel_logged_in(ines, march(3, 12))
    assert practise(alice, homework) == 50
    grant(ines, alice, extra_days=2)
    assert read_mark(homework, alice) == 100
    assert not consistency.check_class(homework.school_class).differences


@pytest.mark.parametrize(("hours", "extra_minutes"), [(1, 30), (48, 0)])
def test_a_factor_stretches_only_a_short_window(
    ines, scheduled, as_user, alice, bob, hours, extra_minutes
):
    closes_at = march(11, 9, 0) + timedelta(hours=hours)
    exam = scheduled(opens_at=march(11, 9, 0), closes_at=closes_at, results="closed")
    grant(ines, alice, time_factor="1.5")
    rules, extra = policy.for_user(exam, alice), timedelta(minutes=extra_minutes)
    assert (rules.closes_at, bool(rules.reason)) == (closes_at + extra, bool(extra))
    assert policy.for_user(exam, bob).solutions_at == closes_at + extra + timedelta(seconds=15)
    assert list_agendas(Path(alice))[0].assignments[0].deadline == closes_at + extra


def test_an_absence_needs_no_plan_and_has_no_preselected_answer(ines, homework, alice):
    assert "changes nothing" in grant(ines, alice)
    assert "for 1 item" in grant(ines, alice, until=march(12))
    assert practise(alice, homework) == 100


@pytest.mark.parametrize(
    ("closes_at", "at", "mark"),
    [
        (march(20), march(11, second=30), 100),
        (march(20), march(11, 23, 0), 90),
        (march(20), march(12, second=59), 90),
        (march(11), march(11, second=30), 100),
        (march(11), march(11, 23, 0, 1), None),
    ],
)
def test_all_of_the_minute_that_is_shown_is_in_time(homework, alice, closes_at, at, mark):
    QuizSchedule.objects.update(due_at=march(11), closes_at=closes_at)
    travel(at, tick=False)
    assert practise(alice, homework) == mark


# --- who may ---


def test_an_assistant_grants_only_dates_for_homework_until_that_is_switched_off(
    ines, tara, homework, school, alice
):
    address, cell = locate_grant(alice, homework), f"gradebook/cells/{homework.column.pk}"
    assert address in tara.get(f"/classes/{school.pk}/{cell}/{alice.memberships.get().pk}/").text
    assert "changes nothing" in grant(tara, alice, homework, excuse="on", extra_attempts=1)
    assert "full marks until 12 March" in grant(tara, alice, homework, until=march(12))
    assert tara.post(address, {"do": "back", "reason": "x"}).status_code == 403
    assert tara.post(locate_grant(alice), {"extra_days": 3}).status_code == 403
    QuizSchedule.objects.update(is_homework=False)
    assert tara.get(address).status_code == 403
    QuizSchedule.objects.update(is_homework=True)
    ines.post(f"/classes/{school.pk}/settings/", {"name": "Systems", "time_zone": "UTC"})
    assert tara.post(address, {"until": "2027-03-20T12:00", "reason": "x"}).status_code == 403
    assert "Grant an exception" not in tara.get(f"/classes/{school.pk}/people/").text
    assert policy.for_user(homework, alice).due_at == march(12)


def test_nobody_else_grants_anything(ines, as_user, homework, school, taught, person, alice):
    listed, staff = f"/classes/{school.pk}/exceptions/", Membership.objects.get(role="instructor")
    addresses = (listed, locate_grant(alice), locate_grant(alice, homework))
    typed = {"until": "2027-03-20T12:00", "time_factor": Decimal(2), "reason": "x"}
    for client, status in (as_user(alice), 403), (as_user(person("charlie")), 404):
        assert {client.get(address).status_code for address in addresses} == {status}
        assert {client.post(address, typed).status_code for address in addresses[1:]} == {status}
    foreign = addresses[2].replace(listed, f"/classes/{taught(name='Other').pk}/exceptions/")
    for address in (foreign, f"{listed}{staff.pk}/", f"{addresses[1]}?for=x", f"{listed}?for=9999"):
        assert ines.get(address).status_code == 404
    members.archive(school)
    assert ines.post(addresses[2], typed).status_code == 404
    assert not PolicyOverride.objects.exists()
