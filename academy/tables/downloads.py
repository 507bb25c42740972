"""Tables for people to take home, in the three forms that spreadsheets open correctly.

Excel reads CSV by the country that its computer is set to. Where the comma is the decimal mark,
semicolons separate, and a file with commas opens as one column. So there are two forms of CSV, and
a workbook, which opens the same everywhere.
"""

import io
from collections.abc import Callable, Sequence
from decimal import Decimal

from django.http import HttpRequest, HttpResponse

from academy.tables import export

WIDTH_MAX = 300  # pixels of a column


class Share(Decimal):
    """A part of 1. A workbook shows it as a percentage; CSV has the number of percent."""


Cell = str | Decimal
type Heads = Sequence[str]
type Rows = Sequence[Sequence[Cell]]


def download(
    request: HttpRequest, name: str, heads: Heads, rows: Rows, form: str = ""
) -> HttpResponse:
    """In the form that `form` or `?as=` names: xlsx, semicolons, or else CSV with commas."""
    write, ending, content_type = FORMS.get(form or request.GET.get("as", ""), FORMS["csv"])
    headers = {"Content-Disposition": f'attachment; filename="{name}.{ending}"'}
    return HttpResponse(write(heads, rows), content_type=content_type, headers=headers)


def with_commas(heads: Heads, rows: Rows) -> str:
    return export.write([[text(cell) for cell in row] for row in rows], heads)


def with_semicolons(heads: Heads, rows: Rows) -> str:
    """For where the comma is the decimal mark."""
    return export.write([[text(cell, ",") for cell in row] for row in rows], heads, separator=";")


def text(cell: Cell, decimal_mark: str = ".") -> str:
    """A number without an exponent and without zeros at the end."""
    if isinstance(cell, str):
        return cell
    written = f"{cell * 100 if isinstance(cell, Share) else cell:f}"
    shortest = written.rstrip("0").rstrip(".") if "." in written else written
    return shortest.replace(".", decimal_mark)


def workbook(heads: Heads, rows: Rows) -> bytes:
    """A worksheet whose headings and first column stay in view.

    Text is stored as text, so nothing that somebody wrote is a formula or a link.
    """
    import xlsxwriter  # slow to import, and seldom needed

    out = io.BytesIO()
    with xlsxwriter.Workbook(out, {"in_memory": True}) as book:
        bold, percent = book.add_format({"bold": True}), book.add_format({"num_format": "0.00%"})
        sheet = book.add_worksheet()
        for at, head in enumerate(heads):
            sheet.write_string(0, at, head, bold)
        for line, row in enumerate(rows, 1):
            for at, cell in enumerate(row):
                if isinstance(cell, str):
                    sheet.write_string(line, at, cell)
                else:
                    sheet.write_number(line, at, cell, percent if isinstance(cell, Share) else None)
        sheet.freeze_panes(1, 1)
        sheet.autofit(WIDTH_MAX)
    return out.getvalue()


type Writer = Callable[[Heads, Rows], str | bytes]
CSV = "text/csv; charset=utf-8"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
FORMS: dict[str, tuple[Writer, str, str]] = {
    "csv": (with_commas, "csv", CSV),
    "semicolons": (with_semicolons, "csv", CSV),
    "xlsx": (workbook, "xlsx", XLSX),
}
