"""Arguments of actions: a class for each kind, which knows what fits and how that is said.

An `Arg` names its kind, as parameters do, so that a lab declares it as data.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal, Protocol

from labs.engine.errors import ParameterError

SEQ_MAX = 2**53 - 1  # what a browser holds exactly
TIMER_NAME_MAX = 40
NODE_NAME_MAX = 60
NODES_MAX = 500  # in one argument


@dataclass(frozen=True, slots=True, kw_only=True)
class Arg:
    """An argument of an action. Nodes may be named by id or by one of the lab's selectors
    (`leader`); `node` means a server, `process` any node, clients too. A `message` is the seq of
    its event, a `timer` a name in its node. `now` names a field of a snapshot: a form begins with
    its value at that moment. A `document` is a JSON object that `read` checks, as for a parameter.
    """

    name: str
    type: Literal[
        "node", "nodes", "process", "message", "timer", "text", "int", "choice", "document"
    ]
    label: str
    default: Any = None
    unit: str = ""
    choices: tuple[str, ...] = ()
    labels: Mapping[str, str] = field(default_factory=dict, hash=False)  # of its choices
    min: int = 0
    max: int = 0
    max_length: int = 12
    now: str = ""
    read: Callable[[Any], Any] | None = None

    def check(self, value: Any, known: Sequence[str], processes: Sequence[str] = ()) -> Any:
        """The value, or a ParameterError. `known` are the servers' ids and the selectors of this
        run, `processes` all its node ids.
        """
        value = self.default if value is None else value
        if self.read:
            return self.read(value)
        names = tuple(dict.fromkeys((*processes, *known))) if self.type == "process" else known
        kind = KINDS[self.type]
        if not kind.fits(self, value, names):
            expected = kind.expected(self, names)
            raise ParameterError(f"{self.label} must be {expected}; got {str(value)[:60]!r}.")
        return value


def choice_arg(
    name: str, label: str, choices: Sequence[str] | Mapping[str, str], default: str = ""
) -> Arg:
    """Return an argument that is one of `choices`, which may map each value to its label. Its
    default is the first.
    """
    labels = choices if isinstance(choices, Mapping) else {}
    values = tuple(choices)
    default = default or values[0]
    return Arg(
        name=name, type="choice", label=label, default=default, choices=values, labels=labels
    )


def int_arg(name: str, label: str, default: int, min: int, max: int, unit: str = "") -> Arg:
    """Return an argument that is a whole number from `min` to `max`."""
    return Arg(name=name, type="int", label=label, default=default, min=min, max=max, unit=unit)


class Kind(Protocol):
    """`names` are the nodes and selectors that may be named."""

    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool: ...

    def expected(self, arg: Arg, names: Sequence[str]) -> str: ...


class OneNode:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return isinstance(value, str) and value in names

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return "one of " + ", ".join(names)


class SomeNodes:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        if not isinstance(value, list) or not 0 < len(value) <= len(names):
            return False
        return all(isinstance(one, str) and one in names for one in value)

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return "a list of " + ", ".join(names)


class MessageSeq:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return is_whole(value, 1, SEQ_MAX)

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return "the number of a message, as its event has it"


class TimerName:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return is_ascii(value, TIMER_NAME_MAX) and value.isprintable()

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return f"the name of a timer, 1 to {TIMER_NAME_MAX} characters"


class ShortText:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return is_ascii(value, arg.max_length) and value.isalnum()

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return f"1 to {arg.max_length} letters or digits"


class WholeNumber:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return is_whole(value, arg.min, arg.max)

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return f"a whole number from {arg.min} to {arg.max} {arg.unit}".strip()


class Choice:
    def fits(self, arg: Arg, value: Any, names: Sequence[str]) -> bool:
        return value in arg.choices

    def expected(self, arg: Arg, names: Sequence[str]) -> str:
        return "one of " + ", ".join(arg.choices)


KINDS: dict[str, Kind] = {
    "node": OneNode(),
    "nodes": SomeNodes(),
    "process": OneNode(),
    "message": MessageSeq(),
    "timer": TimerName(),
    "text": ShortText(),
    "int": WholeNumber(),
    "choice": Choice(),
}


def names_in(values: Iterable[Any]) -> tuple[str, ...]:
    """All among these values of arguments that could name a node."""
    lists = (value[:NODES_MAX] if isinstance(value, list) else [value] for value in values)
    names = (one for some in lists for one in some if is_ascii(one, NODE_NAME_MAX))
    return tuple(name for name in names if name.isprintable())


def is_whole(value: Any, least: int, most: int) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and least <= value <= most


def is_ascii(value: Any, length_max: int) -> bool:
    return isinstance(value, str) and 0 < len(value) <= length_max and value.isascii()
