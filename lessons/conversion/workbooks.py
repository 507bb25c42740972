"""The cells of an .xlsx or .ods workbook as people read them, for `academy.tables` and for
tables of questions.
"""

import datetime
import io
import re
import zipfile
from collections.abc import Iterator, Mapping
from decimal import Decimal
from xml.etree import ElementTree

import python_calamine

from lessons.conversion.refusal import Refused

HAS_PASSWORD = "This is a workbook with a password."  # noqa: S105
DECIMALS_MAX = 6  # beyond them stands what calculating left: 37.50000001
# A student number is often stored as 12345 with a format that shows it as 0012345.
PADDING = re.compile(r"(0{2,})(;.*)?")
PADDED = re.compile(r"0[0-9]+")
CELL = re.compile(r"([A-Z]+)([0-9]+)")
PERCENT = -1  # in place of a width
PERCENT_FORMATS = ("9", "10")  # the ids of those that Excel has built in

type Widths = dict[tuple[int, int], int]  # the digits that a cell shows, by row and column from 1
type Sheets = list[tuple[str, list[tuple[int, list[str]]]]]  # each name, with its numbered rows


def read(data: bytes, rows_max: int, columns_max: int, as_typed: bool = False) -> Sheets:
    """Leaves out empty rows and sheets. With `as_typed`, numbers keep all their decimals. Raises
    Refused.
    """
    try:
        return sheets_of(data, rows_max, columns_max, as_typed)
    except python_calamine.PasswordError:
        raise Refused(HAS_PASSWORD) from None
    except MemoryError:
        raise
    except BaseException as error:  # a panic in calamine is no Exception
        if str(error).startswith("Cell limit exceeded"):  # which has no class of its own
            raise MemoryError from None
        raise Refused("This workbook is damaged.") from None


def sheets_of(data: bytes, rows_max: int, columns_max: int, as_typed: bool) -> Sheets:
    workbook, widths = python_calamine.load_workbook(io.BytesIO(data)), padded_cells(data)
    sheets = []
    for sheet in workbook.sheets_metadata:
        if sheet.typ == python_calamine.SheetTypeEnum.WorkSheet:
            cells = workbook.get_sheet_by_name(sheet.name, load_merged_cells=False)
            rows = list(rows_of(cells, widths.get(sheet.name, {}), rows_max, columns_max, as_typed))
            sheets += [(sheet.name, rows)] if rows else []
    return sheets


def rows_of(
    sheet: python_calamine.CalamineSheet,
    widths: Widths,
    rows_max: int,
    columns_max: int,
    as_typed: bool,
) -> Iterator[tuple[int, list[str]]]:
    """One row and one column more than are of interest tell that there are more."""
    left = rows_max + 1
    first_column = sheet.start[1] + 1 if sheet.start else 1
    for line, cells in enumerate(sheet.iter_rows(), 1):
        while cells and cells[-1] == "":
            cells.pop()
        if cells:
            placed = enumerate(cells[: columns_max + 1], first_column)
            yield (
                line,
                [text(cell, widths.get((line, column), 0), as_typed) for column, cell in placed],
            )
            left -= 1
        if not left:
            return


def text(value: object, width: int = 0, as_typed: bool = False) -> str:
    if isinstance(value, bool):
        return "TRUE" if value else "FALSE"
    if isinstance(value, int | float):
        if width == PERCENT:
            return f"{value * 100:.15g}%"
        written = format(Decimal(f"{value:.15g}"), "f") if as_typed else number(value)
        return written.zfill(width) if written.isdecimal() else written
    if isinstance(value, datetime.datetime):
        return value.isoformat(" ", "auto").removesuffix(" 00:00:00")
    return str(value)


def number(value: float) -> str:
    written = format(round(Decimal(repr(value)), DECIMALS_MAX), "f")
    return (written.rstrip("0").rstrip(".") if "." in written else written) or "0"


def padded_cells(data: bytes) -> dict[str, Widths]:
    """The cells that show leading zeros, by worksheet. calamine does not tell number formats."""
    archive = zipfile.ZipFile(io.BytesIO(data))
    try:
        if "content.xml" in archive.namelist():
            tables = parsed(archive, "content.xml").iterfind(".//{*}table")
            return {attribute(table, "name"): dict(padded_in_ods(table)) for table in tables}
        return dict(padded_in_xlsx(archive))
    except KeyError, ValueError, ElementTree.ParseError:
        return {}  # the values can be read without their formats


def parsed(archive: zipfile.ZipFile, part: str) -> ElementTree.Element:
    return ElementTree.fromstring(archive.read(part))  # noqa: S314 - this process is bounded


def attribute(element: ElementTree.Element, name: str) -> str:
    """In whichever namespace."""
    return next((value for key, value in element.items() if key.endswith(f"}}{name}")), "")


def padded_in_xlsx(archive: zipfile.ZipFile) -> Iterator[tuple[str, Widths]]:
    styles = parsed(archive, "xl/styles.xml")
    formats = {
        one.get("numFmtId"): len(zeros[1])
        for one in styles.iterfind("{*}numFmts/{*}numFmt")
        if (zeros := PADDING.fullmatch(one.get("formatCode", "")))
    }
    own = styles.iterfind("{*}numFmts/{*}numFmt")
    ids = [form.get("numFmtId") for form in own if form.get("formatCode", "").endswith("0%")]
    formats |= dict.fromkeys([*PERCENT_FORMATS, *ids], PERCENT)
    by_style = {
        str(at): formats.get(style.get("numFmtId"), 0)
        for at, style in enumerate(styles.iterfind("{*}cellXfs/{*}xf"))
    }
    if not any(by_style.values()):
        return
    targets = {
        one.get("Id"): one.get("Target", "")
        for one in parsed(archive, "xl/_rels/workbook.xml.rels")
    }
    for sheet in parsed(archive, "xl/workbook.xml").iterfind("{*}sheets/{*}sheet"):
        target = targets[attribute(sheet, "id")]
        part = target[1:] if target.startswith("/") else f"xl/{target}"
        yield sheet.get("name", ""), dict(styled(parsed(archive, part), by_style))


def styled(
    sheet: ElementTree.Element, by_style: Mapping[str, int]
) -> Iterator[tuple[tuple[int, int], int]]:
    for cell in sheet.iterfind(".//{*}c"):
        width, place = by_style.get(cell.get("s", "0")), CELL.fullmatch(cell.get("r", ""))
        if width and place:
            column = sum(26**at * (ord(sign) - 64) for at, sign in enumerate(reversed(place[1])))
            yield (int(place[2]), column), width


def padded_in_ods(table: ElementTree.Element) -> Iterator[tuple[tuple[int, int], int]]:
    """A cell has the text that it shows beside its value."""
    line = 1
    for row in table.iterfind(".//{*}table-row"):
        column = 1
        for cell in row:
            shown = "".join(cell.itertext()).strip()
            repeats = int(attribute(cell, "number-columns-repeated") or 1)
            if PADDED.fullmatch(shown):
                yield from (((line, at), len(shown)) for at in range(column, column + repeats))
            elif attribute(cell, "value-type") == "percentage":
                yield from (((line, at), PERCENT) for at in range(column, column + repeats))
            column += repeats
        line += int(attribute(row, "number-rows-repeated") or 1)
