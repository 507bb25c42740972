"""A node's global variables as short texts, in JSON's words and without needless quotes.

Only exact built-in types and the fields of the node's own classes are read, so no `__repr__` or
other method of the node runs. Anything else is shown by the name of its type.
"""

from collections import deque
from enum import Enum
from itertools import islice
from types import FunctionType, MemberDescriptorType

from labs.sandbox.student.library.messages import Message

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Collection, Iterator
    from typing import Any

    Variable = tuple[str, dict[str, str]]  # its brackets, or "" for one value; its entries

NAMES_MAX = 100
NAME_MAX = 60  # characters
ENTRIES_MAX = 200  # of one variable
TEXT_MAX = 240  # characters of one entry
DEPTH_MAX = 6
WORDS = {None: "null", True: "true", False: "false"}
BRACKETS = {dict: "{:}", list: "[]", tuple: "[]", deque: "[]", set: "{}", frozenset: "{}"}
CONTAINERS = tuple(BRACKETS)


def clip(text: str, length_max: int = TEXT_MAX) -> str:
    return text if len(text) <= length_max else text[: length_max - 1] + "…"


class Reader:
    """`modules` are the names of the node's own."""

    def __init__(self, modules: Collection[str] = ()) -> None:
        self.modules = modules

    def read(self, namespace: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, Variable]]:
        """The fields of an object are variables of their own, such as `state.term`. Functions,
        timers and the like are left out.
        """
        for name, value in list(namespace.items()):
            if type(name) is not str or name.startswith("__"):
                continue
            name = clip(prefix + name, NAME_MAX)
            if (fields := self._list_fields(value)) and prefix.count(".") < 2:
                yield from islice(self.read(fields, f"{name}."), NAMES_MAX)
            elif base := find_container(value):
                entries = self._spell_all(value, base, 0, ENTRIES_MAX * TEXT_MAX)
                if not entries or not all(text.startswith("<") for text in entries.values()):
                    yield name, (BRACKETS[base], entries)
            elif not (text := self.spell(value)).startswith("<"):
                yield name, ("", {"": text})

    def spell(self, value: Any, depth: int = 0) -> str:
        kind = type(value)
        if value is None or kind is bool:
            return WORDS[value]
        if kind is str:  # "5" must differ from 5
            text = clip(value)
            return text if text.isidentifier() and text not in WORDS.values() else f'"{text}"'
        if kind is float or (kind is int and value.bit_length() < 512):
            return repr(value)
        if depth > DEPTH_MAX:
            return "…"
        if base := find_container(value):
            brackets = BRACKETS[base]
            return clip(join(brackets, self._spell_all(value, base, depth, TEXT_MAX)))
        if kind is Message:
            return f"({self.spell(value.body.get('type'))} from {self.spell(value.src)})"
        if kind is FunctionType:
            return f"<{clip(value.__name__, NAME_MAX)}>"
        fields = self._list_fields(value, of_enum=True)
        if issubclass(kind, Enum):
            return self.spell(fields.get("_name_"), depth + 1)
        name = clip(kind.__name__, NAME_MAX)
        return clip(name + self.spell(fields, depth + 1)) if fields else f"<{name}>"

    def _spell_all(self, value: Any, base: Any, depth: int, room: int) -> dict[str, str]:
        """By key, index or member. A variable keeps its last entries, where a log changes."""
        skipped = max(0, base.__len__(value) - ENTRIES_MAX) if room > TEXT_MAX else 0
        items = dict.items(value) if base is dict else enumerate(base.__iter__(value))
        entries = {"…": "…"} if skipped else {}
        for key, item in islice(items, skipped, None):
            if room < 0:
                break
            text = self.spell(item, depth + 1)
            entries[text if BRACKETS[base] == "{}" else self.spell(key, DEPTH_MAX - 1)] = text
            room -= len(text) + 2
        if BRACKETS[base] == "{}":
            return {text: text for text in sorted(entries, key=lambda text: (len(text), text))}
        return entries

    def _list_fields(self, value: Any, of_enum: bool = False) -> dict[str, Any]:
        kind = type(value)
        is_own = kind.__module__ in self.modules or kind.__name__ == "SimpleNamespace"
        if not is_own or (issubclass(kind, Enum) and not of_enum):
            return {}
        fields = {}
        for name, slot in (one for base in kind.__mro__ for one in vars(base).items()):
            if type(slot) is MemberDescriptorType or name == "__dict__":
                try:
                    fields[name] = object.__getattribute__(value, name)
                except AttributeError:  # an empty slot
                    continue
        return dict(fields.pop("__dict__", {})) | fields


def find_container(value: Any) -> Any:
    kind = type(value)
    if kind in BRACKETS:
        return kind
    if issubclass(kind, CONTAINERS):
        return next(base for base in CONTAINERS if issubclass(kind, base))
    return None


def join(brackets: str, entries: dict[str, str]) -> str:
    parts = (f"{key}: {text}" if ":" in brackets else text for key, text in entries.items())
    return brackets[:1] + ", ".join(parts) + brackets[-1:]
