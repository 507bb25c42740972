"""How a type describes the form in which authors write its questions. The editor draws the form
from this description, and `written` converts between its values and the question's block.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Literal

type Row = dict[str, str]  # one line of answers, by column
type Options = Mapping[str, str]
Control = Literal[
    "text",
    "select",
    "checks",  # some of the choices, with commas between them
    "moments",  # up to `most` choices, each with a time; `placeholder` is the format of one
    "radio",  # marks the one right row
    "checkbox",  # marks any number of rows
    "rows",  # ids of other rows
]


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """An option of the question, or a column of its answers."""

    name: str
    label: str
    control: Control = "text"
    choices: tuple[tuple[str, str], ...] = ()  # value and label
    initial: str = ""
    further: str | None = None  # replaces `initial` in a row that is added below others
    placeholder: str = ""
    help: str = ""
    most: int = 1
    narrow: bool = False
    group: str = ""  # the heading under which it is folded away
    is_markdown: bool = False  # then the form shows formatted text


FOR_MARKS = Field(
    name="for-marks",
    label="Condition for marks",
    help="Only variants that meet it are dealt for marks. Use it to keep them equally hard.",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rows:
    """The list of answers. A column is a group of `pattern`, or `feedback`, which follows the group
    `last`. Four columns stand for options: `weight` for `:weights:`, `after` for `:before:`,
    `pinned` for `:pinned:`, and the sum of `points` for `:points:`.
    """

    label: str
    noun: str  # one row
    help: str = ""
    columns: tuple[Field, ...]
    initial: int  # empty rows in a new question
    start: str  # as `body_lines.split` takes it
    pattern: re.Pattern[str]
    last: str = "text"
    line: Callable[[int, Row], str]  # of the row with this number, without its feedback

    def has(self, column: str) -> bool:
        return any(one.name == column for one in self.columns)


@dataclass(frozen=True, slots=True, kw_only=True)
class CatalogueEntry:
    """A ready-made question. Choosing it sets these options, and suggests its title as the text."""

    title: str
    topic: str
    options: Options


@dataclass(frozen=True, slots=True, kw_only=True)
class Form:
    """What a type asks for beside the prompt and the options that every question has."""

    about: str = ""  # one sentence about the type
    fields: tuple[Field, ...] = ()
    rows: Rows | None = None
    variant_fields: tuple[Field, ...] = ()  # below the variables, if the type takes any
    catalogue: tuple[CatalogueEntry, ...] = ()


FEEDBACK = Field(name="feedback", label="Feedback", is_markdown=True)
TOLERANCES = (
    Field(name="atol", label="Tolerance", placeholder="0", help="0.5 accepts 9.5 to 10.5 for 10."),
    Field(name="rtol", label="Relative tolerance", placeholder="0", help="0.05 accepts 5 % off."),
)


def select(
    name: str, label: str, choices: Iterable[tuple[str, str]], empty: str = "Choose…"
) -> Field:
    return Field(name=name, label=label, control="select", choices=(("", empty), *choices))
