"""Maelstrom's message bodies as messages of the engine.

A student invents the types, so the player knows only four kinds. The fields stay a JSON text,
which no receiver can change.
"""

from typing import Any

import msgspec


class Message(msgspec.Struct, frozen=True, array_like=True, tag=True, tag_field="kind"):
    type: str
    fields: str
    msg_id: int | None = None
    in_reply_to: int | None = None

    def read(self) -> dict[str, Any]:
        return msgspec.json.decode(self.fields, type=dict[str, Any])


class Request(Message, frozen=True):
    pass


class Reply(Message, frozen=True):
    pass


class ErrorReply(Message, frozen=True):
    pass


def message(
    type: str,
    fields: str | dict[str, Any],
    msg_id: int | None = None,
    in_reply_to: int | None = None,
) -> Message:
    text = fields if isinstance(fields, str) else msgspec.json.encode(fields).decode()
    if in_reply_to is not None:
        return (ErrorReply if type == "error" else Reply)(type, text, msg_id, in_reply_to)
    return (Message if msg_id is None else Request)(type, text, msg_id)


LOOKS: dict[type, dict[str, Any]] = {
    kind: {"tone": tone, "shape": shape, "text": "{type} {fields}"}
    for kind, tone, shape in (
        (Message, "append", "arrow"),
        (Request, "client", "square"),
        (Reply, "client", "ring"),
        (ErrorReply, "vote", "diamond"),
    )
}
