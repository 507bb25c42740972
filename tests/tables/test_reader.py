"""The reader of tables: where the headings are, what fits under them, what is refused."""

import codecs
import datetime
import io
import zipfile

import pytest
import xlsxwriter
from hypothesis import given
from hypothesis import strategies as st

from academy import tables
from academy.tables import export, limits

pytestmark = pytest.mark.quick

KNOWN = ("username", "email", "name", "benutzername")
HEADINGS = tables.Headings(
    known=lambda cells: sum(cell.lower() in KNOWN for cell in cells),
    wanted="column username or email",
    example="username,email,name",
)
SHORT = tables.Headings(
    known=HEADINGS.known,
    wanted=HEADINGS.wanted,
    example=HEADINGS.example,
    may_end_early=True,
)
MIA = ["mia", "mia@example.org", "Mia Meier"]
PLAIN = "username,email,name\nmia,mia@example.org,Mia Meier\n"


def read(text, headings=HEADINGS):
    return tables.read(text if isinstance(text, bytes) else text.encode(), headings)


def refused(text, headings=HEADINGS):
    with pytest.raises(tables.TableRefused) as found:
        read(text, headings)
    return list(map(str, found.value.problems))


def cells(table):
    return [row.cells for row in table.rows]


def workbook(*sheets):
    """An .xlsx with these worksheets, each a list of rows."""
    out = io.BytesIO()
    with xlsxwriter.Workbook(out, {"default_date_format": "dd.mm.yyyy"}) as book:
        for rows in sheets:
            sheet = book.add_worksheet()
            for at, row in enumerate(rows):
                sheet.write_row(at, 0, row)
    return out.getvalue()


URN = "urn:oasis:names:tc:opendocument:xmlns"
CELL = '<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>'


def ods(rows):
    written = "".join(
        "<table:table-row>" + "".join(CELL.format(cell) for cell in row) + "</table:table-row>"
        for row in rows
    )
    names = " ".join(f'xmlns:{name}="{URN}:{name}:1.0"' for name in ("office", "table", "text"))
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as file:
        file.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        file.writestr(
            "META-INF/manifest.xml",
            f'<manifest:manifest xmlns:manifest="{URN}:manifest:1.0"/>',
        )
        file.writestr(
            "content.xml",
            f"<office:document-content {names}><office:body><office:spreadsheet>"
            f'<table:table table:name="A">{written}</table:table>'
            "</office:spreadsheet></office:body></office:document-content>",
        )
    return out.getvalue()


# --- CSV ---


@pytest.mark.parametrize("separator", list(",;\t|"))
@pytest.mark.parametrize("ending", ["\n", "\r\n", "\r"])
def test_any_usual_separator_and_line_ending_is_read(separator, ending):
    table = read(PLAIN.replace(",", separator).replace("\n", ending))
    assert cells(table) == [MIA]
    assert (table.line, table.rows[0].line, table.notes) == (1, 2, [])


def test_the_separator_is_the_one_under_which_the_whole_table_fits():
    assert cells(read('username;name\nmia;"Meier, Mia"\nali;Reza, Ali\n')) == [
        ["mia", "Meier, Mia"],
        ["ali", "Reza, Ali"],
    ]


@pytest.mark.parametrize("declared", ["sep=;", '"sep=;"', "SEP=;", "sep=,"])
def test_a_line_that_declares_the_separator_is_no_row(declared):
    table = read(f"{declared}\r\n" + PLAIN.replace(",", ";"))
    assert (cells(table), table.rows[0].line) == ([MIA], 3)


def test_a_declared_separator_may_be_any_sign():
    assert cells(read("sep=~\n" + PLAIN.replace(",", "~"))) == [MIA]


def test_a_title_above_the_headings_is_passed_over_with_a_word():
    table = read("Systems, winter term\n\n" + PLAIN)
    assert (cells(table), table.rows[0].line) == ([MIA], 4)
    assert table.notes == ["Line 1 is above the headings and was ignored: “Systems, winter term”."]


def test_empty_rows_and_empty_columns_at_the_end_are_passed_over():
    assert cells(read("username,email,name,,\n,,,,\nmia,mia@example.org,Mia Meier,,,,,\n\n")) == [
        MIA
    ]


def test_joiners_and_no_break_spaces_belong_to_values_and_not_to_their_edges():
    table = read("\u00a0username\u00a0,name\nali\u200b, علی\u200cرضا\u00a0\nmia,Mia\u00a0Meier\n")
    assert table.heads == ["username", "name"]
    assert cells(table) == [["ali", "علی\u200cرضا"], ["mia", "Mia\u00a0Meier"]]


def test_a_row_begins_on_the_line_where_a_person_finds_it():
    table = read('username,name\nmia,"Mia\nMeier"\nali,Ali\n')
    assert [row.line for row in table.rows] == [2, 4]


def test_a_row_with_more_cells_is_refused_with_the_quotes_it_needs():
    assert refused("username,email,name\nmia,mia@example.org,Meier, Mia\n") == [
        "line 2: This line has 4 cells, and the headings in line 1 have 3. "
        'Expected: quotes around a value that has commas in it. Example: "Meier, Mia"'
    ]
    assert refused("username,a,b\nmia,37,5,80\n")[0].endswith('Example: "37,5"')


def test_a_row_with_fewer_cells_is_refused_or_named():
    text = "username,email,name\nmia\nali,,\n"
    assert "line 2: This line has 1 cell, and the headings in line 1 have 3." in refused(text)[0]
    table = read(text, SHORT)
    assert cells(table) == [["mia", "", ""], ["ali", "", ""]]
    assert table.notes == ["Line 2 is shorter than the headings; the rest counts as empty."]


@pytest.mark.parametrize("headings", [HEADINGS, SHORT])
def test_another_separator_under_the_headings_is_named_once(headings):
    found = refused("username,email,name\nmia;mia@example.org;Mia\nali;;\n", headings)
    assert len(found) == 1
    assert "line 2: This line has semicolons between its cells" in found[0]
    assert "line 1 have commas" in found[0]


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("", "The file is empty."),
        ("\n , ,\n", "The file is empty."),
        ("a,b\n1,2\n", "The first line has no column username or email. It has a, b."),
        ('username\nmia\n"open\nali\n', "line 3: This is not CSV"),
        ("username" + ",x" * 500_000, "more than 1000 cells"),
        ("username\n" + "x\n" * 2001, "line 2002: There are too many lines."),
        ("x" * (limits.UPLOAD.size_bytes + 1), "at most 1 MB."),
    ],
)
def test_what_is_no_table_is_refused(text, said):
    assert said in refused(text)[0]


def test_a_million_commas_are_empty_columns():
    assert read("username" + "," * 1_000_000 + "\nmia\n").heads == ["username"]


@given(
    st.lists(
        st.tuples(st.text("aZé,;|\t'=+\"\n- 1.", min_size=1), st.text("xø'=@", min_size=1)),
        min_size=1,
        max_size=5,
    )
)
def test_what_is_written_can_be_read(rows):
    rows = [(first.strip() or "-", second) for first, second in rows]
    found = read(export.write(rows, ["username", "=1"]))
    assert found.heads == ["username", "=1"]
    assert cells(found) == [list(row) for row in rows]


# --- encodings ---

ZOE = "username;name\r\nzoe;Zoë Müller\r\n"


@pytest.mark.parametrize(
    "data",
    [
        ZOE.encode(),
        ZOE.encode("utf-8-sig"),
        ZOE.encode("utf-16"),
        codecs.BOM_UTF16_BE + ZOE.encode("utf-16-be"),
        ZOE.encode("utf-16-le"),
        ZOE.encode("utf-16-be"),
        ZOE.encode("utf-32"),
        ZOE.encode("utf-32-be"),
    ],
)
def test_unicode_is_read_without_a_word(data):
    table = read(data)
    assert (cells(table), table.notes) == ([["zoe", "Zoë Müller"]], [])


@pytest.mark.parametrize(
    ("name", "encoding"),
    [
        ("Zoë Müller", "cp1252"),
        ("Zoë Müller", "latin-1"),
        ("Hélène Lefèvre", "cp1252"),
        ("Anaïs Martin", "cp1252"),
        ("Małgorzata Wiśniewska", "cp1250"),
        ("Jiří Dvořák", "cp1250"),
        ("Şule Yıldız", "cp1254"),
        ("山田太郎", "cp932"),
        ("Анна Смирнова", "cp1251"),
        ("Begoña Ibáñez", "mac_roman"),
        ("Jürgen Groß", "cp437"),
    ],
)
def test_an_older_encoding_is_a_guess_that_shows_a_name(name, encoding):
    table = read(f"username;name\r\nx;{name}\r\n".encode(encoding))
    assert cells(table) == [["x", name]]
    assert "is a guess" in table.notes[0]
    assert f"“{name}”" in table.notes[0]


def test_a_guess_shows_the_name_that_depends_on_it():
    table = read("username;name\na;Zoë\nb;Małgorzata Wiśniewska\n".encode("cp1250"))
    assert "“Małgorzata Wiśniewska”" in table.notes[0]


@pytest.mark.parametrize("name", ["José Núñez", "Ana Magaña"])
def test_a_name_that_is_too_short_to_guess_is_right_in_the_first_choice(name):
    table = read(f"username;name\r\nx;{name}\r\n".encode("cp1252"))
    assert "is a guess" in table.notes[0] and table.guess.choices[0][1].startswith(name)


def test_a_guess_offers_each_encoding_that_fits_with_its_spelling():
    data = "username;name\na;Søren Kjær\n".encode("cp1252")
    wrong = tables.read(data, HEADINGS, encoding="cp1250")
    assert (cells(wrong), wrong.notes) == ([["a", "Sřren Kjćr"]], [])
    assert wrong.guess.choices[0] == ("cp1252", "Søren Kjær – Western European (Windows-1252)")
    assert cells(tables.read(data, HEADINGS, encoding="rot13")) == cells(read(data))


def test_the_library_gets_the_bytes_of_the_file_once_and_nothing_else(monkeypatch):
    calls, data = [], ZOE.encode("cp1252")
    found = {"encoding": "cp1252"}
    monkeypatch.setattr("chardet.detect", lambda given, **_: calls.append(given) or found)
    read(data)
    assert calls == [data]


# --- workbooks ---


def test_a_workbook_is_read_as_a_person_sees_it():
    data = workbook(
        [
            ["Systems, winter term"],
            [],
            ["username", "name", "points", "number", "on"],
            ["0042", "Zoë", 37.50000001, 12345.0, datetime.date(2026, 1, 2)],
            [7, "Ali", 0.1 + 0.2, True, datetime.datetime(2026, 1, 2, 10, 30)],
        ]
    )
    table = read(data)
    assert (table.line, table.rows[0].line, table.decimal_mark) == (3, 4, ".")
    assert cells(table) == [
        ["0042", "Zoë", "37.5", "12345", "2026-01-02"],
        ["7", "Ali", "0.3", "TRUE", "2026-01-02 10:30:00"],
    ]


def test_the_worksheet_with_headings_is_read_and_the_others_named():
    table = read(workbook([["Notes"]], [["username"], ["mia"]], [["username"], ["ali"], ["bea"]]))
    assert cells(table) == [["mia"]]
    assert table.notes == [
        "The worksheet “Sheet1” was not read.",
        "The worksheet “Sheet3” was not read.",
    ]


def test_a_cell_without_a_heading_is_refused():
    found = refused(workbook([["username", "name"], ["mia", "Mia", "moved"]]))
    assert "line 2: This line has 3 cells" in found[0]


def test_an_opendocument_table_is_read():
    assert cells(read(ods([["username", "email", "name"], MIA]))) == [MIA]


def archive(name, text="x"):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as file:
        file.writestr(name, text)
    return out.getvalue()


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (b"%PDF-1.7\n", "This is a PDF."),
        (b"\x89PNG\r\n\x1a\n\0\0", "This is an image."),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 512, "an old workbook (.xls)"),
        (
            b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0" + "EncryptedPackage".encode("utf-16-le"),
            "a workbook with a password",
        ),
        (
            archive("META-INF/manifest.xml", "<manifest:encryption-data/>"),
            "a workbook with a password",
        ),
        (archive("word/document.xml"), "a Word document"),
        (archive("notes.txt"), "an archive (.zip)"),
        (archive("xl/workbook.xml"), "This workbook is damaged."),
        (b"PK\x03\x04 and no more", "a damaged workbook"),
        (b"\n<!DOCTYPE html><table>", "a web page"),
        (b"username,name\nmia,M\0ia\n", "line 2: This line has characters that are not text."),
        (bytes(range(256)) * 4, "line 1: This line has characters that are not text."),
    ],
)
def test_other_kinds_of_file_are_refused_by_name(data, said):
    assert said in refused(data)[0]


def test_a_workbook_that_fills_the_memory_is_refused():
    """Two cells that stand far apart."""
    out = io.BytesIO()
    with xlsxwriter.Workbook(out) as book:
        sheet = book.add_worksheet()
        sheet.write(0, 0, "username")
        sheet.write(100_000, 16_383, "x")
    assert "far too large once it is open" in refused(out.getvalue())[0]


@pytest.mark.parametrize("declared", [None, 1000])
def test_a_workbook_that_unpacks_to_too_much_is_not_opened(monkeypatch, declared):
    monkeypatch.delattr("academy.tables.worksheets.read")
    out = io.BytesIO(workbook([["username"], ["mia"]]))
    with zipfile.ZipFile(out, "a", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        archive.writestr("xl/worksheets/sheet2.xml", b"<row/>" * 5 * 1024**2)
        archive.filelist[-1].file_size = declared or archive.filelist[-1].file_size
    assert "unpacks to at most 24 MB" in refused(out.getvalue())[0]
