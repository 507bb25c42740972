"""Student numbers, first and last names and sections: from a roster into lists and exports."""

import csv
import html
import io
import re
import zipfile
from decimal import Decimal
from importlib import import_module

import pytest
import xlsxwriter
from django.db import connection

from academy.audit.models import Entry
from academy.classes import matching, members, names, roster, roster_import
from academy.classes.models import Invitation, JoinMethod, Membership, Role
from academy.gradebook import cell_values, columns, csv_files, grid
from academy.lti.models import Course, Platform

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
LIST = """Username,ID number,First name,Last name,Email,Group
zoe,0012345,Zoë,Adler,zoe@example.org,A
ben,0012346,Ben,Zimmer,ben@example.org,B
emile,0012347,=1+1,Éluard,emile@example.org,a
Total,,,,,
"""
ADA = ("0012345", "Ada", "Lovelace", "A")


def details(row):
    return row.student_number, row.first_name, row.last_name, row.section


def table(response):
    return list(csv.DictReader(io.StringIO(response.content.decode("utf-8-sig"))))


def take(school, text):
    return roster_import.apply(school, roster.read(text).rows)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, person, ines):
    """Through the preview. Zoë had an account, Ben signs up, and Émile uses another user name."""
    made, zoe = taught(), person("zoe")
    file = io.BytesIO(LIST.encode())
    preview = ines.post(f"/classes/{made.pk}/roster/", {"file": file}).content.decode()
    assert "Line 5 is not a person" in preview
    text = html.unescape(re.search(r"<textarea[^>]*>\n(.*?)</textarea>", preview, re.S)[1])
    ines.post(f"/classes/{made.pk}/roster/", {"text": text, "do": "apply"})
    for user in (zoe, person("ben")):
        members.enrol(made, user, JoinMethod.CODE)
    guesses = matching.guess_lines(made).undisputed
    members.match(made, [(one.invitation.pk, one.person.pk) for one in guesses])
    ((_, token),) = members.make_links(made, matching.waiting(made))
    members.join_by_link(person("milo"), token)
    return made


@pytest.fixture
def essay(school):
    column = columns.add_column(school, title="Essay", points=Decimal(50), weight=Decimal(1))
    zoe, _, ben = (one.user for one in grid.list_enrolments(school))
    cell_values.record_decision(
        column, zoe, "override", actor=None, reason="Read", points=Decimal("37.5")
    )
    cell_values.record_decision(column, ben, "exempt", actor=None, reason="Ill")
    return column


@pytest.mark.parametrize(
    "text",
    [
        'Student,ID,SIS User ID,SIS Login ID,Section\n"Lovelace, Ada",71,0012345,ada,A',
        "LastName,FirstName,ID,SIS User ID,SIS Login ID,Section\nLovelace,Ada,71,0012345,ada,A",
        "First name,Last name,ID number,Email address,Groups\nAda,Lovelace,0012345,a@example.org,A",
        'Fall term\nID,Name,Units,Class Section\n0012345,"Lovelace,Ada",3,A',
        "Matr.-Nr.;Name;Vorname;E-Mail;Gruppe\n0012345;Lovelace;Ada;a@example.org;A",
        'Student No.,Student Name,Group,Section\n="0012345","Lovelace, Ada",7,A',
        "login,Student ID,Full name,Given name,Surname,Section\nada,'0012345,Ada L.,Ada,Lovelace,A",
        "Student #,Last,First,E-mail,Sec\n0012345,Lovelace,Ada,a@example.org,A",
        "NetID,UIN,Last Name,First Name,Section\nada,0012345,Lovelace,Ada,A",
        "OrgDefinedId,Username,Last Name,First Name,Section\n#0012345,#ada,Lovelace,Ada,A",
    ],
)
def test_details_are_read_as_registrars_canvas_and_moodle_write_them(text):
    (row,) = roster.read(text).rows
    assert details(row) == ADA
    assert roster.read(roster.text_of([row])).rows[0].name == row.name


def test_a_workbook_keeps_the_zeros_that_only_its_number_format_shows():
    out = io.BytesIO()
    with xlsxwriter.Workbook(out) as book:
        sheet = book.add_worksheet()
        sheet.write_row("B3", ["Last name", "Student number", "First name", "Section"])
        sheet.write_row("B4", ["Lovelace", 0, "Ada", "A"])
        sheet.write("C4", 12345, book.add_format({"num_format": "0000000"}))
        sheet.write_row("B5", ["Hopper", 678, "Grace", 2])
    found = roster.read(out.getvalue()).rows
    assert list(map(details, found)) == [ADA, ("678", "Grace", "Hopper", "2")]


def test_so_does_an_opendocument_workbook():
    def cell(shown, value=""):
        kind = f'"float" office:value="{value}"' if value else '"string"'
        text = f"<text:p>{shown}</text:p>"
        return f"<table:table-cell office:value-type={kind}>{text}</table:table-cell>"

    gap = '<table:table-cell table:number-columns-repeated="2"/>'
    rows = (cell("Name") + cell("Student ID"), cell("Ada") + cell("0012345", "12345"))
    spaces = " ".join(
        f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for name in ("office", "table", "text")
    )
    body = "".join(f"<table:table-row>{gap}{row}</table:table-row>" for row in rows)
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr(
            "content.xml",
            f"<office:document-content {spaces}><office:body><office:spreadsheet>"
            f'<table:table table:name="List">{body}</table:table>'
            "</office:spreadsheet></office:body></office:document-content>",
        )
    assert [row.student_number for row in roster.read(out.getvalue()).rows] == ["0012345"]


@pytest.mark.parametrize(
    "line",
    [
        ",Total,,,",
        ",TOTAL:,2,,",
        ",Total students: 2,,,",
        ",2 records,,,",
        "Total,2,,,",
        ",Page 1 of 1,,,",
        ",Printed 12/26/2026 by the registrar,,,",
        ",Subtotal section A,,2,",
        ",,,Anzahl,2",
        "---,---,---,---,---",
    ],
)
def test_a_closing_row_is_no_student(line):
    people = "1,sum,,Li,Sum\n2,student1,,Student,1\n3,count,count@example.org,,\n"
    found = roster.read(f"No.,Username,Email,First name,Last name\n{people}{line}\n")
    assert [row.username for row in found.rows] == ["sum", "student1", "count"]
    assert "Line 5 is not a person and ignored." in found.notes


def test_a_number_that_a_spreadsheet_has_rounded_is_refused():
    (problem,) = roster.read("username,Student ID\nada,1.23457E+11").problems
    assert "has rounded the student number" in problem.what


def test_people_sort_by_last_name_with_letters_where_a_reader_looks_for_them():
    order = ["Zoë Adler", "de Vries, Jan", "Paul Éluard", "Ada Evans", "Émile Evans", "Zoë Evans"]
    order += ["Martin King, Jr.", "Łukasz Łoś", "Al Ma", "Øre", "Pym, Al", "Ben Zimmer"]
    people = [Invitation(pk=pk, name=name) for pk, name in enumerate(reversed(order))]
    assert [one.name for one in names.by_last_name(people)] == order


def test_the_details_reach_the_gradebook_and_every_export(ines, school, essay):
    expected = [
        ["0012345", "Zoë", "Adler", "A", "zoe@example.org"],
        ["0012347", "'=1+1", "Éluard", "A", "emile@example.org"],
        ["0012346", "Ben", "Zimmer", "B", "ben@example.org"],
    ]
    heads = ("student_number", "first_name", "last_name", "section", "email")
    for path in ("gradebook/grades.csv", "roster.csv"):
        rows = table(ines.get(f"/classes/{school.pk}/{path}"))
        assert [[row[head] for head in heads] for row in rows if row["section"]] == expected
    for path in ("people/", "gradebook/"):
        shown = ines.get(f"/classes/{school.pk}/{path}").content.decode()
        assert re.findall(r"00123\d\d", shown) == ["0012345", "0012347", "0012346"]
    assert "zoe@example.org" in shown
    take(school, "Email,Student ID\nnew@example.org,007")
    (invited,) = table(ines.post(f"/classes/{school.pk}/invitations.csv"))
    assert (invited["student_number"], invited["email"]) == ("007", "new@example.org")


def test_canvas_and_moodle_get_their_own_forms(ines, school, essay):
    def lines(lms):
        data = ines.get(f"/classes/{school.pk}/gradebook/grades.csv", {"as": lms}).content
        again = csv_files.plan_import(school, data)
        assert (again.problems, again.changes, again.same) == ((), [], 1)
        return data.decode("utf-8-sig").splitlines()

    assert lines("canvas") == [
        "Student,ID,SIS User ID,SIS Login ID,Section,Essay",
        "Points Possible,,,,,50",
        '"Adler, Zoë",,0012345,zoe,A,37.5',
        '"Éluard, =1+1",,0012347,emile,A,',
        '"Zimmer, Ben",,0012346,ben,B,EX',
    ]
    members.leave(Membership.objects.get(user__username="milo"))
    assert lines("moodle") == [
        "First name,Last name,ID number,Username,Email address,Group,Essay,"
        "Course total (Percentage)",
        "Zoë,Adler,0012345,zoe,zoe@example.org,A,37.5,75",
        "Ben,Zimmer,0012346,ben,ben@example.org,B,-,-",
    ]


def test_moodle_gets_percentages_for_its_new_grade_items(ines, school, essay):
    column = columns.add_column(school, title="Lab", points=Decimal(30), weight=Decimal(1))
    zoe = grid.list_enrolments(school)[0].user
    cell_values.record_decision(
        column, zoe, "override", actor=None, reason="Read", points=Decimal("27.25")
    )
    options = {"as": "moodle", "values": "percentages", "with_unfinished": "on"}
    rows = table(ines.get(f"/classes/{school.pk}/gradebook/grades.csv", options))
    assert [row["Lab (Percentage)"] for row in rows] == ["90.83", "-", "-"]


def test_the_page_before_moodles_file_names_an_identifier_that_everybody_has(
    ines, school, essay, as_user, alice
):
    address = f"/classes/{school.pk}/gradebook/lms-file/?as=moodle"
    assert address in ines.get(f"/classes/{school.pk}/gradebook/").text
    assert "identify them by <b>ID number" in ines.get(address).text
    Membership.objects.filter(user__username="ben").update(student_number="")
    page = ines.get(address).text
    assert "identify them by <b>Username" in page and "leaves out" not in page
    assert as_user(alice).get(address).status_code == 404
    assert as_user(grid.list_enrolments(school)[0].user).get(address).status_code == 403


def test_columns_that_the_lms_receives_are_named_and_left_out(ines, school, essay):
    linked = columns.add_column(school, title="Lab", points=Decimal(30), weight=Decimal(1))
    course = Course.objects.create(platform=Platform.objects.create(), school_class=school)
    course.line_items.create(column=linked)
    page = ines.get(f"/classes/{school.pk}/gradebook/lms-file/?as=moodle")
    assert "as an override" in page.text and "This applies to Lab." in page.text
    defaults = {field.name: field.initial for field in page.context["form"]}
    zoe, *_ = table(
        ines.get(f"/classes/{school.pk}/gradebook/grades.csv", {"as": "moodle", **defaults})
    )
    assert [*zoe.items()][6:-1] == [("Essay (Percentage)", "75")]


def test_titles_that_canvas_would_drop_or_misread_are_renamed(ines, school):
    for title in ("Final Grade", "Final-Grade", "Lab: Current Score", "Section", "Final exam"):
        columns.add_column(school, title=title, points=Decimal(1), weight=Decimal(1))
    file = f"/classes/{school.pk}/gradebook/grades.csv?as=canvas&with_unfinished=on"
    heads = [*table(ines.get(file))[0]][5:]
    assert heads == [
        "Final-Grade",
        "Final-Grade #2",
        "Lab: Current-Score",
        "Section #2",
        "Final exam",
    ]
    page = ines.get(f"/classes/{school.pk}/gradebook/lms-file/?as=canvas").text
    assert "“Final Grade” becomes “Final-Grade”" in page and "“Final exam”" not in page


def test_an_assistant_gets_no_addresses(as_user, school, essay, alice):
    members.set_role(members.enrol(school, alice, JoinMethod.CODE)[0], Role.ASSISTANT)
    zoe, client = grid.list_enrolments(school)[0], as_user(alice)
    for path in ("", "grades.csv", "grades.csv?as=moodle", f"students/{zoe.pk}/"):
        shown = client.get(f"/classes/{school.pk}/gradebook/{path}").content.decode()
        assert "0012345" in shown and "@example.org" not in shown, path
    assert not client.get(f"/classes/{school.pk}/gradebook/?q=zoe@").context["rows"]


def test_grades_are_imported_by_student_number_and_an_export_survives_a_shared_address(
    ines, school, essay, person
):
    (mark,) = csv_files.plan_import(school, b"Student ID,Essay\n0012347,5").marks
    assert mark.enrolment.user.username == "milo"
    members.enrol(school, person("twin", email="zoe@example.org"), JoinMethod.CODE)
    plan = csv_files.plan_import(
        school, ines.get(f"/classes/{school.pk}/gradebook/grades.csv").content
    )
    assert (plan.problems, plan.changes) == ((), [])


def test_a_later_roster_updates_details_and_finds_a_student_by_number(school):
    assert take(school, LIST)["stays"] == 3
    done = take(school, "Email,Student ID,Section\nother@example.org,0012346,C")
    ben = Membership.objects.get(user__username="ben")
    assert (done["updates"], ben.section.name, ben.last_name) == (1, "C", "Zimmer")
    trail = str(list(Entry.objects.values_list("changes", flat=True)))
    assert "student_number" in trail and "0012346" not in trail and "other@" not in trail


def test_undoing_a_match_takes_the_details_away(school):
    members.unmatch(Membership.objects.get(user__username="milo"))
    milo = Membership.objects.get(user__username="milo")
    assert (milo.student_number, milo.last_name, milo.email, milo.section) == ("", "", "", None)


def test_an_upgrade_gives_students_the_addresses_of_their_invitations(school):
    Membership.objects.update(email="")
    with connection.cursor() as cursor:
        cursor.execute(import_module("academy.classes.migrations.0006_roster_addresses").COPY)
    addresses = [one.email for one in grid.list_enrolments(school)]
    assert addresses == ["zoe@example.org", "emile@example.org", "ben@example.org"]
