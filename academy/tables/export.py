"""A table as CSV for a spreadsheet.

What begins like a formula gets an apostrophe, so that a spreadsheet shows it and does not run it.
Reading takes the apostrophe off again.
"""

import csv
import io
import re
from collections.abc import Sequence

FORMULA = ("=", "+", "-", "@", "\t", "\r")
GUARDED = re.compile(r"'+[=+\-@\t\r]")


def write(rows: Sequence[Sequence[str]], heads: Sequence[str], separator: str = ",") -> str:
    """With a byte order mark, since Excel reads a file without one as another encoding."""
    out = io.StringIO(newline="")
    writer = csv.writer(out, delimiter=separator)
    writer.writerow(harmless(value) for value in heads)
    writer.writerows([harmless(value) for value in row] for row in rows)
    return "\ufeff" + out.getvalue()


def harmless(value: str) -> str:
    if value == "-":  # no formula, and Moodle's sign for a missing grade
        return value
    return f"'{value}" if value.startswith(FORMULA) or GUARDED.match(value) else value


def plain(value: str) -> str:
    """What `harmless` was given."""
    return value[1:] if GUARDED.match(value) else value
