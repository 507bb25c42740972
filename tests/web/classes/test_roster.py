"""The roster of a class: what an upload reads, shows and does, and what a class gives out."""

import csv
import html
import io
import json
import re
import unicodedata

import pytest
import xlsxwriter
from django.core.management import CommandError, call_command
from hypothesis import given
from hypothesis import strategies as st

from academy.classes import members, roster
from academy.classes.models import Invitation, JoinMethod, Membership, Role
from academy.tables import export

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
HEAD = "username,email,name\n"


@pytest.fixture
def school(taught):
    return taught()


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


def page(response):
    return response.content.decode()


def upload(client, school, data, name="roster.csv"):
    file = io.BytesIO(data if isinstance(data, bytes) else data.encode())
    file.name = name
    return client.post(f"/classes/{school.pk}/roster/", {"file": file})


def apply(client, school, text):
    return client.post(f"/classes/{school.pk}/roster/", {"text": text, "do": "apply"}, follow=True)


# --- the roster ---


@pytest.mark.quick
def test_a_roster_says_what_it_would_do_and_does_nothing_yet(ines, school, alice, bob):
    members.enrol(school, bob, JoinMethod.CODE)
    text = HEAD + 'ALICE,a@example.org,"Liddell, Alice"\nbob,,\n,grace@example.org,Grace\nines,,\n'
    found = page(upload(ines, school, text))
    for line, words in (
        (2, "An invitation"),
        (3, "bob, who is in the class, gave this user name"),
        (4, "An invitation"),
        (5, "already, as instructor"),
    ):
        assert re.search(rf"<td>{line}</td>.*{words}", found)
    assert "3 would get an invitation, 1 would stay as before. Nobody" in found
    assert ">grace@example.org</td><td>Grace</td>" in found
    assert not Membership.objects.filter(user=alice).exists()
    assert not Invitation.objects.exists()


@pytest.mark.quick
def test_a_preview_lists_changes_first_and_spells_sections_as_they_will_be(ines, school):
    lines = [f"{name}@example.edu,Mon" for name in "abcd"]
    apply(ines, school, "\n".join(["email,section", *lines]))
    moved = ["a@example.edu,MON", "b@example.edu,fri", "c@example.edu,Fri", "d@example.edu,Fri"]
    text = "\n".join(["email,section", *moved])
    plans = upload(ines, school, text.encode()).context["plans"]
    shown = [(one.row.email[0], one.row.section) for one in plans]
    assert shown == [("b", "Fri"), ("c", "Fri"), ("d", "Fri"), ("a", "Mon")]
    apply(ines, school, text)
    assert sorted(school.sections.values_list("name", flat=True)) == ["Fri", "Mon"]


def test_a_roster_is_applied_once_however_often_it_is_sent(ines, school, alice):
    text = HEAD + 'alice,,"Liddell, Alice"\n,grace@example.org,Grace\n'
    assert ">2 invited." in page(apply(ines, school, text))
    assert ">2 as before." in page(apply(ines, school, text))
    assert [line.name for line in Invitation.objects.all()] == ["Grace", "Liddell, Alice"]


def workbook(rows):
    out = io.BytesIO()
    with xlsxwriter.Workbook(out) as book:
        sheet = book.add_worksheet()
        for at, row in enumerate(rows):
            sheet.write_row(at, 0, row)
    return out.getvalue()


@pytest.mark.parametrize(
    "data",
    [
        "\ufeffusername;name\r\nalice;Åsa & <b>\r\n".encode(),
        "username;name\r\nalice;Åsa & <b>\r\n".encode("cp1252"),
        "username\tname\r\nalice\tÅsa & <b>\r\n".encode("utf-16"),
        workbook([["username", "name"], ["alice", "Åsa & <b>"]]),
    ],
    ids=["utf-8", "windows-1252", "utf-16", "xlsx"],
)
def test_the_people_of_the_preview_are_those_who_are_invited(ines, school, data):
    found = page(upload(ines, school, data))
    assert "Åsa &amp; &lt;b&gt;" in found
    apply(
        ines, school, html.unescape(re.search(r"<textarea[^>]*>\n(.*?)</textarea>", found, re.S)[1])
    )
    assert Invitation.objects.get().name == "Åsa & <b>"


def test_the_preview_says_what_was_guessed_and_passed_over(ines, school):
    data = "Kurs A\nusername;Name;Raum\nzoe;Zoë;1\nzoe;Zoë;2\n".encode("cp1252")
    found = page(upload(ines, school, data))
    assert "(Windows-1252) is a guess, which gives “Zoë”" in found
    assert "Line 1 is above the headings and was ignored: “Kurs A”" in found
    assert "These columns were ignored: Raum." in found
    assert (
        "These people are there twice, and the earlier line was used: zoe (line 4 repeats line 3)."
        in found
    )
    assert "1 would get an invitation" in found


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (
            "name\nAda\n",
            "line 1: The first line has no column username or email. It has name. "
            "Expected: the names of the columns.",
        ),
        (HEAD + ",,Ada\n", "line 2: The line names nobody."),
        (
            HEAD + "\n\nada,not-an-email,\n",
            "line 4: &#x27;not-an-email&#x27; is not an email address.",
        ),
        (
            HEAD + "ada,a@example.org,\nbob,A@example.org,\n",
            "line 3: &#x27;A@example.org&#x27; is already in line 2",
        ),
        (HEAD + "ada,ada@example.org,Lovelace, Ada\n", "line 2: This line has 4 cells"),
        (
            HEAD + '"a\nb",,\n' + ",,x\n",
            "line 2: The user name has characters that cannot be printed.",
        ),
        (HEAD + f"ada,,{'x' * 151}\n", "line 2: The name is too long. Expected: at most 150"),
        (HEAD + 'ada,"open\n', "This is not CSV"),
        (HEAD, "The table names no students."),
        ("", "The file is empty."),
        (
            HEAD + "".join(f"s{n},,\n" for n in range(2001)),
            "line 2002: There are too many lines. Expected: at most 2000",
        ),
        (HEAD + "x" * (1024 * 1024), "at most 1 MB"),
    ],
)
def test_a_bad_roster_names_line_what_was_expected_and_an_example(ines, school, data, said):
    response = upload(ines, school, data)
    assert response.status_code == 400
    assert said in page(response)
    assert Membership.objects.count() == 1


def test_a_bad_line_holds_back_the_whole_file(ines, school, alice):
    assert (
        ines.post(
            f"/classes/{school.pk}/roster/", {"text": HEAD + "alice,,\n,,x\n", "do": "apply"}
        ).status_code
        == 400
    )
    assert not Invitation.objects.exists()


def test_2000_lines_are_read(ines, school):
    found = roster.read(HEAD + "".join(f"s{n},,\n" for n in range(2000)))
    assert (len(found.rows), found.problems) == (2000, ())


@pytest.mark.parametrize(
    "text",
    [
        "email;username\na@example.org;ada\n",
        "Email\tNAME\tUsername\na@example.org\tx\tada\n",
        'x,"username"\n1,"ada"\n',
    ],
)
def test_columns_come_in_any_order_and_with_any_separator(text):
    found = roster.read(text)
    assert not found.problems
    assert found.rows[0].username == "ada"


MIA = ("mia", "mia@example.org", "Mia Meier")


@pytest.mark.parametrize(
    "heads",
    [
        "Username,Email address,Full name",
        "login_id,E-Mail,Name",
        "SIS Login ID,Mail,Student",
        "Benutzername,E-Mail-Adresse,Vollständiger Name",
        "Anmeldename,E-Mail,Name",
        "Nom d'utilisateur,Adresse de courriel,Nom complet",
        "Identifiant,Courriel,Nom",
        "Nombre de usuario,Dirección de correo,Nombre completo",
        "Usuario,Correo electrónico,Nombre",
        "Student,Email,Name",
        "\u00a0ID number\u00a0,EMAIL,NAME",
    ],
)
def test_headings_are_known_in_four_languages(heads):
    (row,) = roster.read(f"{heads}\n{','.join(MIA)}\n").rows
    assert (row.username, row.email, row.name) == MIA


@pytest.mark.parametrize(
    "heads",
    [
        "First name,Last name,ID number,Institution,Department,Email address",
        "First name,Surname,Username,ID number,Department,Email address",
        "Vorname,Nachname,ID-Nummer,Institution,Abteilung,E-Mail-Adresse",
        "Vorname,Name,Benutzername,ID-Nummer,Abteilung,E-Mail",
        "Prénom,Nom de famille,Numéro d’identification,Institution,Département,Adresse de courriel",
        "Prénom,Nom,Identifiant,Institution,Département,Courriel",
        "Nombre,Apellido(s),Número de ID,Institución,Departamento,Dirección de correo",
    ],
)
def test_first_and_last_names_are_put_together_as_moodle_exports_them(heads):
    (row,) = roster.read(f"{heads}\nMia,Meier,mia,,,mia@example.org\n").rows
    assert (row.username, row.email, row.name) == MIA


def test_the_gradebook_of_canvas_is_read_without_its_rows_that_are_no_people():
    found = roster.read(
        "Student,ID,SIS User ID,SIS Login ID,Section,Essay (12)\n"
        ",,,,,Manual Posting\n"
        "    Points Possible,,,,,10\n"
        '"Meier, Mia",101,9001,mia,A,9\n'
        '"Student, Test",103,,0a1b,A,\n'
    )
    assert [(row.username, row.name) for row in found.rows] == [("mia", "Mia Meier")]
    assert list(found.notes) == [
        "These columns were ignored: ID and Essay (12).",
        "Lines 2, 3 and 5 are not people and ignored.",
    ]


def test_a_row_of_totals_is_no_person():
    found = roster.read("Vorname,Nachname,Benutzername\nMia,Meier,mia\nSumme,,\n")
    assert [row.username for row in found.rows] == ["mia"]
    assert list(found.notes) == ["Line 3 is not a person and ignored."]


def test_a_name_is_kept_as_it_was_written():
    found = roster.read(HEAD + 'ali,,علی\u200cرضا\nmia,,Mia\u00a0Meier\nada,,"Lovelace, Ada"\n')
    assert [row.name for row in found.rows] == ["علی\u200cرضا", "Mia\u00a0Meier", "Lovelace, Ada"]


def test_a_line_break_in_a_name_is_a_space_and_a_dash_is_nothing():
    (row,) = roster.read(HEAD + '-,ada@example.org,"Ada\nLovelace"\n').rows
    assert (row.username, row.name) == ("", "Ada Lovelace")


def test_letters_with_separate_accents_are_the_same_letters():
    (row,) = roster.read(HEAD + "zoe\u0308,,Zoe\u0308\n").rows
    assert (row.username, row.name) == ("zo\u00eb", "Zo\u00eb")


def test_who_stands_twice_is_taken_once_with_a_word():
    found = roster.read(
        HEAD + "ada,a@example.org,Ada\nbob,,Bob\nADA,,Ada Lovelace\n,a@example.org,Ada\n"
    )
    assert [row.username for row in found.rows] == ["ada", "bob"]
    assert list(found.notes) == [
        "These people are there twice, and the earlier line was used: ADA (line 4 "
        "differs from line 2) and a@example.org "
        "(line 5 repeats line 2)."
    ]


def test_an_email_finds_no_account(ines, school, person):
    """Anybody can type any address at sign-up; the enrolment goes to whoever holds the link."""
    person("mallory", email="grace@example.org")
    apply(ines, school, HEAD + ",grace@example.org,Grace\n")
    assert Invitation.objects.count() == 1
    assert Membership.objects.count() == 1


# --- the roster out ---


def test_the_export_is_harmless_in_a_spreadsheet_and_can_be_read_again(ines, school, person):
    evil = person("evil", email="evil@example.org")
    members.enrol(school, evil, JoinMethod.CODE, '=HYPERLINK("http://x","y")')
    response = ines.get(f"/classes/{school.pk}/roster.csv")
    assert response["Content-Disposition"] == 'attachment; filename="systems.csv"'
    text = response.content.decode()
    assert text.startswith("\ufeffusername,name,role,joined,email,student_number,")
    assert "\"'=HYPERLINK" in text
    rows = {row.username: row for row in roster.read(text).rows}
    assert rows["evil"].name == '=HYPERLINK("http://x","y")'


@pytest.mark.parametrize("value", ["=1", "+1", "-1", "@x", "\tx", "\rx"])
def test_what_begins_like_a_formula_is_text(value):
    assert export.harmless(value).startswith("'")
    assert export.harmless("Ada") == "Ada"


def test_an_assistant_exports_no_emails(as_user, school, alice, person):
    members.enrol(school, person("eve", email="eve@example.org"), JoinMethod.HAND)
    members.set_role(members.enrol(school, alice, JoinMethod.CODE)[0], Role.ASSISTANT)
    text = page(as_user(alice).get(f"/classes/{school.pk}/roster.csv"))
    assert "eve" in text
    assert "@" not in text
    assert "eve@" not in page(as_user(alice).get(f"/classes/{school.pk}/"))


def test_the_roster_is_given_out_as_a_workbook_too(ines, school, person):
    members.enrol(school, person("zoe"), JoinMethod.CODE, "Zoë Müller")
    response = ines.get(f"/classes/{school.pk}/roster.csv", {"as": "xlsx"})
    rows = {row.username: row for row in roster.read(response.content).rows}
    assert rows["zoe"].name == "Zoë Müller"


def normal(form):
    return lambda text: unicodedata.normalize(form, text).strip()


LETTERS = st.characters(categories=("L", "M", "N", "P", "S", "Zs"))
PEOPLE = st.lists(
    st.tuples(
        st.from_regex(r"[\w.@+-]{1,9}", fullmatch=True)
        .map(normal("NFKC"))
        .filter(lambda name: name not in ("", "-")),
        st.text(LETTERS, min_size=2, max_size=9)
        .map(normal("NFC"))
        .filter(lambda name: len(name) != 1),
    ),
    min_size=1,
    max_size=5,
    unique_by=lambda person: person[0].lower(),
)


@given(
    people=PEOPLE, separator=st.sampled_from(",;\t|"), encoding=st.sampled_from(["utf-8", "utf-16"])
)
def test_what_one_exports_another_can_import(people, separator, encoding):
    """Also after a spreadsheet has saved it with other separators or in another encoding."""
    text = export.write(
        [(*person, "student", "2027-01-11") for person in people],
        ["username", "name", "role", "joined"],
    )
    saved = io.StringIO(newline="")
    csv.writer(saved, delimiter=separator).writerows(
        csv.reader(io.StringIO(text.removeprefix("\ufeff"), newline=""))
    )
    for data in (text.encode(), saved.getvalue().encode(encoding)):
        found = roster.read(data)
        assert not found.problems
        assert [(row.username, row.name) for row in found.rows] == people


# --- the command ---


def tables(path, *options):
    out, err = io.StringIO(), io.StringIO()
    call_command("tables", "roster", str(path), *options, stdout=out, stderr=err)
    return out.getvalue(), err.getvalue()


def test_the_command_prints_a_json_object_for_each_person_and_warns_on_standard_error(tmp_path):
    path = tmp_path / "list.csv"
    path.write_bytes(
        "username;name;Gruppe;Matrikelnr;Raum\nzoe;Adler, Zoë;1;007;x\n".encode("cp1252")
    )
    out, err = tables(path, "--json")
    assert [json.loads(line) for line in out.splitlines()] == [
        {
            "username": "zoe",
            "email": "",
            "name": "Adler, Zoë",
            "student_number": "007",
            "first_name": "Zoë",
            "last_name": "Adler",
            "section": "1",
        }
    ]
    assert "warning: These columns were ignored: Raum." in err
    assert tables(path)[0].splitlines() == [
        "username  email  name        student_number  first_name  last_name  section",
        "zoe              Adler, Zoë  007             Zoë         Adler      1",
    ]


@pytest.mark.parametrize("data", [b"", b"username,name\nada,Lovelace, Ada\n", b"%PDF-1.7"])
def test_the_command_fails_where_nothing_can_be_taken(tmp_path, data):
    path = tmp_path / "list.csv"
    path.write_bytes(data)
    with pytest.raises(CommandError, match="Nothing was saved"):
        tables(path)
    with pytest.raises(CommandError, match="No such file"):
        tables(tmp_path / "none.csv")


@pytest.mark.parametrize("line", ["\x1b[1;31mada\x1b[0m,12", "ada,12.0"])
def test_the_traces_of_an_export_are_removed(line):
    [row] = roster.read(f"username,student id\n{line}\n").rows
    assert (row.username, row.student_number) == ("ada", "12")
