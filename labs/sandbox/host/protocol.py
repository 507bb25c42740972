"""The JSON lines between the host and the process of a node. Both sides import this file.

The host sends a `Call` of one handler. The process answers with a `Reply`, which lists what the
handler asked of its context. State travels as the fields that changed, in either direction, and is
decoded to the lab's own types as in a dump.
"""

from functools import cache
from typing import Any, Union

import msgspec

from labs.engine.definition import Lab

Changes = dict[str, msgspec.Raw]  # "disk.log" -> its new value
encode = msgspec.json.Encoder().encode


class Call(msgspec.Struct, array_like=True, tag=True):
    handler: str
    name: str | None  # of the sender or the timer
    body: msgspec.Raw  # null unless it is a message
    now_us: int
    monotonic_us: int
    rng: int
    changes: Changes


class Read(msgspec.Struct, array_like=True, tag=True):
    """The process answers with its `Changes`."""


class Effect(msgspec.Struct, array_like=True):
    """A call of a method of `Context`, and the changes that must be known before it."""

    method: str
    arguments: msgspec.Raw
    changes: Changes


class Reply(msgspec.Struct, array_like=True):
    """If `waits`, the handler needs the result of its last effect, and another reply follows."""

    effects: list[Effect]
    rng: int
    waits: bool = False
    error: str = ""  # what the handler raised


class StateSync:
    """One side's copy of a node's state, and what the other side is known to have."""

    def __init__(self, parts: dict[str, Any]) -> None:
        self.parts = parts  # has the keys "disk" and "memory"
        self.known: dict[str, bytes] = {}

    def changes(self) -> Changes:
        """The fields that the other side does not have. The caller must send them."""
        changed = {}
        for part in ("disk", "memory"):
            state = self.parts[part]
            for field in state.__struct_fields__:
                key, value = f"{part}.{field}", encode(getattr(state, field))
                if self.known.get(key) != value:
                    self.known[key], changed[key] = value, msgspec.Raw(value)
        return changed

    def apply(self, changes: Changes) -> None:
        for key, value in changes.items():
            part, _, field = key.partition(".")
            state = self.parts[part]
            setattr(state, field, _decoders(state.__class__)[field].decode(value))
            self.known[key] = bytes(value)


@cache
def _decoders(struct: type[msgspec.Struct]) -> dict[str, msgspec.json.Decoder[Any]]:
    return {one.name: msgspec.json.Decoder(one.type) for one in msgspec.structs.fields(struct)}


@cache
def body_decoder(lab: Lab) -> msgspec.json.Decoder[Any]:
    """Reads any message of the lab."""
    return msgspec.json.Decoder(Union[tuple(lab.messages)])  # noqa: UP007 - made at run time
