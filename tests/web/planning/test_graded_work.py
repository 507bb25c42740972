"""The home page, Progress and catching up say of graded work what the gradebook says."""

from datetime import timedelta
from functools import partial

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role
from academy.gradebook import bulk, cell_values, grid
from academy.gradebook.models import Column
from academy.learning.paths import Path
from academy.lti import outbox
from academy.planning import editing
from academy.quiz_management import scheduling
from academy.quizzes.models import QuizSchedule
from lessons.publishing import revisions
from tests import rule_cases
from tests.grade_reviews import confirm, read_changes
from tests.grant_steps import grant, locate_grant
from tests.quiz_source import VOTES, WORD, quiz_of
from tests.web.planning import graded_work
from tests.web.planning.graded_work import read_home, read_progress
from tests.web.rooms import room_steps as steps

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


@pytest.fixture
def school(lesson_source, taught, alice, bob):
    revisions.take_file(lesson_source(extra=quiz_of(WORD, VOTES)))
    return graded_work.start_plan(taught(alice, bob, time_zone="UTC"))


@pytest.fixture
def paper(school):
    """It was written yesterday."""
    end = timezone.now() - DAY
    dates = {"opens_at": end - DAY, "due_at": end, "closes_at": end}
    return rule_cases.set_exam(school, mode="paper", results="release", attempts_max=1, **dates)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def read(as_user, ines):
    """Reads the status of a student's only assessment from the home page and from Progress."""
    return lambda student: (read_home(as_user(student)), read_progress(ines, student))


def locate_sheet(paper):
    return f"/classes/{paper.school_class_id}/quizzes/{paper.pk}/questions/"


def save_sheet(staff, paper, totals, **fields):
    fields["last_event"] = staff.get(locate_sheet(paper)).context["form"].initial["last_event"]
    fields |= {f"score-{user.memberships.get().pk}": total for user, total in totals.items()}
    return staff.post(locate_sheet(paper), fields, follow=True)


def save_shown_sheet(staff, paper, reply):
    """Sends the sheet back as a browser would."""
    kinds = "[type=text], [type=hidden]"
    inputs = BeautifulSoup(reply.text, "html.parser").select(f".mark-form input:is({kinds})")
    fields = {field["name"]: field.get("value", "") for field in inputs}
    return staff.post(locate_sheet(paper), fields, follow=True)


def read_cell(schedule, student):
    cell = grid.load_class_cells(schedule.school_class).cells[student.pk, schedule.column.pk]
    return cell.state if cell.exempt or cell.is_undecided else cell.points


def test_excusing_an_absence_keeps_the_total_of_a_paper(paper, ines, alice, bob):
    save_sheet(ines, paper, {alice: "1"})
    grade = read_cell(paper, alice)
    assert "stays as it is" in ines.get(locate_grant(alice)).text
    assert "No work of this period" in grant(ines, alice, excuse="on")
    assert read_cell(paper, alice) == grade > 0
    assert "It is not marked yet" in ines.get(locate_grant(bob)).text
    assert "excused from 1 item" in grant(ines, bob, excuse="on")
    assert read_cell(paper, bob) == "exempt"


def test_a_paper_is_done_with_any_total_and_missed_only_after_the_release(
    paper, ines, read, alice, bob
):
    assert read(alice) == read(bob) == ("not marked yet", "not marked yet")
    save_sheet(ines, paper, {alice: "0"})
    assert (read(alice), read(bob)) == (("done", "done"), ("not marked yet", "not marked yet"))
    assert not ines.get(f"/classes/{paper.school_class_id}/progress/").context["progress"].behind
    assert read_cell(paper, bob) == "undecided"
    steps.release(ines, paper, "marks", sure=1)
    assert (read(alice), read(bob)) == (("done", "done"), ("missed", "missed"))
    assert read_cell(paper, bob) == 0


def test_imported_totals_count_as_done(paper, ines, read, alice, bob):
    rows = f"username;total\n{alice.username};1\n{bob.username};2\n"
    upload = {"file": SimpleUploadedFile("paper-marks.csv", rows.encode())}
    save_shown_sheet(ines, paper, ines.post(locate_sheet(paper), upload))
    steps.release(ines, paper, "marks", sure=1)
    assert read(alice) == read(bob) == ("done", "done")
    assert not ines.get(f"/classes/{paper.school_class_id}/progress/").context["progress"].behind


def test_solutions_that_are_released_before_the_marking_tell_nobody_missed(
    paper, ines, read, alice, bob
):
    steps.release(ines, paper, "release", sure=1)
    assert read(bob) == ("not marked yet", "not marked yet")
    save_sheet(ines, paper, {alice: "1"})
    assert read(bob) == ("not marked yet", "not marked yet")


def read_grades(client, paper):
    page = client.get(f"/classes/{paper.school_class_id}/marks/").text
    return BeautifulSoup(page, "html.parser").select_one(".mark-number").text.strip()


@pytest.mark.parametrize("step", ["marks", "release"])
def test_a_make_up_on_paper_waits_for_its_own_mark_or_the_next_release(
    paper, ines, instructor, as_user, read, alice, bob, step
):
    save_sheet(ines, paper, {alice: "1"})
    steps.release(ines, paper, step, sure=1)
    steps.set_make_up(ines, paper, bob)
    assert read(bob) == ("due next", "not done")
    dates = dict.fromkeys(["due_at", "closes_at"], timezone.now())
    scheduling.override(paper, bob, actor=instructor, reason="It is over.", **dates)
    assert read(bob) == ("not marked yet", "not marked yet")
    his, results = as_user(bob), locate_sheet(paper).replace("questions", "results")
    column = Column.objects.get(schedule=paper)
    assert read_grades(his, paper) == "not marked yet"
    assert "not marked yet" in his.get(f"/classes/{paper.school_class_id}/marks/{column.pk}/").text
    assert outbox.load_cells(column.school_class, [column])[bob.pk, column.pk].points is None
    assert "Release marks again" in ines.get(results).text
    steps.release(ines, paper, step)
    assert (read(bob), read_grades(his, paper)) == (("missed", "missed"), "0 of 100 missing")
    assert outbox.load_cells(column.school_class, [column])[bob.pk, column.pk].points == 0
    assert "Release marks again" not in ines.get(results).text


def test_a_make_up_can_have_the_same_total_as_the_first_sitting(paper, ines, read, alice):
    save_sheet(ines, paper, {alice: "1"})
    older_sheet = ines.get(locate_sheet(paper))
    steps.set_make_up(ines, paper, alice)
    for sheet in (older_sheet, ines.get(locate_sheet(paper))):
        assert "Saved 0 marks" in save_shown_sheet(ines, paper, sheet).text
    assert read(alice) == ("due next", "not done") and "it stays 1 of" in sheet.text
    assert "Saved 1 mark" in save_sheet(ines, paper, {alice: "1"}).text
    assert read(alice) == ("done", "done") and cell_values.repost_quiz(paper) == 0


def test_a_date_for_all_work_keeps_an_exemption_and_reopens_no_supervised_exam(paper, ines, bob):
    later = timezone.now() + DAY
    assert "No work of this period" in grant(ines, bob, until=later)
    save_sheet(ines, paper, {bob: "EX"})
    QuizSchedule.objects.filter(pk=paper.pk).update(mode="take_home", fixed_keys=0)
    assert "No work of this period" in grant(ines, bob, until=later)
    assert read_cell(paper, bob) == "exempt"
    assert "from exempt to 0 %" in grant(ines, bob, do="back")
    assert "from 0 % to no grade" in grant(ines, bob, until=later)


def test_staff_are_told_of_each_grade_that_an_action_changes(paper, ines, alice, bob):
    save_sheet(ines, paper, {alice: "1"})
    assert "This changed 1 grade" in save_sheet(ines, paper, {alice: ""}).text
    QuizSchedule.objects.filter(pk=paper.pk).update(mode="take_home")  # so that absence is a 0
    assert "from 0 % to no grade" in steps.set_make_up(ines, paper, bob)
    assert "from no grade to 0 %" in grant(ines, bob, paper, do="back")


def test_a_make_up_is_due_next_although_the_student_has_sat(school, ines, read, alice):
    exam = rule_cases.set_exam(school, attempts_max=1, closes_at=timezone.now() + DAY)
    rule_cases.finish(rule_cases.begin(exam, alice))
    assert read(alice) == ("done", "done")
    steps.set_make_up(ines, exam, alice)
    assert read(alice) == ("due next", "not done")
    rule_cases.finish(rule_cases.begin(exam, alice))
    assert read(alice) == ("done", "done")


def test_next_passes_over_excused_work(school, instructor, alice):
    editing.add(school, school.plan.weeks.last().pk, ["page:9.1/first", "exercise:echo"])
    editing.set_status(school, ["exercise:echo"], "homework")
    school.quiz_schedules.update(opens_at=None)
    page = Path(alice).steps[0].line
    assert Path(alice).find_turn(page).next.name == "echo"
    bulk.exempt_student(
        alice.memberships.get(), school.columns.all(), actor=instructor, reason="Ill"
    )
    assert Path(alice).find_turn(page).next is None


def test_more_students_and_assessments_need_no_more_queries(paper, ines, as_user, person, alice):
    school, hers = paper.school_class, as_user(alice)

    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            ines.get(f"/classes/{school.pk}/progress/")
            hers.get("/")
        return len(queries)

    count_queries()  # fills the caches
    few = count_queries()
    for n in range(3):
        student = person(f"student-{n}")
        members.note_progress_notice(members.enrol(school, student, JoinMethod.CODE)[0])
        exam = rule_cases.set_exam(school, f"exam-{n}", closes_at=timezone.now() + DAY)
        rule_cases.finish(rule_cases.begin(exam, student))
        save_sheet(ines, paper, {student: "1"})
    count_queries()
    assert count_queries() <= few


# --- EX under Marking ---


def test_ex_exempts_once_an_instructor_saves_the_sheet(paper, ines, read, alice, bob):
    filled = ines.post(locate_sheet(paper), {"pasted": "alice\t1\nbob\tEX"})
    assert "Filled in 1 total." in filled.text and "Saving exempts bob." in filled.text
    assert not cell_values.load_cells(paper.school_class)
    assert "Exempted bob." in save_shown_sheet(ines, paper, filled).text
    assert (read_cell(paper, bob), read(bob)) == ("exempt", ("excused", "excused"))
    assert read_cell(paper, alice) > 0
    save_sheet(ines, paper, {bob: "ex"})
    assert paper.column.events.filter(user=bob).count() == 1


def test_ex_shows_the_marks_that_it_replaces(paper, ines, alice, bob, monkeypatch):
    save_sheet(ines, paper, {alice: "1"})
    grade = read_cell(paper, alice)
    monkeypatch.setattr(ines, "post", partial(ines.post, review=False))
    asked = save_sheet(ines, paper, {alice: "EX", bob: "EX"})
    assert [row[3] for row in read_changes(asked) if row[1] != "Total"] == ["exempt"] * 2
    assert (read_cell(paper, alice), read_cell(paper, bob)) == (grade, "undecided")
    steps.decide_cell(ines, paper, bob, "override", points=70)
    asked = confirm(ines, asked)
    assert ("bob", "Midterm", "70 %", "exempt") in read_changes(asked)
    saved = confirm(ines, asked, follow=True)
    assert read_cell(paper, alice) == read_cell(paper, bob) == "exempt"
    assert saved.text.count("exempt, so this total does not count") == 1
    steps.act(ines, paper, alice, "unexcuse", reason="A mistake.")
    assert read_cell(paper, alice) == grade


def test_an_assistant_is_told_that_ex_waits_for_an_instructor(paper, as_user, person, alice, bob):
    user = person("tom")
    members.enrol(paper.school_class, user, JoinMethod.CODE)
    Membership.objects.filter(user=user).update(role=Role.ASSISTANT)
    tom, told = as_user(user), "an instructor to exempt bob. Until then, the grade is undecided."
    filled = tom.post(locate_sheet(paper), {"pasted": "alice 1\nbob excused"})
    assert told in filled.text and told in save_shown_sheet(tom, paper, filled).text
    assert read_cell(paper, alice) > 0
    assert "Asked an instructor to exempt alice." in save_sheet(tom, paper, {alice: "EX"}).text
    assert read_cell(paper, alice) == read_cell(paper, bob) == "undecided"
