"""A question as a list or a table has it, before its key is decided."""

from dataclasses import dataclass, field

from lessons.exchange.informal.lines import Line, join_text


@dataclass(slots=True, kw_only=True)
class Choice:
    lines: list[Line]
    label: str = ""  # its letter in lower case, or its number
    marks: set[str] = field(default_factory=set)  # signs of a key, such as "an asterisk"
    is_rejected: bool = False  # struck out, or marked as wrong
    remark: str = ""  # the text after "(correct)"

    @property
    def text(self) -> str:
        return join_text(self.lines)


@dataclass(frozen=True, slots=True)
class StatedKey:
    text: str
    source: str  # for the preview, such as "the list of answers"


@dataclass(slots=True, kw_only=True)
class Draft:
    line: int
    prompt: list[Line]
    number: str = ""
    choices: list[Choice] = field(default_factory=list)
    keys: list[StatedKey] = field(default_factory=list)
    explanation: list[Line] = field(default_factory=list)
    settings: dict[str, str] = field(default_factory=dict)  # type, title, points and category
    notes: list[str] = field(default_factory=list)  # what the instructor should check
    is_row: bool = False  # of a table
    doubt: str = ""  # why the instructor has to pick its key
    fault: str = ""  # why it cannot be imported
