"""Text with separators (CSV) as rows, for `academy.tables` and for tables of questions."""

import csv
import io
import re
from collections.abc import Iterator

# The comma is last: it may be a decimal mark, which fits as well where each row has as many.
SEPARATORS = {";": "semicolons", "\t": "tabs", "|": "vertical bars", ",": "commas"}
DECLARED = re.compile(r'"?sep=(?P<separator>[^\r\n])"?[,;|\t]*(\r\n|\r|\n|$)', re.IGNORECASE)
COLOUR = re.compile(r"\x1b\[[0-9;]{0,20}m")  # of a terminal
ROW_LINES_MAX = 200  # a quote that is open for longer was never closed

type Row = tuple[int, list[str]]  # the line on which it begins, and its cells


class Malformed(ValueError):
    def __init__(self, line: int, what: str) -> None:
        super().__init__(what)
        self.line = line


def remove_colours(text: str) -> str:
    return COLOUR.sub("", text) if "\x1b" in text else text


def list_separators(text: str) -> list[str]:
    """Returns those that occur, first the one that a line `sep=;` of Excel declares."""
    declared = DECLARED.match(text)
    first = [declared["separator"]] if declared else []
    body = text[declared.end() :] if declared else text
    return [sign for sign in dict.fromkeys([*first, *SEPARATORS]) if sign in body] or [","]


def open_lines(text: str) -> io.StringIO:
    declared = DECLARED.match(text)
    return io.StringIO(f"\n{text[declared.end() :]}" if declared else text, newline="")


def split_rows(text: str, separator: str) -> Iterator[Row]:
    """Yields the rows that are not empty. Raises Malformed."""
    reader = csv.reader(open_lines(text), delimiter=separator, skipinitialspace=True, strict=True)
    line = 1
    try:
        for cells in reader:
            if any(map(str.strip, cells)):
                yield line, cells
            line = reader.line_num + 1
    except csv.Error as error:
        raise Malformed(line, f"This is not CSV: {error}.") from error


def split_leniently(text: str, separator: str) -> Iterator[Row]:
    """Reads the quotes of a malformed row as text, so that the following rows are not lost."""
    lines, start = list(open_lines(text)), 0
    while start < len(lines):
        window = lines[start : start + ROW_LINES_MAX]
        try:
            reader = csv.reader(window, delimiter=separator, skipinitialspace=True, strict=True)
            cells, length = next(reader), reader.line_num
        except csv.Error, ValueError:
            cells, length = split_malformed(lines[start], separator), 1
        if any(map(str.strip, cells)):
            yield start + 1, cells
        start += length


def split_malformed(line: str, separator: str) -> list[str]:
    sign = re.escape(separator)
    cell = rf' *+"((?:[^"]|"")*)" *+{sign}|([^{sign}]*+){sign}'
    cells = re.findall(cell, line.rstrip("\r\n") + separator)
    return [quoted.replace('""', '"') or bare for quoted, bare in cells]
