"""Prints replies as valkey-cli does in a terminal."""

from collections.abc import Iterator
from typing import Any

from labs.real.systems.valkey.commands import ESCAPES, list_names
from labs.real.systems.valkey.resp import ErrorReply, Status

# valkey-cli prints their replies without quotes.
PLAIN_TEXT = list_names(
    "INFO LOLWUT CLUSTER:INFO,NODES CLIENT:LIST,INFO MEMORY:DOCTOR LATENCY:DOCTOR"
)
SHOWN_AS = {
    **{byte: f"\\x{byte:02x}" for byte in range(256) if not 32 <= byte < 127},
    **{ord(character): f"\\{letter}" for letter, character in ESCAPES.items()},
    **{ord(character): f"\\{character}" for character in '"\\'},
}


def format_reply(reply: Any) -> str:
    if reply is None:
        return "(nil)"
    if isinstance(reply, int):
        return f"(integer) {reply}"
    if isinstance(reply, ErrorReply):
        return f"(error) {reply}"
    if isinstance(reply, Status):
        return str(reply)
    if isinstance(reply, str):
        return f'"{reply.encode(errors="surrogateescape").decode("latin-1").translate(SHOWN_AS)}"'
    width = len(str(len(reply)))
    items = (format_reply(one).replace("\n", "\n" + " " * (width + 2)) for one in reply)
    lines = (f"{number:>{width}}) {item}" for number, item in enumerate(items, 1))
    return "\n".join(lines) or "(empty array)"


def format_raw(reply: Any) -> str:
    if isinstance(reply, list):
        return "\n".join(map(format_raw, reply))
    text = "" if reply is None else str(reply)
    return text.encode(errors="surrogateescape").decode(errors="replace").replace("\r", "").rstrip()


def format_help(name: str, reply: list[Any]) -> str:
    """From the reply to COMMAND DOCS."""
    docs = as_dict(reply[1])
    usage = " ".join([name, *format_arguments(docs)])
    return "\n".join([usage, *(f"{key}: {docs[key]}" for key in ("summary", "since", "group"))])


def format_arguments(parent: dict[str, Any]) -> Iterator[str]:
    for argument in map(as_dict, parent.get("arguments", ())):
        kind, flags = argument["type"], argument.get("flags", ())
        text = ("|" if kind == "oneof" else " ").join(format_arguments(argument))
        text = text or ("" if kind == "pure-token" else argument["name"])
        text += f" [{text} ...]" if "multiple" in flags else ""
        text = f"{argument.get('token', '')} {text}".strip()
        yield f"[{text}]" if "optional" in flags else text


def as_dict(pairs: list[Any]) -> dict[str, Any]:
    return dict(zip(pairs[::2], pairs[1::2], strict=True))
