"""One reader for the tables that people bring: the bytes of a file in, headings and rows out.

    headings = tables.Headings(known=count_known, wanted="column username", example="username,name")
    try:
        table = tables.read(data, headings)
    except tables.TableRefused as refused:
        show(refused.problems)  # line, what came, what was expected, an example
    else:
        table.heads         # the headings as they were written
        table.rows          # Row(line=3, cells=["mia", "37,5"]), a cell for each heading
        table.notes         # for the person: a guessed encoding, lines and sheets passed over
        table.decimal_mark  # "," or "." where the table tells, for `tables.numbers.read`

`known` gets the cells of a row and says how many of them are headings that the caller knows. The
first row with some is the row of headings. The same count chooses the separator and the worksheet.
A page shows what it took each column for, and lets people change that, with `preview`.

Read are CSV in any usual encoding and with any usual separator, .xlsx and .ods. A file is refused
as a whole: for its kind (`kinds`), its size (`limits`), or rows that do not fit the headings.
The package knows nothing of the site. `export` writes what `read` reads. `manage.py tables` prints
what a caller understood; the caller declares a function for it (`parse_table`).
"""

from academy.tables.limits import UPLOAD, Limits
from academy.tables.parsed_table import ParsedTable
from academy.tables.problems import Problem, TableRefused
from academy.tables.reader import Headings, Row, Table, read

__all__ = [
    "UPLOAD",
    "Headings",
    "Limits",
    "ParsedTable",
    "Problem",
    "Row",
    "Table",
    "TableRefused",
    "read",
]
