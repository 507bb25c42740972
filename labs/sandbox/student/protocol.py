"""The lock-step protocol between the engine and a node's process.

The engine writes one line, `[step, now_us, monotonic_us, kind, ...arguments]`, whose kind is
start, message, timer or run_alone. The process writes one `Answer`, and the engine's time stands
still in between.

An answer is hostile. It has no words for a sender, a time, an operation or a verdict, so a forged
one can do only what the library could have done.
"""

from typing import Annotated, Any

import msgspec

from labs.sandbox.nesting import is_nested_deeper
from labs.sandbox.student import limits
from labs.sandbox.student.library.node import ENTRIES_MAX, LABEL_MAX
from labs.sandbox.student.library.runtime import HINTS_MAX

Name = Annotated[str, msgspec.Meta(pattern=r"\A[\w .:-]{1,40}\Z")]
Number = Annotated[int, msgspec.Meta(ge=0, lt=2**48)]
Index = Annotated[int, msgspec.Meta(gt=-(2**48), lt=2**48)]  # or a term; some count from -1
Label = Annotated[str, msgspec.Meta(max_length=LABEL_MAX)]


class Crash(Exception):
    """The node ended by its own fault. The text is for its author."""


class InvalidSyntax(Crash):
    """The source has a syntax error, or the module does not compile."""

    def __init__(self, text: str, line: int, listing: str) -> None:
        super().__init__(text)
        self.line, self.listing = line, listing


class Record(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    pass


class Effect(Record, tag_field="kind"):
    pass


class Send(Effect, tag="send"):
    dest: Name
    type: Name
    fields: str  # a JSON object
    msg_id: Number | None
    in_reply_to: Number | None


class SetTimer(Effect, tag="timer"):
    name: Name
    delay_us: Annotated[int, msgspec.Meta(ge=1000, lt=2**40)] | None  # None cancels it


class Save(Effect, tag="save"):
    values: dict[str, str]  # JSON that only the node reads; null deletes


class Failure(Record):
    summary: str
    traceback: str
    line: Number
    syntax: bool = False  # the source does not compile


class ShownLog(Record):
    entries: Annotated[tuple[tuple[Index, Label], ...], msgspec.Meta(max_length=ENTRIES_MAX)]
    first: Index
    committed: Index


class Answer(Record):
    step: Number
    effects: list[Send | SetTimer | Save]
    shown: dict[str, str]
    printed: str
    failure: Failure | None
    log: ShownLog | None = None
    hints: Annotated[tuple[str, ...], msgspec.Meta(max_length=HINTS_MAX)] = ()  # all that apply now


_answer = msgspec.json.Decoder(Answer).decode
_fields = msgspec.json.Decoder(dict[str, Any]).decode


def parse(line: bytes, step: int) -> Answer:
    """The answer to this step. Raises Crash for anything else."""
    try:
        answer = _answer(line)
        if len(answer.effects) > limits.EFFECTS_MAX:
            raise Crash(f"It made more than {limits.EFFECTS_MAX} sends, timers and saves at once.")
        for effect in answer.effects:
            if isinstance(effect, Send):
                _check_fields(effect)
    except (msgspec.DecodeError, ValueError, RecursionError) as error:
        raise Crash(f"It broke the protocol: {sanitized(str(error), 200)}.") from None
    if answer.step != step:
        raise Crash(f"It broke the protocol: it answered step {answer.step} in step {step}.")
    return answer


def _check_fields(send: Send) -> None:
    if len(send.fields.encode()) > limits.MESSAGE_BYTES_MAX:
        raise Crash(f"Its message {send.type} has more than {limits.MESSAGE_BYTES_MAX} bytes.")
    fields, brackets = _fields(send.fields), send.fields.count("[") + send.fields.count("{")
    if brackets > limits.MESSAGE_DEPTH_MAX and is_nested_deeper(fields, limits.MESSAGE_DEPTH_MAX):
        raise Crash(f"Its message {send.type} is nested more than {limits.MESSAGE_DEPTH_MAX} deep.")


def sanitized(text: str, length_max: int = limits.TEXT_CHARACTERS_MAX) -> str:
    """Bounded, and without the control characters that a terminal obeys or a database refuses."""
    if len(text) > length_max:
        text = text[: length_max - 1] + "…"
    if text.isprintable():
        return text
    return "".join(one if one.isprintable() or one in "\n\t" else "\ufffd" for one in text)
