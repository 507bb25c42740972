"""Reads a roster that was typed or pasted: addresses, the recipients of a mail, or the rows of a
spreadsheet. Whatever may be a mistyped address is refused, so that nobody is left out unnoticed.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from academy.classes import roster
from academy.classes.roster_headings import ColumnPositions
from academy.tables import UPLOAD, Problem
from academy.tables.limits import PROBLEMS_MAX, TITLES_MAX
from academy.tables.notes import listed
from academy.tables.reader import clean, shortened

ENTRIES_MAX = 3 * UPLOAD.rows  # lines or addresses, allowing for blank lines and repeats
COLUMNS = ColumnPositions(email=0, name=1, is_sortable=True)
WORD = re.compile(r"""[^\s,;:|<>()\[\]"“”，；、]+""")
PREFIX = re.compile(r"^(?:(?:to|b?cc|from|an|à|para) ?:|[-*•] |\d{1,4}[.)] )", re.IGNORECASE)
NOISE = re.compile(r"mailto:|[\u200b\u200e\u200f\u202a-\u202e\ufeff]", re.IGNORECASE)
NAME_AFTER = re.compile(r"(?<![^\s,;])([^\s,;<@]++@[^\s,;>]++) \(([^()@]++)\)")
CONJUNCTION = re.compile(r"^(?:and also|also|and|&)(?: |$)")
DOMAIN = re.compile(r"\w\.[a-z]{2}")
PUNCTUATION = " \t\xa0,;:|<>()[]\"'“”‘’，；、-–"


def read(text: str) -> roster.Roster:
    """Text with headings is read like a file."""
    lines = NOISE.sub("", text).splitlines()
    if len(text) > roster.BYTES_MAX or has_headings(lines):
        return roster.read(text)
    reader = AddressReader()
    if max(len(lines), text.count("@")) > ENTRIES_MAX:
        reader.add_problem(1, "The text is too long.", f"at most {UPLOAD.rows} addresses.")
        return reader.finish()
    for number, line in enumerate(lines, 1):
        reader.read_line(number, PREFIX.sub("", clean(line)))
        if len(reader.people.problems) >= PROBLEMS_MAX:
            break
    return reader.finish()


def has_headings(lines: list[str]) -> bool:
    for line in lines[: TITLES_MAX + 1]:
        if "@" in line:
            break
        if roster.HEADINGS.known(re.split(r"[\t,;|]", line)):
            return True
    return False


def split_at_addresses(line: str) -> Iterator[tuple[str, str]]:
    """Yields each address with the text before it, and then the rest with an empty address. Mail
    programs often repeat an address as its own name or link, which counts once.
    """
    end, previous = 0, ""
    for word in WORD.finditer(line):
        if "@" in word[0]:
            address = word[0].strip("'‘’.")
            if address != previous:
                yield line[end : word.start()], address
            end, previous = word.end(), address
    yield line[end:], ""


def tidy(text: str) -> str:
    """Strips the separators around a name, but not a bracket that belongs to it."""
    name = CONJUNCTION.sub("", text.strip(PUNCTUATION).lstrip(".")).strip(PUNCTUATION)
    return name + ")" * (name.count("(") > name.count(")"))


@dataclass(slots=True)
class AddressReader:
    people: roster.People = field(default_factory=roster.People)
    ignored: list[str] = field(default_factory=list)  # cells

    def read_line(self, number: int, line: str) -> None:
        line = NAME_AFTER.sub(r"\2 <\1>", line)
        *entries, (rest, _) = split_at_addresses(line)
        if len(entries) == 1 and "<" not in line:
            self.read_row(number, *entries[0], rest)
            return
        for before, address in entries:
            # A name stands right before its address, and anything else lacks an address.
            stray, _, name = before.rpartition(";")
            is_mistyped = DOMAIN.search(name) and ("," in tidy(name) or not name.endswith("<"))
            if is_mistyped or name.rstrip(" '\"<").endswith(","):
                stray, name = before, ""
            self.refuse(number, tidy(stray))
            self.people.add(number, [address, tidy(name)], COLUMNS)
        self.refuse(number, tidy(rest))

    def read_row(self, number: int, before: str, address: str, after: str) -> None:
        """The name is in the first two cells with words before the address, or else after it."""
        separator = "\t" if "\t" in before + after else "[;|]" if '"' in before + after else "[,;|]"
        names: list[str] = []
        for side in (before, after):
            cells = list(filter(None, map(tidy, re.split(separator, side))))
            words = [cell for cell in cells if not re.search(r"\d|^[A-Z]$", cell)]
            names = names or [cell for cell in words if not DOMAIN.search(cell)][:2]
            self.ignored += [cell for cell in cells if cell not in names]
            if separator != "\t":
                self.refuse(number, next(filter(DOMAIN.search, cells), ""))
        self.people.add(number, [address, " ".join(names)], COLUMNS)

    def refuse(self, number: int, text: str) -> None:
        if text:
            self.add_problem(
                number, f"“{shortened(text)}” has no email address.", "one for each student."
            )

    def add_problem(self, number: int, what: str, expected: str) -> None:
        example = "ada@example.org, Grace Hopper <grace@example.org>"
        self.people.problems.append(
            Problem(line=number, what=what, expected=expected, example=example)
        )

    def finish(self) -> roster.Roster:
        rows, problems = self.people.rows, self.people.problems
        if len(rows) > UPLOAD.rows:
            line = rows[UPLOAD.rows].line
            self.add_problem(line, "There are too many addresses.", f"at most {UPLOAD.rows}.")
        if not (rows or problems):
            self.add_problem(1, "There is no email address.", "one for each student.")
        if problems:
            return roster.Roster(problems=problems[:PROBLEMS_MAX])
        notes = list(self.people.notes())
        if self.ignored:
            cells = listed(list(dict.fromkeys(map(shortened, self.ignored))))
            notes.append(f"These cells were ignored: {cells}. To use them, paste the headings too.")
        return roster.Roster(rows=rows, notes=notes)
