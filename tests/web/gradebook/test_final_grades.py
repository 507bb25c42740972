"""From missing work and categories to final grades that stay as they were handed in."""

import csv
import io
import re
from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.audit.models import Entry
from academy.classes import matching, members
from academy.classes.models import JoinMethod, Membership, Role
from academy.exams.forms import SetForm
from academy.exams.models import Exam
from academy.gradebook import bulk, categories, consistency, csv_files, final_grades, letters
from academy.planning import copies
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import answer_log, lifecycle
from academy.quizzes.models import Attempt, RegradeRun
from academy.quizzes.schedules import policy
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.grade_cases import add_marked_column, close_quiz, finalise, mark, read_totals
from tests.grade_reviews import read_changes
from tests.login_cases import age_login
from tests.lti_cases import field, hand_in
from tests.quiz_source import VOTES, keyed, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
HOUR = timedelta(hours=1)


def locate(school, path=""):
    return f"/classes/{school.pk}/gradebook/{path}"


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, alice, bob):
    """Both students have 100 % in Homework (weight 40), and Exams (60) is empty."""
    school = taught(alice, bob)
    homework = school.categories.create(name="Homework", weight=40)
    school.categories.create(name="Exams", weight=60)
    add_marked_column(school, "Sheet", {alice: 100, bob: 100}, category=homework)
    letters.replace_scale(school, letters.parse_scale("A 90\nC 70\nF 0"))
    school.memberships.filter(user=alice).update(student_number="007")
    return school


@pytest.fixture
def midterm(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    Quiz.objects.update(is_exam=True)
    worth = {"points": Decimal(100), "weight": Decimal(1)}
    schedule = scheduling.set_quiz(school, Quiz.objects.get(), rules={}, **worth)
    return releases.release(schedule, True).column


@pytest.fixture
def skipped(midterm, alice):
    """Alice has 50 % in the midterm, and Bob has skipped it."""
    mark(midterm, alice, 50)
    close_quiz(midterm)
    return midterm


@pytest.fixture
def read_marks(as_user, school):
    return lambda user: as_user(user).get(f"/classes/{school.pk}/marks/").text


def upgrade_classes():
    with connection.cursor() as cursor:
        cursor.execute(import_module("academy.gradebook.migrations.0006_final_grades").KEEP_NUMBERS)


def find_confirmation(client, school):
    return re.search(r'href="([^"]*\?seen=\w+)"', client.get(locate(school, "final/")).text)[1]


def read_file(client, school, path="final/grades.csv"):
    text = client.get(locate(school, path)).content.decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text)))


def export(client, school):
    return [(row["final grade %"], row["final letter grade"]) for row in read_file(client, school)]


def decide(client, school, user, times=1, **form):
    url = locate(school, f"final/{school.memberships.get(user=user).pk}/")
    form = {"seen": field(client.get(url), "seen"), "reason": "Agreed <b>"} | form
    return [client.post(url, form) for _ in range(times)][-1]


# --- missing work ---


@pytest.mark.quick
def test_a_skipped_midterm_is_a_zero_and_both_totals_are_shown(
    ines, school, skipped, bob, read_marks
):
    assert read_totals(school) == ["70 %", "40 %"]
    assert "40 %<b>F</b><small>100 % on marked work only" in ines.get(locate(school)).text
    own = read_marks(bob)
    assert "Total so far: 40 %, grade F" in own and "100 % on marked work only" in own
    cell = locate(school, f"cells/{skipped.pk}/{school.memberships.get(user=bob).pk}/")
    assert "closed without an attempt" in ines.get(cell).text
    assert consistency.check_class(school).differences == []


def test_the_zero_follows_the_students_own_closing_time(school, skipped, bob):
    now, section = policy.now(), school.sections.create(name="Early")
    close_quiz(skipped, in_hours=1)
    assert read_totals(school)[1] == "100 %"
    school.memberships.filter(user=bob).update(section=section)
    skipped.schedule.section_dates.create(section=section, closes_at=now)
    assert read_totals(school)[1] == "40 %"
    scheduling.override(skipped.schedule, bob, actor=None, reason="Ill", closes_at=now + HOUR)
    assert read_totals(school)[1] == "100 %"


def test_excused_or_unmarked_work_is_not_missing(school, midterm, alice, bob):
    lifecycle.begin(alice, midterm.schedule.quiz, school)
    close_quiz(midterm)
    enrolment = school.memberships.get(user=bob)
    counts = [bulk.exempt_student(enrolment, [midterm], actor=None, reason="Ill") for _ in "12"]
    assert counts == [1, 0] and read_totals(school) == ["100 %", "100 %"]


def test_leaving_and_archiving_change_no_total(school, skipped, bob):
    enrolments, now = Membership.with_dropped.filter(user=bob), policy.now()
    for dropped_at, total in ((now - HOUR, "100 %"), (now, "40 %")):
        enrolments.update(dropped_at=dropped_at)
        assert read_totals(school)[1] == total
    school.archived_at = now - HOUR
    assert read_totals(school)[1] == "100 %"


def test_an_existing_class_keeps_its_numbers_until_it_counts_missing_work(ines, school, skipped):
    upgrade_classes()
    page = ines.get(locate(school)).text
    assert "100 %<b>A</b><small>40 % with missing work as 0" in page
    assert "the total of 1 student" in page
    asked = ines.post(locate(school, "scheme/rules/"), {"do": "count-missing"}, review=False)
    assert ("bob", "Total", "100 % (A)", "40 % (F)") in read_changes(asked)
    for action, total in (("count-missing", "40 %"), ("ignore-missing", "100 %")):
        ines.post(locate(school, "scheme/rules/"), {"do": action})
        assert read_totals(school) == ["70 %", total]


# --- categories ---


def test_an_existing_class_adopts_the_best_drops_with_one_action(ines, instructor, school, alice):
    school.categories.update(drop_lowest=1)
    homework = school.categories.get(name="Homework")
    add_marked_column(school, "Second", {alice: 60}, category=homework)
    add_marked_column(school, "Third", {alice: 61}, weight=4, category=homework)
    upgrade_classes()
    assert "the total of 1 student" in ines.get(locate(school)).text
    asked = ines.post(locate(school, "scheme/rules/"), {"do": "best-drops"}, review=False)
    assert [(row[2][:6], row[3][:4]) for row in read_changes(asked)] == [("68.8 %", "80 %")]
    finalise(school)
    copy = copies.copy(
        school, instructor, name="Next", opens_on=policy.now().date(), time_zone="UTC"
    )
    assert not copy.categories.filter(drops_by_percentage=True)
    assert final_grades.find_released_column(copy) is None
    ines.post(locate(school, "scheme/rules/"), {"do": "best-drops"})
    assert read_totals(school) == ["80 %", "100 %"]


def test_a_new_exam_joins_its_category_and_one_without_is_reported(
    ines, school, skipped, alice, read_marks
):
    page = ines.get(locate(school)).text
    assert "60 % of the grade" in page and "Choose a category" not in page
    assert "60 % of the final grade" in read_marks(alice)
    school.columns.filter(pk=skipped.pk).update(category=None)
    assert read_totals(school)[0] == "98.78 %"
    assert "Choose a category" in ines.get(locate(school)).text


def test_each_kind_of_work_finds_its_category(taught, school, midterm):
    def choose(school_class):
        kinds = (categories.QUIZ, categories.ASSIGNMENT, categories.EXAM)
        return [str(categories.choose_category(school_class, kind)) for kind in kinds]

    new = taught(name="New")
    for school_class in (school, new):
        categories.add_defaults(school_class)
    assert choose(new) == choose(school) == ["Homework", "Homework", "Exams"]
    form = SetForm(Exam(school_class=school, title="Final", minutes=30), None)
    assert form["category"].value() == str(midterm.category_id)
    school.categories.filter(name="Exams").update(name="Klausuren")
    school.categories.filter(name="Homework").update(name="Attendance")
    assert choose(school) == ["None", "None", "Klausuren"]


def test_a_new_class_is_told_of_a_missing_scale(ines, taught):
    new = taught(name="New")
    categories.add_defaults(new)
    path = f"/classes/{new.pk}/gradebook/"
    assert "set a scale" in ines.get(f"{path}final/").text


# --- finalising ---


def test_all_open_work_is_listed_with_a_link_that_works(
    ines, school, midterm, alice, bob, person, lesson_source
):
    for name in ("cleo", "dan", "eve"):
        members.enrol(school, person(name), JoinMethod.CODE)
    item = hand_in(midterm, "alice", "b").items.get()
    Attempt.objects.update(finalize_reason="time")
    answer_log.log(item, "late", "a", policy.now())
    Attempt.objects.filter(pk=hand_in(midterm, "cleo", "b").pk).update(state="needs_review")
    lifecycle.begin(bob, midterm.schedule.quiz, school)
    close_quiz(midterm)
    lesson, source = midterm.schedule.quiz.lesson, lesson_source(extra=keyed(quiz_of(VOTES), "a"))
    revisions.publish_edit(lesson, source, author=school.created_by, base=1)
    version = item.question_version
    RegradeRun.objects.create(
        school_class=school,
        question=version.question,
        to_version=version,
        mode="new_key",
        state="previewed",
    )
    school.categories.create(name="Project", weight=10)
    add_marked_column(school, "Talk", {}, hidden_from_students=True)
    context = ines.get(locate(school, "final/")).context
    links = {check.title: check.links for check in context["open_checks"]}
    assert context["passed_checks"] == [
        "Make-ups ahead",
        "Unreleased exams",
        "Students whom a correction does not reach",
        "Unanswered questions and regrade requests",
    ]
    [exposed] = links["Attempts written after the solutions were shown"]
    assert exposed.label.startswith("cleo") and "shown to classmates" in exposed.detail
    assert len(links["Regrades"]) == 2
    assert [link.detail for link in links["Zeros for missing work"]] == ["dan and eve"]
    assert [group.summary for group in context["groups"] if group.marking_url] == [
        f"{midterm}: cleo"
    ]
    assert [link.label for link in links["Empty categories"]] == ["Project"]
    for url in {link.url for group in links.values() for link in group}:
        assert ines.get(url).status_code == 200, url


def test_the_student_and_every_export_have_the_same_number(
    ines, school, skipped, alice, read_marks
):
    school.columns.filter(pk=skipped.pk).update(hidden_from_students=True)
    assert ines.get(locate(school, "final/grades.csv")).status_code == 404
    url = find_confirmation(ines, school)
    assert [ines.post(url).status_code for _ in "12"] == [302, 302]
    assert export(ines, school) == [("70", "C"), ("40", "F")]
    assert read_file(ines, school)[0]["student_number"] == "007"
    own = read_marks(alice)
    assert "Final grade: <b>70 % (C)" in own and "Total so far" not in own and "Why this" not in own
    mark(skipped, alice, 100)
    assert read_file(ines, school, "grades.csv")[0]["final grade %"] == "70"
    assert read_file(ines, school, "grades.csv?as=canvas")[1]["Final grade"] == "70"
    assert read_file(ines, school, "grades.csv?as=moodle")[0]["Course total (Percentage)"] == "70"
    assert csv_files.plan_import(school, ines.get(locate(school, "grades.csv")).content).notes == []


def test_no_final_grade_leaves_under_a_classmates_user_name(ines, school, skipped, alice, bob):
    ines.post(find_confirmation(ines, school))
    line = school.invitations.create(username="bob")
    matching.confirm(line, alice.memberships.get())
    assert [row["username"] for row in read_file(ines, school)] == ["bob", ""]


@pytest.mark.quick
def test_grades_that_the_instructor_has_not_seen_are_not_finalised(ines, school, skipped, bob):
    url = find_confirmation(ines, school)
    mark(skipped, bob, 10)
    assert "Nothing was saved" in ines.post(url, follow=True).text
    assert final_grades.load_released(school) == {}


def test_a_later_change_is_deliberate_and_recorded(ines, school, skipped, alice, read_marks):
    finalise(school)
    mark(skipped, alice, 100)
    close_quiz(skipped, in_hours=1)
    letters.replace_scale(school, letters.parse_scale("Pass 0"))
    url = find_confirmation(ines, school)
    assert ines.post(url).status_code == 422
    assert export(ines, school) == [("70", "C"), ("40", "F")]
    ines.post(url, {"reason": "Wrong key"})
    assert export(ines, school) == [
        ("100", "Pass"),
        ("", "Incomplete"),
    ] and "Wrong key" in read_marks(alice)
    history = ines.get(locate(school, f"students/{school.memberships.get(user=alice).pk}/")).text
    assert "frozen at 70 %" in history and "frozen at 100 %: Wrong key" in history
    ines.post(locate(school, "final/withdraw/"), {"reason": "Too early"})
    assert "Final grade" not in read_marks(alice)
    deeds = {"finalised the grades", "updated final grades", "withdrew the final grades"}
    assert deeds <= set(Entry.objects.values_list("did", flat=True))


def test_an_override_and_an_incomplete_need_a_reason_and_wait_for_the_release(
    ines, school, skipped, alice, bob, read_marks
):
    for mistake in ({"reason": " "}, {"percent": ""}, {"percent": "101"}, {"seen": "other"}):
        form = {"state": "override", "percent": "90"} | mistake
        assert decide(ines, school, alice, **form).status_code == 422
    assert decide(ines, school, alice, times=2, state="override", percent="90 %").status_code == 302
    decide(ines, school, bob, state="exempt")
    assert "Incomplete" not in read_marks(bob)
    finalise(school)
    assert export(ines, school) == [("90", "A"), ("", "Incomplete")]
    assert "<b>Incomplete" in read_marks(bob) and "Agreed &lt;b&gt;" in read_marks(bob)
    mark(skipped, bob, 75)
    decide(ines, school, bob, state="lifted")
    assert export(ines, school) == [("90", "A"), ("85", "C")]


def test_only_an_instructor_who_logged_in_recently_changes_final_grades(
    ines, as_user, school, alice, person
):
    finalise(school)
    assistant, charlie = person("tom"), as_user(person("charlie"))
    members.enrol(school, assistant, JoinMethod.CODE)
    school.memberships.filter(user=assistant).update(role=Role.ASSISTANT)
    others, seat = (
        [as_user(assistant), as_user(alice), charlie],
        school.memberships.get(user=alice).pk,
    )
    for path in ("final/", "final/grades.csv"):
        assert [other.get(locate(school, path)).status_code for other in others] == [200, 403, 404]
    changes = ("final/confirm/", "final/withdraw/", f"final/{seat}/")
    for path in (*changes, "scheme/rules/"):
        assert [other.post(locate(school, path)).status_code for other in others] == [403, 403, 404]
    column = final_grades.find_released_column(school).pk
    for path in (f"columns/{column}/", f"cells/{column}/{seat}/"):
        assert ines.post(locate(school, path)).status_code == 404
    age_login(ines)
    for path in changes:
        assert "/reauthenticate/" in ines.post(locate(school, path), {"reason": "R"}).url


def test_queries_do_not_grow_with_the_class(ines, school, skipped, person):
    def count_queries():
        finalise(school, "Joined")
        with CaptureQueriesContext(connection) as queries:
            ines.get(locate(school, "final/"))
        return len(queries)

    before = count_queries()
    for number in range(5):
        members.enrol(school, person(f"student{number}"), JoinMethod.CODE)
    assert count_queries() <= before
