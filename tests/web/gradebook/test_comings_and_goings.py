"""Students leave, return and change section, and only right numbers leave the site."""

import csv
from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from academy.classes import matching, members, sections
from academy.classes.models import JoinMethod, Membership
from academy.gradebook import categories, finalising, grid, letters, undecided
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path
from academy.lti import outbox
from academy.lti.models import Identity, LineItem, Platform
from academy.planning import section_dates
from academy.quizzes.models import Attempt
from academy.quizzes.schedules import policy
from lessons.publishing import revisions
from tests import grade_reviews
from tests.clock import travel
from tests.quiz_source import ESSAY, VOTES, quiz_of
from tests.rule_cases import begin, finish, set_exam

pytestmark = pytest.mark.django_db
HOUR = timedelta(hours=1)


@pytest.fixture
def school(taught, alice, bob, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    return taught(alice, bob)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


def set_closing(school, hours, name="midterm", **rules):
    return set_exam(school, name, closes_at=timezone.now() + hours * HOUR, **rules)


def read_cells(school, student):
    [row] = [row for row in grid.build_grid(school).rows if row.enrolment.user == student]
    return [cell.cause or cell.points for cell in row.cells]


def leave(student, **how):
    members.leave(student.memberships.get(), **how)


def invite_back(school, student):
    members.agree(members.enrol(school, student, JoinMethod.HAND)[0])


@pytest.mark.parametrize("removed", [False, True])
def test_a_return_keeps_the_zeros_and_asks_about_the_absence(school, ines, alice, removed):
    for hours, name in enumerate(("before", "between", "after")):
        set_closing(school, 2 * hours + 1, name)
    travel(2 * HOUR)
    leave(alice, removed=removed)
    travel(2 * HOUR)
    assert read_cells(school, alice) == [0, None, None]
    invite_back(school, alice) if removed else members.join_by_code(alice, school.join_code)
    travel(2 * HOUR)
    assert read_cells(school, alice) == [0, "away", 0]
    states = [work.status for work in list_agendas(Path(alice))[0].assignments]
    assert states == ["missed", "away", "missed"]
    assert "before they came back" in ines.get(f"/classes/{school.pk}/").text
    [group] = undecided.list_groups(school)
    assert next(iter(group.question.choices)) != "exempt"


def test_a_second_absence_and_a_late_start_are_remembered_too(school, person):
    for hours in range(4):
        set_closing(school, 2 * hours + 1, f"exam-{hours}")
    travel(2 * HOUR)
    members.enrol(school, dora := person("dora"), JoinMethod.CODE)
    for _ in range(2):
        leave(dora)
        travel(2 * HOUR)
        members.join_by_code(dora, school.join_code)
    travel(2 * HOUR)
    assert read_cells(school, dora) == ["joined_late", "away", "away", 0]


def test_an_upgrade_gives_former_students_their_stay(school, alice):
    set_closing(school, 1)
    travel(2 * HOUR)
    leave(alice)
    Membership.with_dropped.update(earlier_stays=[])
    import_module("academy.classes.migrations.0016_history").record_stays(apps, None)
    assert read_cells(school, alice) == [0]
    invite_back(school, alice)
    assert read_cells(school, alice) == [0]


def test_what_was_granted_survives_a_removal_before_any_work(school, alice, bob):
    members.set_details(alice.memberships.get(), {"time_factor": Decimal(2)})
    for student in (alice, bob):
        leave(student, removed=True)
    assert [row.name for row in grid.build_grid(school).rows] == ["alice"]
    invite_back(school, alice)
    assert alice.memberships.get().time_factor == 2


def test_a_former_student_reads_their_own_grades_and_nothing_else(school, as_user, person, alice):
    exam = set_closing(school, 1)
    attempt = finish(begin(exam, alice), votes="b")
    travel(2 * HOUR)
    leave(alice)
    later, hers = set_closing(school, 2, "final"), as_user(alice)
    marks = f"/classes/{school.pk}/marks/"
    assert marks in hers.get("/classes/").text
    assert "100 of 100" in (page := hers.get(marks).text) and "Final" not in page
    for address in (f"{marks}{exam.column.pk}/", f"/attempts/{attempt.pk}/"):
        assert hers.get(address).status_code == 200
    for address in (f"{marks}{later.column.pk}/", f"/classes/{school.pk}/"):
        assert hers.get(address).status_code == 404
    assert as_user(person("charlie")).get(marks).status_code == 404


# --- sections ---


def move(ines, school, student, section):
    """Returns the page that comes before the move, which is then confirmed."""
    sent = {"do": "in", "student": student.memberships.get().pk}
    page = ines.post(f"/classes/{school.pk}/sections/{section.pk}/students/", sent, review=False)
    assert student.memberships.get().section is None
    grade_reviews.confirm(ines, page)
    assert student.memberships.get().section == section
    return " ".join(page.text.split())


def add_section(exam, hours):
    made = sections.add(exam.school_class, "Morning")
    dates = {"opens_at": None, "due_at": None, "closes_at": timezone.now() + hours * HOUR}
    section_dates.change(exam, made, dates)
    return made


def test_a_move_to_a_section_that_has_closed_makes_no_zero(school, ines, alice):
    exam = set_closing(school, 5)
    morning = add_section(exam, 1)
    travel(2 * HOUR)
    assert "alice: “Midterm” keeps its dates" in move(ines, school, alice, morning)
    assert read_cells(school, alice) == [None]
    assert begin(exam, alice).deadline_at == exam.closes_at


def test_a_late_match_gives_the_dates_of_the_rosters_section(school, alice):
    exam = set_closing(school, 1)
    morning = add_section(exam, 5)
    line = school.invitations.create(username="alice", section=morning)
    travel(2 * HOUR)
    matching.confirm(line, alice.memberships.get())
    assert read_cells(school, alice) == [None]
    assert begin(exam, alice).deadline_at == morning.quiz_dates.get().closes_at


@pytest.mark.parametrize("hours", [1, 3])
def test_a_move_takes_no_time_from_an_attempt(school, ines, alice, hours):
    exam = set_closing(school, 5)
    morning = add_section(exam, hours)
    travel(2 * HOUR)
    begin(exam, alice)
    move(ines, school, alice, morning)
    assert Attempt.objects.values_list("state", "deadline_at").get() == (
        "in_progress",
        exam.closes_at,
    )


def test_a_move_first_shows_the_dates_that_change(school, ines, alice):
    exam = set_closing(school, 50)
    morning = add_section(exam, 5)
    assert "alice: “Midterm” closes on" in (said := move(ines, school, alice, morning))
    assert "instead of on" in said
    assert policy.for_user(exam, alice).closes_at == morning.quiz_dates.get().closes_at


def test_no_attempt_is_dated_before_it_began(school, alice):
    exam = set_closing(school, 5)
    attempt = begin(exam, alice)
    sections.move(morning := add_section(exam, 5), [alice.memberships.get().pk], into=True)
    section_dates.change(
        exam, morning, {"opens_at": None, "due_at": None, "closes_at": timezone.now() - HOUR}
    )
    attempt.refresh_from_db()
    assert attempt.submitted_at == attempt.started_at


# --- numbers that leave the site ---


def export_row(ines, school, name):
    lines = ines.get(f"/classes/{school.pk}/gradebook/grades.csv").getvalue().decode("utf-8-sig")
    [row] = [row for row in csv.DictReader(lines.splitlines()) if row["username"] == name]
    return [row[head] for head in ("total %", "letter grade", "Exams: category %")]


def test_an_export_has_no_total_that_an_undecided_cell_could_change(school, ines, alice, person):
    categories.add_defaults(school)
    letters.replace_scale(school, letters.parse_scale("Pass 50\nFail 0"))
    set_closing(school, 1)
    travel(2 * HOUR)
    members.enrol(school, dora := person("dora"), JoinMethod.CODE)
    final = set_closing(school, 1, "final")
    for student in (alice, dora):
        finish(begin(final, student), votes="b")
    assert export_row(ines, school, "alice") == ["50", "Pass", "50"]
    assert export_row(ines, school, "dora") == ["", "", ""]


def test_an_earned_grade_stays_while_a_further_attempt_waits(school, ines, alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES, ESSAY)))
    categories.add_defaults(school)
    letters.replace_scale(school, letters.parse_scale("Pass 50\nFail 0"))
    exam = set_exam(school, released_at=timezone.now())
    course = Platform.objects.create().courses.create(school_class=school)
    item = course.line_items.create(column=exam.column)
    course.members.create(identity=Identity.objects.create(subject="a", user=alice), role="student")
    finish(begin(exam, alice), votes="b")
    [earned] = read_cells(school, alice)
    outbox.update(LineItem.objects.all())
    item.scores.update(tried_at=timezone.now())
    finish(begin(exam, alice), votes="b", essay="A majority overlaps every other.")
    outbox.update(LineItem.objects.all())
    assert read_cells(school, alice) == ["unmarked_retry"]
    assert item.scores.get().points == grid.build_grid(school).rows[0].points[0] == earned > 0
    assert export_row(ines, school, "alice") == ["", "", ""]
    assert finalising.list_standings(school)[0].proposed.is_incomplete
