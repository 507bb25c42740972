"""What the reader takes at most. Reaching a limit is a refusal that names it."""

from dataclasses import dataclass

COLUMNS_MAX = 1_000
TITLES_MAX = 20  # lines with text that may stand above the headings
PROBLEMS_MAX = 50  # shown at once


@dataclass(frozen=True, slots=True, kw_only=True)
class Limits:
    size_bytes: int
    rows: int  # under the headings

    @property
    def unpacked_bytes(self) -> int:
        """Of a workbook. Its XML is many times as large as the same table in a CSV file."""
        return min(UNPACKED_FACTOR * self.size_bytes, WORKBOOK_OPEN_BYTES)


FILE_BYTES_MAX = 32 * 1024 * 1024  # of any table
UPLOAD = Limits(size_bytes=1024 * 1024, rows=2_000)

# A small workbook can hold far more than its size tells.
UNPACKED_FACTOR = 24
WORKBOOK_OPEN_BYTES = 256 * 1024 * 1024
