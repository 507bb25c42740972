"""Rosters and marks are read as their owners meant them, and the preview can correct each guess."""

import io
from decimal import Decimal

import pytest
import xlsxwriter
from bs4 import BeautifulSoup

from academy.classes import matching, members, roster, roster_import
from academy.classes.models import Invitation, Membership
from academy.gradebook import columns, csv_files, grid

pytestmark = pytest.mark.django_db
NUMBER, ADDRESS = "00481516", "pupil@fjord.example"
ROSTER = f"Student ID,First name,Last name,Email\n{NUMBER},Ada,Aas,{ADDRESS}\n"


def take(school, text):
    return roster_import.apply(school, roster.read(text).rows)


@pytest.fixture
def school(taught, alice):
    made = taught()
    take(made, ROSTER)
    ((_, token),) = members.make_links(made, matching.waiting(made))
    members.join_by_link(alice, token)
    return made


@pytest.fixture
def essay(school):
    return columns.add_column(school, title="Essay", points=Decimal(50), weight=Decimal(1))


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


def send(client, shown, changed=None, form="form:has([name=packed])", **fields):
    """Posts a form of the page as a browser would. `changed` has menus by their labels."""
    page = BeautifulSoup(shown.text, "html.parser").select_one(form)
    sent = {one["name"]: one.get("value", "") for one in page.select("input[type=hidden]")}
    sent |= {one["name"]: one.text.lstrip() for one in page.select("textarea")}
    for menu in page.select("select"):
        label = page.select_one(f"[for={menu['id']}]").text
        selected = (menu.select_one("[selected]") or menu.option)["value"]
        sent.setdefault(menu["name"], []).append((changed or {}).get(label, selected))
    return client.post(shown.request["PATH_INFO"], sent | fields)


def upload(client, school, path, data):
    file = io.BytesIO(data if isinstance(data, bytes) else data.encode())
    return client.post(f"/classes/{school.pk}/{path}/", {"file": file})


def get_total(school):
    return grid.build_grid(school).rows[0].percent


def read_mark(school, data):
    plan = csv_files.plan_import(school, data if isinstance(data, bytes) else data.encode())
    assert not plan.problems, plan.problems
    return plan.marks[0].result, " ".join(plan.notes)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Student Name,Student ID,Student SIS ID,Email,Section Name\n"
            "Ida Holm,70412,019934871,ih@fjord.example,Lab 2",
            ("Ida Holm", "019934871"),
        ),
        ("SID,Student Last,Student First\n019934871,Holm,Ida", ("Ida Holm", "019934871")),
        ("SID,First name,Last name\n019934871,Suma,De", ("Suma De", "019934871")),
    ],
)
def test_a_roster_gives_the_schools_own_number(text, expected):
    (row,) = roster.read(text).rows
    assert (row.name, row.student_number) == expected


def test_unknown_headings_and_the_encoding_are_chosen_in_the_preview(ines, taught):
    data = "Kull 2027\nElevkode;Preferred name;E-post\n0042;Søren Kjær;sk@fjord.example\n"
    shown = upload(ines, taught(), "roster", data.encode("cp1252"))
    assert shown.status_code == 400
    shown = send(ines, shown, {"Encoding": "cp1251"})
    assert "Sшren" in shown.text
    shown = send(ines, shown, {"Encoding": "cp1252"})
    shown = send(ines, shown, {"Elevkode": "number", "E-post": "number"})
    assert "Both “Elevkode” and “E-post” are taken for student number." in shown.text
    shown = send(ines, shown, {"Preferred name": "name", "E-post": "email"})
    send(ines, shown, form="form:has([name=text])", do="apply")
    invited = Invitation.objects.values_list("student_number", "name", "email")
    assert list(invited) == [("0042", "Søren Kjær", "sk@fjord.example")]


@pytest.mark.parametrize("email", [ADDRESS, ""])
def test_a_number_that_lost_its_zeros_is_the_same_student(school, essay, email):
    again = f"Student ID,First name,Last name,Email\n481516,Ada,Aas,{email}\n"
    assert take(school, again)["stays"] == Invitation.objects.count() == 1
    assert school.memberships.filter(student_number=NUMBER).exists()
    assert read_mark(school, "Student ID,Essay\n481516,31")[0] == "31"


def test_zeros_come_back_and_tell_two_students_apart(taught):
    school = taught()
    take(school, "Student ID,Name\n77,Ada")
    take(school, "Student ID,Name\n0077,Ada")
    take(school, "Student ID,Name\n0077,Ada\n77,Ben")
    invited = Invitation.objects.values_list("name", "student_number")
    assert list(invited) == [("Ada", "0077"), ("Ben", "77")]


def test_a_corrected_name_stays_until_the_rosters_name_changes(school, alice):
    own = Membership.objects.filter(user=alice)
    own.update(listed_as="Ada Ås", last_name="Ås")
    assert take(school, ROSTER)["stays"] == take(school, ROSTER)["stays"] == 1
    assert (own.get().name, own.get().last_name) == ("Ada Ås", "Ås")
    take(school, ROSTER.replace("Aas", "Berg"))
    assert (own.get().name, own.get().last_name) == ("Ada Berg", "Berg")
    own.update(listed_as="Ada K. Berg")
    take(school, ROSTER.replace("Aas", "Berg"))
    assert own.get().name == "Ada K. Berg"


def test_marks_are_read_as_they_were_meant(school, essay):
    for heads, cells in [
        ("Essay,Essay - Max Points,Essay - Lateness (H:M:S)", "18.0,20.0,00:00:00"),
        ("Essay,Talk,Talk - Max Points", "45,3,5"),
        ("Out of,Essay", "20,18"),
        ("Essay Points Grade <Numeric MaxPoints:50>,End-of-Line Indicator", "45,#"),
        ("Essay Points Grade <Numeric MaxPoints:20 Weight:10>", "18"),
        ("Essay [Total Pts: 50 Score] |600417", "45"),
        ("Essay [Total Pts: up to 20 Score] |600417", "18"),
        ("Essay [Total Pts: 20 Percentage] |600417", "90"),
        *((f"Essay{most}", "18") for most in (":20", " /20", " (20)", " (max. 20)", " - 20 pts")),
        *(("Essay", cell) for cell in ("18/20", "18 of 20", "90 %")),
    ]:
        assert read_mark(school, f"OrgDefinedId,{heads}\n#{NUMBER},{cells}")[0] == "45", heads
    assert "18 of 20 in line 2 becomes 45" in read_mark(school, f"SID,Essay:20\n{NUMBER},18")[1]
    for name in ("Suma,Rao", "Ka Yan,Sum", "Media,"):
        text = f"First name,Last name,Email,Essay\n{name},{ADDRESS},41\nSum,,,41"
        assert read_mark(school, text) == ("41", "Line 3 was left out: the line names no student.")


@pytest.mark.parametrize(("value", "style"), [(115 / 3, "0.00"), (23 / 30, "0%")])
def test_a_computed_mark_is_rounded_with_a_note(school, essay, value, style):
    out = io.BytesIO()
    with xlsxwriter.Workbook(out) as book:
        sheet = book.add_worksheet()
        sheet.write_column("A1", ["Email", ADDRESS])
        sheet.write_column("B1", ["Essay", value], book.add_format({"num_format": style}))
    mark, notes = read_mark(school, out.getvalue())
    assert mark == "38.33" and "38.3333 to 38.33" in notes


def test_a_column_that_is_assigned_in_the_preview_brings_its_maximum(ines, school, essay):
    text = f"E-post,Stil,Stil - Max Points\n{ADDRESS},18,20\n"
    shown = upload(ines, school, "gradebook/import", text)
    shown = send(ines, shown, {"E-post": "email", "Stil": essay.pk})
    send(ines, shown, do="apply", reason="Read")
    assert get_total(school) == "90 %"


def test_extra_credit_is_imported_once_it_is_confirmed(ines, school, essay):
    shown = upload(ines, school, "gradebook/import", f"Email,Essay:50\n{ADDRESS},53\n")
    assert send(ines, shown, do="apply", reason="Bonus").status_code == 422
    assert not essay.events.exists()
    send(ines, shown, do="apply", reason="Bonus", is_extra_credit="on")
    assert get_total(school) == "106 %"


def test_extra_credit_is_entered_once_it_is_confirmed(ines, school, essay, alice):
    own = Membership.objects.get(user=alice)
    address = f"/classes/{school.pk}/gradebook/cells/{essay.pk}/{own.pk}/"
    sent = {"do": "override", "points": "53", "reason": "Bonus"}
    assert "Count the 3 above the maximum as extra credit" in ines.post(address, sent).text
    sent["is_extra_credit"] = "on"
    assert "out of range" in ines.post(address, sent | {"points": "530"}).text
    assert not essay.events.exists()
    assert "106 %" in ines.post(address, sent, follow=True).text


@pytest.mark.parametrize("packed", ["", "!é", "AAAA"])
def test_a_damaged_preview_is_an_empty_file(ines, taught, packed):
    shown = ines.post(f"/classes/{taught().pk}/roster/", {"packed": packed, "role": "x"})
    assert "The file is empty." in shown.text


def test_a_number_beside_a_classmates_name_is_refused(school, essay, bob):
    take(school, "Student ID,First name,Last name,Email\n777,Bo,Berg,bo@fjord.example\n")
    ((_, token),) = members.make_links(school, matching.waiting(school))
    members.join_by_link(bob, token)
    plan = csv_files.plan_import(school, f"Student ID,Name,Essay\n{NUMBER},Bo Berg,22\n".encode())
    assert "is Ada Aas, but the line has the name of Bo Berg" in plan.problems[0].what
