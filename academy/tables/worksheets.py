"""The worksheets of a workbook. A small file can hold a table that fills the memory, so it is
opened under the limits of `lessons.conversion`.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from academy.tables import limits
from academy.tables.problems import Problem, TableRefused
from lessons.conversion import process, workbooks
from lessons.conversion.refusal import Refused


@dataclass(frozen=True, slots=True, kw_only=True)
class Worksheet:
    name: str
    rows: Sequence[tuple[int, list[str]]]  # those that are not empty, with their number


def read(data: bytes, rows_max: int) -> list[Worksheet]:
    """Those that have anything in them, in their order. Raises TableRefused."""
    try:
        sheets = process.run(workbooks.read, data, rows_max, limits.COLUMNS_MAX)
    except process.TooCostly:
        raise refused(
            "This workbook is far too large once it is open.", "only the table."
        ) from None
    except process.Busy as error:
        raise refused(str(error), "a CSV file, which does not have to wait.") from None
    except Refused as error:
        is_locked = str(error) == workbooks.HAS_PASSWORD
        expected = "one without." if is_locked else "one that a spreadsheet opens."
        raise refused(str(error), expected) from None
    return [Worksheet(name=name, rows=rows) for name, rows in sheets]


def refused(what: str, expected: str) -> TableRefused:
    example = "copy the table into a new workbook and save that"
    return TableRefused(Problem(line=1, what=what, expected=expected, example=example))
