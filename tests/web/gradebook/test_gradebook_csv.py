"""Grades out as files and in again: what a spreadsheet gets, what a file would change, and
everything that is wrong with one.
"""

import csv
import io
import json
import re
from decimal import Decimal
from io import BytesIO

import pytest
import xlsxwriter
from django.core.management import CommandError, call_command
from django.test import RequestFactory
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from academy.classes import members
from academy.classes.models import Membership
from academy.gradebook import cell_values, column_headings, columns, csv_files, export_columns, grid
from academy.gradebook.models import GradebookEvent
from academy.quizzes.models import QuizSchedule
from academy.tables.downloads import download
from lessons.models import Quiz
from tests.grade_reviews import read_changes

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def school(taught, alice, bob):
    return taught(alice, bob)


@pytest.fixture
def essay(school):
    return columns.add_column(school, title="Essay", points=Decimal(50), weight=Decimal(2))


@pytest.fixture
def quiz(school, lesson):
    """A quiz's column in which bob has a grade of 60."""
    made = Quiz.objects.create(name="clocks", lesson=lesson, title="Clocks")
    column = cell_values.add_schedule(
        QuizSchedule.objects.create(quiz=made, school_class=school), "Clocks"
    )
    bob = Membership.objects.get(school_class=school, user__username="bob").user
    why = {"aggregate": "best", "attempts": []}
    GradebookEvent.objects.create(
        school_class=school, user=bob, column=column, points=60, max=100, state="graded", why=why
    )
    return column


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def mark(instructor):
    def make(column, user, points):
        cell_values.record_decision(
            column, user, "override", actor=instructor, reason="Read", points=Decimal(points)
        )

    return make


def page(response):
    return response.content.decode()


def address(school, name="import/"):
    return f"/classes/{school.pk}/gradebook/{name}"


def exported(client, school):
    response = client.get(address(school, "grades.csv"))
    assert (
        response["Content-Type"].startswith("text/csv")
        and "attachment" in response["Content-Disposition"]
    )
    return response.content.decode()


def rows(text):
    return list(csv.reader(io.StringIO(text.removeprefix("\ufeff"))))


def upload(client, school, text):
    file = BytesIO(text if isinstance(text, bytes) else text.encode())
    file.name = "grades.csv"
    return client.post(address(school), {"file": file})


def digest(response):
    return re.search(r'name="reviewed" value="(\w+)"', page(response))[1]


def apply(client, school, text, reason="From the examination", agreed=None):
    sent = {
        "text": text,
        "do": "apply",
        "reason": reason,
        "reviewed": agreed or digest(upload(client, school, text)),
    }
    return client.post(address(school), sent, review=False)


def shown_cells(response):
    """Each changed cell's percentages before and after."""
    return [row[2:] for row in read_changes(response) if row[1] != "Total"]


def points(school):
    return {row.enrolment.user.username: list(row.points) for row in grid.build_grid(school).rows}


# --- out ---


@pytest.mark.quick
def test_the_export_has_points_the_total_and_what_each_cell_is(
    ines, school, essay, quiz, mark, alice, bob
):
    mark(essay, alice, "33.5")
    mark(quiz, alice, 70)
    cell_values.record_decision(essay, bob, "exempt", actor=None, reason="Ill")
    assert [row[:7] for row in rows(exported(ines, school))] == [
        ["username", "name", "Essay:50", "Clocks:100", "total %", "Essay: state", "Clocks: state"],
        ["alice", "alice", "33.5", "70", "68", "graded", "by hand"],
        ["bob", "bob", "", "60", "60", "exempt", "graded"],
    ]
    assert exported(ines, school).startswith("\ufeff")


@pytest.mark.quick
@pytest.mark.parametrize("form", ["", "?as=xlsx", "?as=semicolons"])
def test_the_page_offers_each_form_and_a_stranger_gets_none(
    as_user, ines, school, essay, person, form
):
    people = page(ines.get(f"/classes/{school.pk}/people/"))
    assert f'href="/classes/{school.pk}/roster.csv{form}"' in people
    shown = page(ines.get(f"/classes/{school.pk}/gradebook/"))
    assert f'href="{address(school, "grades.csv")}{form}"' in shown
    response = ines.get(address(school, f"grades.csv{form}"))
    assert f"-grades.{'xlsx' if 'xlsx' in form else 'csv'}" in response["Content-Disposition"]
    assert as_user(person("charlie")).get(address(school, f"grades.csv{form}")).status_code == 404


def test_nothing_in_the_export_runs_as_a_formula(ines, school, mark, alice):
    for title in ("=1+1", "@SUM(A1)", "+cmd", "-2"):
        columns.add_column(school, title=title, points=Decimal(10), weight=Decimal(1))
    Membership.objects.filter(user=alice).update(listed_as='=HYPERLINK("http://x")')
    text = exported(ines, school)
    assert not [
        cell
        for row in rows(text)
        for cell in row
        if cell.startswith(("=", "+", "-", "@", "\t", "\r"))
    ]
    assert "'=1+1:10" in rows(text)[0] and rows(text)[1][1] == '\'=HYPERLINK("http://x")'
    response = upload(ines, school, text.replace("alice,", "alice,", 1))
    assert "The file changes nothing" in page(response)  # the apostrophes come off again


# --- in ---


def test_a_file_is_shown_then_applied_and_the_second_time_changes_nothing(
    ines, instructor, school, essay, quiz, mark, alice, bob
):
    mark(essay, alice, 10)
    text = "username,Essay:50,Clocks\nalice,40,\nBOB,,88.5\n"
    shown = page(upload(ines, school, text))
    assert (
        "The file sets 2 numbers. 0 numbers are in the gradebook already." in shown
        and "40 of 50" in shown
        and "88.5 %" in shown
    )
    assert "1 of them is for a quiz. A number that you set here replaces the grade" in shown
    assert points(school) == {"alice": [10, None], "bob": [None, 60]}
    apply(ines, school, text)
    assert points(school) == {"alice": [40, None], "bob": [None, Decimal("88.5")]}
    newest = GradebookEvent.objects.order_by("-pk")[:2]
    assert {(one.state, one.reason, one.actor) for one in newest} == {
        ("override", "From the examination", instructor)
    }
    again = page(upload(ines, school, text))
    assert "The file changes nothing. 2 numbers are in the gradebook already" in again


def test_what_was_exported_changes_nothing(ines, school, essay, quiz, mark, alice, bob):
    mark(essay, alice, "33.33")
    why = {"aggregate": "best", "attempts": []}
    GradebookEvent.objects.create(
        school_class=school,
        user=alice,
        column=quiz,
        points=Decimal("66.66666667"),
        max=100,
        state="graded",
        why=why,
    )
    cell_values.record_decision(quiz, bob, "exempt", actor=None, reason="Ill")
    assert "The file changes nothing. 2 numbers" in page(
        upload(ines, school, exported(ines, school))
    )


def test_an_exemption_gives_way_to_a_number_and_the_page_says_so(ines, school, essay, alice):
    cell_values.record_decision(essay, alice, "exempt", actor=None, reason="Ill")
    assert shown_cells(upload(ines, school, "username,Essay\nalice,5")) == [("exempt", "10 %")]
    apply(ines, school, "username,Essay\nalice,5")
    assert points(school)["alice"] == [5]


@pytest.mark.parametrize("separator", [",", ";", "\t"])
def test_separators_byte_order_marks_and_quotes(ines, school, essay, separator):
    text = (
        "\ufeff"
        + separator.join(['"username"', "name", "Essay:50"])
        + "\r\n"
        + separator.join(["alice", '"A, L; x"', " 7.5 "])
        + "\r\n\r\n"
    )
    assert "7.5 of 50" in page(upload(ines, school, text))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (
            "username,Essay\nzoe,5",
            "line 2: &#x27;zoe&#x27; is not a student of this class. Expected: "
            "a user name from the roster.",
        ),
        ("username,Essay\nines,5", "is not a student of this class"),
        (
            "username,Essay\nalice,101",
            "line 2: Essay: 101 is out of range. Expected: a number from 0 to 50 (with extra",
        ),
        ("username,Essay\nalice,-1", "is not a number of points"),
        ("username,Essay\nalice,NaN", "is not a number of points"),
        ("username,Essay\nalice,Infinity", "is not a number of points"),
        ("username,Essay\nalice,1e1", "is not a number of points"),
        ("username,Essay\nalice," + "9" * 500, "is not a number of points"),
        ("username,Essay:0\nalice,5", "Its maximum: 0 is out of range"),
        (
            "username,Talk\nalice,5",
            "no column &#x27;Talk&#x27;. Expected: columns of the gradebook: Essay:50.",
        ),
        (
            "username,Essay,essay:50\nalice,5,6",
            "Both “Essay” and “essay:50” are taken for marks for Essay.",
        ),
        (
            "username,username,Essay\nalice,bob,6",
            "&#x27;username&#x27; appears twice in the headings",
        ),
        (
            "name,Essay\nalice,5",
            "The first line has no column username or email. It has name, Essay",
        ),
        ("username,Essay\nalice,5\nAlice,6", "line 3: &#x27;Alice&#x27; is already in line 2"),
        ("username,Essay\n,5", "line 2: The line names nobody."),
        ('username,Essay\nalice,"5', "This is not CSV"),
        ("", "The file is empty"),
        (
            "username,Essay\nalice,37,5",
            "line 2: This line has 3 cells, and the headings in line 1 have 2.",
        ),
        ("username;Essay\nalice,5", "line 2:"),
        (
            "username,Essay\n" + "\n".join(f"a{n},1" for n in range(2001)),
            "There are too many lines",
        ),
        ("username,Essay\n" + "x" * 1024 * 1024, "larger than"),
    ],
)
def test_a_bad_line_is_named_and_holds_back_the_whole_file(ines, school, essay, text, said):
    response = upload(ines, school, text)
    assert response.status_code == 400
    assert said in page(response)
    assert "Nothing was changed." in page(response) and not GradebookEvent.objects.exists()


def test_all_bad_lines_are_named_and_good_ones_beside_them_do_nothing(ines, school, essay):
    response = upload(ines, school, "username,Essay\nalice,5\nbob,x\nzoe,1")
    assert "line 3:" in page(response) and "line 4:" in page(response)
    sent = {
        "text": "username,Essay\nalice,5\nbob,x",
        "do": "apply",
        "reason": "y",
        "reviewed": "0" * 32,
    }
    ines.post(address(school), sent)
    assert not GradebookEvent.objects.exists()


def test_two_columns_of_one_name_are_refused(ines, school, essay, quiz):
    quiz.title = "Essay"
    quiz.points = Decimal(50)
    quiz.save()
    assert "can mean more than one column" in page(upload(ines, school, "username,Essay\nalice,5"))


def test_nothing_is_set_that_was_not_agreed_to(ines, school, essay, quiz, bob, alice):
    text = "username,Clocks\nbob,60\nalice,5\n"
    shown = upload(ines, school, text)
    assert "The file sets 1 number." in page(shown)  # bob has 60 already
    why = {"aggregate": "best", "attempts": []}
    GradebookEvent.objects.create(
        school_class=school, user=bob, column=quiz, points=75, max=100, state="graded", why=why
    )
    response = apply(ines, school, text, reason="Typed before", agreed=digest(shown))
    assert "since you last looked" in page(response) and 'value="Typed before"' in page(response)
    assert ("75 %", "60 %") in shown_cells(response)
    assert points(school)["bob"] == [None, 75]


@pytest.mark.parametrize(
    ("text", "said"), [("alice,5", "1 grade is set."), ("alice,5\nbob,6", "2 grades are set.")]
)
def test_how_many_were_set_is_said(ines, school, essay, text, said):
    text = f"username,Essay\n{text}"
    sent = {
        "text": text,
        "do": "apply",
        "reason": "Read",
        "reviewed": digest(upload(ines, school, text)),
    }
    assert said in page(ines.post(address(school), sent, follow=True))


def test_digits_of_other_scripts_are_named(ines, school, essay):
    response = upload(ines, school, "username,Essay\nalice,\N{ARABIC-INDIC DIGIT FIVE}")
    assert response.status_code == 400 and "has digits other than 0 to 9" in page(response)


def test_a_reason_is_needed(ines, school, essay):
    text = "username,Essay\nalice,5"
    response = apply(ines, school, text, reason=" ")
    assert (
        response.status_code == 422
        and "Give a reason" in page(response)
        and "5 of 50" in page(response)
    )
    assert not GradebookEvent.objects.exists()


def test_what_a_file_says_is_text(ines, school, essay):
    response = upload(ines, school, "username,Essay\n<script>alert(1)</script>,5")
    assert "<script>alert(1)" not in page(response)
    response = upload(ines, school, "username,Essay\nalice,</textarea><script>x</script>")
    assert "<script>x" not in page(response)


def test_only_instructors_of_a_class_that_is_not_archived_import(
    as_user, ines, school, essay, alice, person
):
    sent = {"text": "username,Essay\nalice,5", "do": "apply", "reason": "x", "reviewed": "0" * 32}
    assert as_user(alice).post(address(school), sent).status_code == 403
    assert as_user(alice).get(address(school, "grades.csv")).status_code == 403
    assert as_user(person("charlie")).post(address(school), sent).status_code == 404
    members.archive(school)
    assert ines.get(address(school)).status_code == 404
    assert exported(ines, school)
    assert not GradebookEvent.objects.exists()


def test_the_example_on_the_page_names_this_class_columns(ines, school, essay):
    assert "username,Essay:50" in page(ines.get(address(school)))


def test_a_plan_of_many_cells_takes_one_reading_of_the_table(
    school, essay, django_assert_max_num_queries
):
    with django_assert_max_num_queries(14):
        csv_files.plan_import(school, b"username,Essay\nalice,5\nbob,6")


# --- files as people have them ---


def planned(school, text):
    return csv_files.plan_import(school, text if isinstance(text, bytes) else text.encode())


def marks(plan):
    assert not plan.problems, list(map(str, plan.problems))
    return {(one.enrolment.user.username, str(one.column)): one.after for one in plan.marks}


@pytest.fixture
def roster_line(school):
    """A line of the roster that somebody in the class took."""

    def make(user, **said):
        enrolment = Membership.objects.get(school_class=school, user=user)
        return school.invitations.create(used_by=enrolment, used_at=enrolment.joined_at, **said)

    return make


def test_a_grade_export_of_moodle(school, essay, quiz, roster_line, alice, bob):
    roster_line(alice, email="ada@example.org")
    roster_line(bob, username="s1234")
    plan = planned(
        school,
        "First name,Surname,ID number,Email address,Test: Essay (Real),Quiz: Clocks "
        "(Percentage),Course total (Real)\n"
        "Ada,Lovelace,,ADA@example.org,37.50,80.00 %,80.00\n"
        "Bob,Noether,s1234,bob@example.org,-,70.00 %,70.00\n"
        "Overall average,,,,37.50,75.00 %,75.00\n",
    )
    assert marks(plan) == {("alice", "Essay"): Decimal("37.5")}
    assert plan.notes == [
        "Line 4 was left out: the line names no student.",
        "These columns were ignored: Quiz: Clocks (Percentage) and Course total (Real).",
    ]


def test_a_grade_export_of_canvas(school, essay, alice, bob):
    text = (
        "Student,ID,SIS User ID,SIS Login ID,Section,Essay (12345),Current Score\n"
        ",,,,,Manual Posting,\n"
        "    Points Possible,,,,,50.00,(read only)\n"
        '"Lovelace, Ada",71,900,alice,8.1,33.00,66\n'
        '"Student, Test",72,,5f1c,8.1,,\n'
    )
    plan = planned(school, text)
    assert marks(plan) == {("alice", "Essay"): 33}
    assert plan.notes[:2] == [
        "Lines 2 and 5 were left out: the line names no student.",
        "Line 3 gives the maximum points.",
    ]
    assert marks(planned(school, text.replace("50.00", "100"))) == {("alice", "Essay"): 16.5}


def test_an_address_that_a_student_typed_finds_nobody(school, essay, roster_line, alice, bob):
    bob.email = "ada@example.org"
    bob.save()
    (problem,) = planned(school, "Email,Essay\nada@example.org,5").problems
    assert "is not a student of this class" in problem.what
    roster_line(alice, email="ada@example.org")
    assert marks(planned(school, "Email,Essay\nada@example.org,5")) == {("alice", "Essay"): 5}


def test_a_row_that_may_be_two_students_is_refused(school, essay, roster_line, alice, bob):
    roster_line(alice, email="twin@example.org")
    roster_line(bob, email="twin@example.org")
    (problem,) = planned(school, "Email,Essay\ntwin@example.org,5").problems
    assert "can mean alice or bob" in problem.what
    roster_line(alice, username="lovelace")
    (problem,) = planned(school, "username,Essay\nalice,5\nlovelace,6").problems
    assert str(problem).startswith("line 3: 'lovelace' is the same student as in line 2.")


def test_a_student_who_stands_twice_with_the_same_marks_is_taken_once(school, essay):
    plan = planned(school, "username,Essay\nalice,5\nbob,6\nalice,5")
    assert marks(plan) == {("alice", "Essay"): 5, ("bob", "Essay"): 6}
    assert plan.notes == ["Line 4 was left out: an earlier line has the same marks."]


def test_a_student_may_be_called_like_a_row_of_means(school, essay, alice):
    alice.username = "media"
    alice.save()
    assert marks(planned(school, "username,Essay\nmedia,5\nMean,7")) == {("media", "Essay"): 5}


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("username;Essay:50\nalice;37,5", "37.5"),
        ('username,Essay\nalice,"37,5"', "37.5"),
        ("Benutzername;Essay:50,00\nalice;37,50", "37.5"),
        ("Grades of June\n\nusername\tEssay\nalice\t7", "7"),
        ("sep=;\nusername;Essay\nalice;7", "7"),
        ("username,Essay\nalice,7".encode("utf-16"), "7"),
        ("username|ESSAY|Remarks\nalice|\u00a07 |good", "7"),
    ],
)
def test_marks_in_many_spellings(school, essay, text, value):
    assert marks(planned(school, text)) == {("alice", "Essay"): Decimal(value)}


def test_a_number_that_can_be_two_is_refused_with_both(school):
    columns.add_column(school, title="Steps", points=Decimal(1000), weight=Decimal(1))
    columns.add_column(school, title="Words", points=Decimal(1000), weight=Decimal(1))
    (problem,) = planned(school, "username;Steps;Words\nalice;1.000;5,5").problems
    assert "'1.000' can mean 1.000 or 1000" in problem.what


def test_other_columns_are_named_and_never_a_grade(ines, school, essay, quiz):
    shown = page(upload(ines, school, "username,Essay,Remarks,Clock\nalice,5,7,8"))
    assert (
        "The file sets 1 number." in shown
        and "These columns were ignored: Remarks and Clock." in shown
    )


def test_a_line_of_a_million_commas_is_refused_by_its_cells(ines, school, essay):
    shown = page(upload(ines, school, "username" + "," * 1_000_000 + "Essay\nalice,5"))
    assert "This line has more than 1000 cells" in shown


def test_a_workbook_is_shown_and_applied(ines, school, essay, quiz):
    out = BytesIO()
    with xlsxwriter.Workbook(out) as made:
        sheet = made.add_worksheet()
        for at, row in enumerate(
            [["Username", "Essay", "Clocks"], ["alice", 37.5, None], ["bob", 8, 61]]
        ):
            sheet.write_row(at, 0, row)
    shown = upload(ines, school, out.getvalue())
    packed = shown.context["preview"].packed
    sent = {"packed": packed, "do": "apply", "reason": "Read", "reviewed": digest(shown)}
    assert "3 grades are set." in page(ines.post(address(school), sent, follow=True))
    assert points(school) == {"alice": [Decimal("37.5"), None], "bob": [8, 61]}


def understood(capsys, tmp_path, text):
    file = tmp_path / "marks.csv"
    file.write_text(text)
    call_command("tables", "marks", str(file), "--json")
    out, err = capsys.readouterr()
    return list(map(json.loads, out.splitlines())), err


def test_the_command_prints_what_was_understood_without_a_gradebook(capsys, tmp_path):
    text = (
        "username;name;Essay:50;Talk;Remarks;total %;Essay: "
        "state\nmia;Mia;37,5;0;good;75;graded\nada;Ada;-;;;;\nMean;;37,5;0;;75;\n"
    )
    people, warnings = understood(capsys, tmp_path, text)
    assert people == [
        {"username": "mia", "email": "", "name": "Mia", "Essay:50": 37.5, "Talk": 0},
        {"username": "ada", "email": "", "name": "Ada", "Essay:50": None, "Talk": None},
    ]
    assert (
        "Line 4 was left out: the line names no student." in warnings
        and "These columns were ignored: Remarks." in warnings
    )


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("username,Essay:50\nmia,101", "line 2: Essay:50: 101 is out of range"),
        ("username,Essay:50\nmia,good", "line 2: Essay:50: 'good' is not a number of points"),
        ("username,Remarks\nmia,good", "line 1: No column has marks"),
        ("username,Points\nmia,7\nzoe,n/a", "line 3: .*'n/a' is not a number"),
        ("username,Talk,Essay\nmia,1,7\nzoe,2,n/a", "line 3: Essay: 'n/a' is not a number"),
        ("username,Talk,Essay\nmia,1,7\nzoe,2,1.25E+01", "line 3: Essay: .* scientific notation"),
        ("username,Essay,Essay\nmia,1,2", "line 1: 'Essay' appears twice in the headings"),
        ("username,Essay\n", "line 1: The table names no students"),
        ("username,Essay:50,Quorums:100\nmia,37,5,80", "line 2: This line has 4 cells"),
    ],
)
def test_the_command_takes_nothing_from_what_an_upload_refuses(capsys, tmp_path, text, said):
    with pytest.raises(CommandError, match=said):
        understood(capsys, tmp_path, text)


def test_the_command_says_why_it_ignores_a_column_with_a_few_numbers(capsys, tmp_path):
    text = "username,Talk,Essay\nmia,1,7\nzoe,2,n/a\nada,3,late"
    people, warnings = understood(capsys, tmp_path, text)
    assert "Essay" not in people[0]
    assert "Most cells of 'Essay' are not marks, such as 'n/a' in line 3." in warnings


# --- out and in again ---

TITLES = st.text("aÉ=+-@'\",;: .5)(%\t", min_size=1, max_size=12).filter(
    lambda text: text.strip(" \t") == text
)


@settings(
    max_examples=15,
    phases=[Phase.generate],
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    titles=st.lists(
        TITLES, min_size=1, max_size=3, unique_by=lambda text: column_headings.normalise_title(text)
    ),
    values=st.lists(st.decimals(0, 1000, places=2), min_size=6, max_size=6),
    at=st.integers(0, 5),
)
def test_an_export_of_any_form_changes_nothing(school, instructor, alice, bob, titles, values, at):
    school.columns.update(removed_at=school.created_at)
    made = [
        columns.add_column(school, title=title, points=Decimal(1000), weight=Decimal(1))
        for title in titles
    ]
    left = iter(values)
    for column in made:
        for user in (alice, bob)[: 1 + at % 2]:
            cell_values.record_decision(
                column, user, "override", actor=instructor, reason="Read", points=next(left)
            )
    heads, rows = export_columns.build_table(grid.build_grid(school))
    for form in ("csv", "semicolons", "xlsx"):
        file = download(RequestFactory().get("/", {"as": form}), "grades", heads, rows)
        plan = csv_files.plan_import(school, file.content)
        assert not plan.problems and not plan.changes, (form, plan.problems, plan.changes)
        assert plan.same == len(made) * (1 + at % 2)


def test_ex_exempts_a_student_as_in_canvas(ines, school, essay, tmp_path, capsys):
    text = "username,Essay\nalice,EX\nbob,41\n"
    plan = csv_files.plan_import(school, text.encode())
    assert [change.result for change in plan.changes] == ["exempt", "41"]
    apply(ines, school, text)
    assert [row.cells[0].exempt for row in grid.build_grid(school).rows] == [True, False]
    assert not csv_files.plan_import(school, text.encode()).changes
    (tmp_path / "marks.csv").write_text(text)
    call_command("tables", "marks", str(tmp_path / "marks.csv"), "--json")
    people = map(json.loads, capsys.readouterr().out.splitlines())
    assert [person["Essay"] for person in people] == ["excused", 41]
