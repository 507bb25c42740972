"""Translates between the lock-step protocol and the lines of JSON that a Maelstrom node speaks.

Three destinations are not on the network, and take a message within the same step: `c0` sends
`init` and `topology` at every start, `disk` takes what the node saves, and `player` what it shows.
"""

import json
from typing import Any

from labs.sandbox.student.wasm.guest import Failed

SETUP, INIT_ID, TOPOLOGY_ID = "c0", 1, 2
ENTRIES_MAX, LABEL_MAX, HINTS_MAX = 32, 12, 3  # as in the library of a Python node

encode = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode
decode_first = json.JSONDecoder().raw_decode


class Adapter:
    """One life of one node."""

    def __init__(self, start: dict[str, Any]) -> None:
        self.id, self.nodes, self.topology = start["id"], start["nodes"], start["topology"]
        # A node counts from 1 in every life. On the network its numbers go on, so that a late
        # reply never fits a call of the next life.
        self.msg_id_offset = start["msg_id"]
        self.input, self.output = bytearray(), bytearray()
        self.is_cut_off = False  # by a fast-forward, in which every message is lost
        self.sends: list[tuple[Any, ...]] = []
        self.saved: dict[str, str] = {}
        self.shown: dict[str, str] = {}
        self.log: tuple[Any, ...] | None = None
        self.hints: dict[str, None] = {}
        self.deliver(SETUP, "init", {"node_id": self.id, "node_ids": self.nodes}, INIT_ID)

    def deliver(
        self,
        src: str,
        type: str,
        fields: dict[str, Any],
        msg_id: int | None = None,
        in_reply_to: int | None = None,
    ) -> None:
        body = {**fields, "type": type}
        if msg_id is not None:
            body["msg_id"] = msg_id
        if in_reply_to is not None:
            if in_reply_to <= self.msg_id_offset:
                return
            body["in_reply_to"] = in_reply_to - self.msg_id_offset
        line = encode({"src": src, "dest": self.id, "body": body})
        self.input += f"{line}\n".encode(errors="replace")

    def write(self, data: bytes) -> None:
        """Takes a piece of standard output. Raises Failed."""
        self.output += data
        if b"\n" not in data:
            return
        lines, _, self.output = self.output.rpartition(b"\n")
        # Not line by line: another goroutine may write between a message and its newline.
        text = lines.decode(errors="replace")
        while text := text.lstrip():
            try:
                message, end = decode_first(text)
                self._route(message["dest"], {**message["body"]})
            except ValueError, LookupError, TypeError, OverflowError, RecursionError:
                line = text.partition("\n")[0][:150]
                raise Failed(
                    "Its standard output is only for messages, which have a dest and a body with "
                    f"a type. Log to standard error instead. It wrote: {line}"
                ) from None
            text = text[end:]

    def _route(self, dest: str, body: dict[str, Any]) -> None:
        type = body.pop("type")
        # Go writes 0 for a number that was not set, or leaves out a field that is 0.
        msg_id, in_reply_to = body.pop("msg_id", 0) or None, body.pop("in_reply_to", 0) or None
        if type == "error":
            body.setdefault("code", 0)
        if msg_id is not None:
            msg_id += self.msg_id_offset
        if dest == self.id:
            self.deliver(dest, type, body, msg_id, in_reply_to)
        elif dest == SETUP:
            self._set_up(type, body, in_reply_to)
        elif dest in ("disk", "player"):
            self._keep(dest, type, body)
            if msg_id is not None:
                self.deliver(dest, f"{type}_ok", {}, in_reply_to=msg_id)
        elif not self.is_cut_off:
            self.sends.append(("send", dest, type, encode(body), msg_id, in_reply_to))

    def _set_up(self, type: str, body: dict[str, Any], in_reply_to: int | None) -> None:
        if in_reply_to != INIT_ID:
            return
        if type == "error":
            raise Failed(f"It answered init with an error: {str(body.get('text'))[:200]}")
        if self.topology:
            peers = {id: [other for other in self.nodes if other != id] for id in self.nodes}
            self.deliver(SETUP, "topology", {"topology": peers}, TOPOLOGY_ID)

    def _keep(self, dest: str, type: str, body: dict[str, Any]) -> None:
        match dest, type, body:
            case "disk", "save", {"values": dict(values)}:
                self.saved |= {name: encode(value) for name, value in values.items()}
            case "player", "show", {"values": dict(values)}:
                for name, value in values.items():
                    self.shown[name] = (value if isinstance(value, str) else encode(value))[:1000]
            case "player", "show_log", {"first": int(first), "committed": int(committed)}:
                entries = body["entries"] or []
                last = [(one["term"], one["label"][:LABEL_MAX]) for one in entries[-ENTRIES_MAX:]]
                self.log = (last, first + len(entries) - len(last), committed)
            case "player", "hint", {"text": str(text)}:
                if len(self.hints) < HINTS_MAX:
                    self.hints[text[:200]] = None
            case _:
                raise Failed(f"It sent {dest} a message that it does not know: {str(type)[:40]}.")
