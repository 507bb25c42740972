"""What a node did in each step, beyond the events: for the story of a failure, never for a verdict.

The engine's side knows each step's input and effects, in any language. A Python program also says
which lines ran and which variables changed. That part is hostile, like an `Answer`.
"""

from dataclasses import dataclass, field
from typing import Annotated, Any

import msgspec
from msgspec import Meta

from labs.sandbox.jail import Jail, JailError
from labs.sandbox.student import limits
from labs.sandbox.student.library import traced_guest, variables
from labs.sandbox.student.programs import LIBRARY, PRELOAD, Interrupted, Jailed
from labs.sandbox.student.protocol import Record, Save, Send, SetTimer

Line = Annotated[int, Meta(ge=0, le=limits.SOURCE_BYTES_MAX)]
Text = Annotated[str, Meta(max_length=variables.TEXT_MAX + 2)]
Entries = Annotated[dict[Text, Text], Meta(max_length=variables.ENTRIES_MAX + 1)]
Variable = tuple[Annotated[str, Meta(pattern=r"\A(|\[\]|\{:?\})\Z")], Entries]


class Detail(Record):
    lines: Annotated[list[Line], Meta(max_length=traced_guest.LINES_MAX)] = []
    places: list[tuple[Line, Line]] = []  # of each effect: its line, and that of the caller
    # by name: the line, and the number of effects before it
    loads: Annotated[dict[Text, tuple[Line, Line]], Meta(max_length=traced_guest.LOADS_MAX)] = {}
    # None: it is gone
    changed: Annotated[dict[Text, Variable | None], Meta(max_length=2 * variables.NAMES_MAX)] = {}


@dataclass(slots=True, kw_only=True)
class TracedStep:
    node: str
    t_us: int
    after_seq: int  # the last event before it
    kind: str  # with `arguments`, the input as in `protocol`
    arguments: tuple[Any, ...]
    disk: dict[str, str]  # before it
    effects: list[Send | SetTimer | Save] = field(default_factory=list)
    detail: Detail = field(default_factory=Detail)


class Trace:
    """The steps of all nodes in one run. Raises Interrupted beyond its limits."""

    def __init__(self) -> None:
        self.steps: list[TracedStep] = []
        self.size_bytes = 0

    def begin(self, step: TracedStep) -> None:
        if len(self.steps) >= limits.TRACED_STEPS_MAX:
            raise Interrupted("The run has too many steps to trace.")
        self.steps.append(step)

    def add_detail(self, line: bytes) -> None:
        self.size_bytes += len(line)
        if self.size_bytes > limits.TRACE_BYTES_MAX:
            raise Interrupted("The trace is too large.")
        try:
            self.steps[-1].detail = msgspec.json.decode(line, type=Detail)
        except (ValueError, RecursionError) as error:
            raise Interrupted("The trace is malformed.") from error


class Traced(Jailed):
    def __init__(self, source: str, trace: Trace) -> None:
        super().__init__(source)
        self.trace = trace

    def open_jail(self) -> Jail:
        guest = f"{LIBRARY}.traced_guest"
        return Jail(guest, modules=(LIBRARY,), preload=PRELOAD, limits=limits.TRACED_JAIL)

    def exchange(self, line: bytes) -> bytes:
        try:
            self.jail.send_line(line)
            answer, detail = self.jail.receive_line(), self.jail.receive_line()
        except JailError as error:  # the tracer may be to blame
            raise Interrupted("The traced node ended.") from error
        self.trace.add_detail(detail)
        return answer

    def check_time(self) -> None:
        """Tracing makes a node slower, and decides no verdict."""
