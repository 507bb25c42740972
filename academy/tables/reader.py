"""From bytes to a table: finds the row of headings, and holds every row under it against them."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice, pairwise

from academy.formats.plurals import counted
from academy.tables import encodings, export, kinds, numbers, worksheets
from academy.tables.limits import COLUMNS_MAX, PROBLEMS_MAX, TITLES_MAX, UPLOAD, Limits
from academy.tables.notes import lines
from academy.tables.problems import Problem, TableRefused
from labs.charsets import Guess
from lessons.conversion import separated
from lessons.conversion.separated import SEPARATORS

# White space and marks of direction, which copying leaves around a value. Joiners stay.
EDGES = "".join(
    map(chr, (*range(33), 0x85, 0xA0, 0x1680, *range(0x2000, 0x200C), 0x200E, 0x200F))
) + ("\u2028\u2029\u202a\u202b\u202c\u202d\u202f\u205f\u2060\u2066\u2067\u2068\u2069\u3000\ufeff")
SHOWN_MAX = 60  # characters of somebody's text in a message


@dataclass(frozen=True, slots=True, kw_only=True)
class Headings:
    """What a caller looks for in a table."""

    known: Callable[
        [Sequence[str]], int
    ]  # how many of these cells are headings that the caller knows
    wanted: str  # for a message: "column username or email"
    example: str
    may_end_early: bool = False  # a row may have fewer cells; a note names it
    may_be_unknown: bool = False  # a preview will ask what the columns are


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    line: int
    cells: Sequence[str]  # as many as there are headings


@dataclass(frozen=True, kw_only=True)
class Table:
    line: int  # of the headings
    heads: Sequence[str]
    rows: Sequence[Row]
    notes: Sequence[str]
    separator: str  # "" in a workbook
    guess: Guess | None = None  # about the encoding

    @cached_property
    def decimal_mark(self) -> str:
        """For `numbers.read`: "," or ".", or "" where the table does not tell."""
        return numbers.mark((cell for row in self.rows for cell in row.cells), self.separator)


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """One way to understand the file: a worksheet, or the text under one separator."""

    rows: Sequence[tuple[int, list[str]]]
    separator: str = ""
    sheet: str = ""
    problem: Problem | None = None


def read(data: bytes, headings: Headings, limits: Limits = UPLOAD, encoding: str = "") -> Table:
    """Raises TableRefused: a table is taken as a whole or not at all."""
    if len(data) > limits.size_bytes:
        most = f"at most {limits.size_bytes // 1024**2} MB."
        raise TableRefused(
            Problem(
                line=1,
                what="The file is too large.",
                expected=most,
                example="one file for each class",
            )
        )
    sources, guess = sources_of(data, limits, encoding)
    candidates = [found for source in sources if (found := Candidate.of(source, headings))]
    if not candidates and headings.may_be_unknown:
        candidates = [found for source in sources if (found := Candidate.of_widest(source))]
    if not candidates:
        raise TableRefused(unknown(sources, headings))
    best = max(candidates, key=Candidate.rank)
    best.checked(headings, limits)
    table = best.table()
    notes = [*(guess.notes if guess else ()), *left_out(sources, best.source), *table.notes]
    return replace(table, notes=notes, guess=guess)


def sources_of(data: bytes, limits: Limits, encoding: str) -> tuple[list[Source], Guess | None]:
    if kinds.kind(data, limits) == "workbook":
        sheets = worksheets.read(data, limits.rows + TITLES_MAX + 1)
        return [Source(rows=sheet.rows, sheet=sheet.name) for sheet in sheets], None
    text, guess = encodings.decode(data, encoding)
    return [split_text(text, separator) for separator in separated.list_separators(text)], guess


def split_text(text: str, separator: str) -> Source:
    """Stops at the first problem. One cell beyond the limit shows that a row goes on."""
    rows, problem = [], None
    try:
        for line, cells in separated.split_rows(text, separator):
            further = islice(filter(str.strip, cells[COLUMNS_MAX:]), 1)
            rows.append((line, [*cells[:COLUMNS_MAX], *further]))
    except separated.Malformed as error:
        expected, example = "quotes that are closed.", '"Lovelace, Ada"'
        problem = Problem(line=error.line, what=str(error), expected=expected, example=example)
    if len(rows) > 2 and rows[0][1][0].startswith("```") and rows[-1][1] == ["```"]:
        rows = rows[1:-1]  # it was copied with its code fence
    return Source(rows=rows, separator=separator, problem=problem)


def left_out(sources: Sequence[Source], taken: Source) -> list[str]:
    others = [source.sheet for source in sources if source.sheet and source is not taken]
    return [f"The worksheet “{name}” was not read." for name in others]


def unknown(sources: Sequence[Source], headings: Headings) -> Problem:
    """No row has headings that the caller knows."""
    begun = [source for source in sources if source.rows]
    if not begun:
        broken = next((source.problem for source in sources if source.problem), None)
        what, expected = "The file is empty.", "a table with headings."
        return broken or Problem(line=1, what=what, expected=expected, example=headings.example)
    source = max(begun, key=lambda source: len(source.rows[0][1]))
    line, cells = source.rows[0]
    if len(trimmed(cells)) > COLUMNS_MAX:
        what = f"This line has more than {COLUMNS_MAX} cells."
        return Problem(
            line=line, what=what, expected="the names of the columns.", example=headings.example
        )
    return report_unknown(line, cells, headings)


def report_unknown(line: int, cells: Sequence[str], headings: Headings) -> Problem:
    got = ", ".join(filter(None, (clean(cell)[:20] for cell in cells[:6])))
    what = f"The first line has no {headings.wanted}. It has {got}."
    return Problem(
        line=line, what=what, expected="the names of the columns.", example=headings.example
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    """A source in which a row of headings was found."""

    source: Source
    at: int  # where in the source's rows the headings stand
    heads: Sequence[str]
    known: int

    @classmethod
    def of(cls, source: Source, headings: Headings) -> Candidate | None:
        for at, (_, cells) in enumerate(source.rows[: TITLES_MAX + 1]):
            heads = trimmed(cells)
            if len(heads) <= COLUMNS_MAX and (known := headings.known(heads)):
                return cls(source=source, at=at, heads=heads, known=known)
        return None

    @classmethod
    def of_widest(cls, source: Source) -> Candidate | None:
        """Titles are narrower than headings, and a row with an address is already a person."""
        rows = [trimmed(cells) for _, cells in source.rows[: TITLES_MAX + 1]]
        heads = max(rows, key=len, default=[])
        if not 0 < len(heads) <= COLUMNS_MAX or "@" in "".join(heads) or not rows[1:]:
            return None
        return cls(source=source, at=rows.index(heads), heads=heads, known=min(len(heads), 2))

    @property
    def body(self) -> Sequence[tuple[int, list[str]]]:
        return self.source.rows[self.at + 1 :]

    def rank(self) -> tuple[int, ...]:
        """The first worksheet wins, but the separator under which the whole table fits."""
        if self.source.sheet:
            return (self.known,)
        misfits = sum(self.ends_early(cells) or self.goes_on(cells) for _, cells in self.body)
        return self.known, self.source.problem is None, -misfits, len(self.heads)

    def ends_early(self, cells: Sequence[str]) -> bool:
        return not self.source.sheet and len(cells) < len(self.heads)

    def goes_on(self, cells: Sequence[str]) -> bool:
        return any(clean(cell) for cell in cells[len(self.heads) :])

    def checked(self, headings: Headings, limits: Limits) -> None:
        """Raises TableRefused where the rows are too many or do not fit the headings."""
        if self.source.problem:
            raise TableRefused(self.source.problem)
        if len(self.body) > limits.rows:
            raise TableRefused(too_long(self.body[limits.rows][0], limits.rows))
        if problems := list(islice(self.misfits(headings), PROBLEMS_MAX)):
            raise TableRefused(*problems)

    def table(self) -> Table:
        return Table(
            line=self.source.rows[self.at][0],
            heads=self.heads,
            rows=[Row(line=line, cells=self.fitted(cells)) for line, cells in self.body],
            notes=[*self.titles(), *self.early()],
            separator=self.source.separator,
        )

    def early(self) -> Iterator[str]:
        early = [line for line, cells in self.body if self.ends_early(cells)]
        if early:
            verb = "is" if len(early) == 1 else "are"
            yield f"{lines(early)} {verb} shorter than the headings; the rest counts as empty."

    def fitted(self, cells: Sequence[str]) -> list[str]:
        width = len(self.heads)
        found = [clean(cell) for cell in cells[:width]]
        return found + [""] * (width - len(found))

    def titles(self) -> Iterator[str]:
        for line, cells in self.source.rows[: self.at]:
            text = shortened(f"{self.source.separator} ".join(filter(None, map(clean, cells))))
            yield f"Line {line} is above the headings and was ignored: “{text}”."

    def misfits(self, headings: Headings) -> Iterator[Problem]:
        """Rows with more or fewer cells than the headings, or with another separator."""
        head_line = self.source.rows[self.at][0]
        for line, cells in self.body:
            if (
                self.ends_early(cells)
                and len(cells) == 1
                and (other := self.other_separator(cells[0]))
            ):
                ours = SEPARATORS.get(self.source.separator, "other signs")
                yield Problem(
                    line=line,
                    what=f"This line has {SEPARATORS[other]} between its cells, "
                    f"and the headings in line {head_line} have {ours}.",
                    expected="one separator in the whole file.",
                    example=headings.example,
                )
                return
            if self.goes_on(cells) or (self.ends_early(cells) and not headings.may_end_early):
                count = max(len(trimmed(cells)), min(len(cells), len(self.heads)))
                yield Problem(
                    line=line,
                    what=f"This line has {counted(count, 'cell')}, "
                    f"and the headings in line {head_line} have {len(self.heads)}.",
                    expected=self.expected(count),
                    example=self.example(cells, headings),
                )

    def other_separator(self, cell: str) -> str:
        return next((one for one in SEPARATORS if one != self.source.separator and one in cell), "")

    def expected(self, count: int) -> str:
        if self.source.sheet:
            return "a heading above each column."
        if count < len(self.heads):
            return "a cell for each heading, which may be empty."
        signs = SEPARATORS.get(self.source.separator, "a separator")
        return f"quotes around a value that has {signs} in it."

    def example(self, cells: Sequence[str], headings: Headings) -> str:
        """The value that was most likely cut in two, in quotes."""
        if self.source.sheet or len(cells) <= len(self.heads):
            return headings.example
        pairs = list(pairwise(cells))
        cut = next((pair for pair in pairs if all(cell.isdecimal() for cell in pair)), pairs[-1])
        space = "" if cut[1].isdecimal() else " "
        return f'"{clean(cut[0])}{self.source.separator}{space}{clean(cut[1])}"'


def trimmed(cells: Sequence[str]) -> list[str]:
    """The cells without white space around them and without the empty ones at the end."""
    found = [clean(cell) for cell in cells]
    while found and not found[-1]:
        found.pop()
    return found


def clean(cell: str) -> str:
    return export.plain(separated.remove_colours(cell).strip(EDGES))


def shortened(text: str) -> str:
    return text if len(text) <= SHOWN_MAX else text[:SHOWN_MAX] + "…"


def too_long(line: int, most: int) -> Problem:
    expected = f"at most {most} lines under the first."
    return Problem(
        line=line,
        what="There are too many lines.",
        expected=expected,
        example="one file for each class",
    )
