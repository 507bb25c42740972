"""Decodes the Raft messages between etcd 3.4's members (its package `rafthttp`).

A member opens two streams to each peer, and the messages come back in the chunked HTTP responses:

    /raft/stream/message/ID   8 bytes of length, then a protobuf message
    /raft/stream/msgapp/ID    a type byte: 0 keep-alive, 1 entries that continue the last MsgApp,
                              2 a whole message

While a stream is down, each message is the body of a `POST /raft`.
"""

import re
from collections.abc import Iterator
from typing import Any

import msgspec

from labs.real.journal import Journal
from labs.real.proxy import Decoder

TYPE, FROM, TERM, INDEX, ENTRIES, COMMIT, REJECT = 1, 3, 4, 6, 7, 8, 10  # fields of raftpb.Message
ENTRY_TYPE, ENTRY_DATA = 1, 4
PUT, DELETE, LEASE_GRANT, LEASE_REVOKE = 4, 5, 8, 9  # fields of InternalRaftRequest
FIRST_AUTH_FIELD = 1000
CONTENT_LENGTH = re.compile(rb"content-length: *(\d+)", re.IGNORECASE)


class Message(msgspec.Struct, frozen=True, array_like=True):
    term: int
    detail: str


# Named as in etcd's source and logs, by their number in raftpb.MessageType.
MESSAGES: dict[int, Any] = {
    number: msgspec.defstruct(name, [], bases=(Message,), tag=name, frozen=True)
    for number, name in {
        2: "MsgProp",
        3: "MsgApp",
        4: "MsgAppResp",
        5: "MsgVote",
        6: "MsgVoteResp",
        7: "MsgSnap",
        8: "MsgHeartbeat",
        9: "MsgHeartbeatResp",
        14: "MsgTimeoutNow",
        15: "MsgReadIndex",
        16: "MsgReadIndexResp",
        17: "MsgPreVote",
        18: "MsgPreVoteResp",
    }.items()
}
PROP, APP, APP_RESP, HEARTBEAT, VOTE_RESPONSES = 2, 3, 4, 8, (6, 18)


class RaftDecoder(Decoder):
    def __init__(self, journal: Journal, caller: str, callee: str) -> None:
        super().__init__(journal, caller, callee)
        self.path = b""  # of the latest request
        self.is_streaming = False
        self.body = bytearray()  # of the stream, without the HTTP chunks' framing
        self.term = self.index = 0  # of the last MsgApp

    def decode(self, buffer: bytearray, from_caller: bool) -> Iterator[msgspec.Struct]:
        if from_caller:
            yield from self.requests(buffer)
        elif not self.path.startswith(b"/raft/stream/"):
            buffer.clear()
        elif self.is_streaming or self.take_head(buffer):
            self.take_chunks(buffer)
            yield from self.appends() if b"/msgapp" in self.path else self.messages()

    def requests(self, buffer: bytearray) -> Iterator[Message]:
        while (end := buffer.find(b"\r\n\r\n") + 4) >= 4:
            found = CONTENT_LENGTH.search(buffer[:end])
            size = int(found[1]) if found else 0
            if len(buffer) < end + size:
                return
            self.path, body = bytes(buffer[:end].split()[1]), bytes(buffer[end : end + size])
            del buffer[: end + size]
            if self.path == b"/raft":
                yield from self.described(body)

    def take_head(self, buffer: bytearray) -> bool:
        if (end := buffer.find(b"\r\n\r\n")) >= 0:
            self.is_streaming = buffer.split()[1] == b"200"
            del buffer[: end + 4 if self.is_streaming else len(buffer)]
        return self.is_streaming

    def take_chunks(self, buffer: bytearray) -> None:
        while (end := buffer.find(b"\r\n")) >= 0:
            size = int(buffer[:end], 16)
            if size < 0 or len(self.body) + size > 1 << 20:
                raise ValueError("The chunk is too long.")
            if len(buffer) < end + size + 4:
                return
            self.body += buffer[end + 2 : end + 2 + size]
            del buffer[: end + size + 4]

    def messages(self) -> Iterator[Message]:
        while found := sized(self.body, 0):
            del self.body[: found[1]]
            yield from self.described(found[0])

    def appends(self) -> Iterator[Message]:
        body = self.body
        while body:
            if body[0] == 0:
                del body[:1]
            elif body[0] == 2 and (found := sized(body, 1)):
                del body[: found[1]]
                yield from self.described(found[0])
            elif body[0] == 1 and (entries := self.take_entries()) is not None:
                yield self.append(self.term, self.index, entries)
            else:
                return

    def take_entries(self) -> list[bytes] | None:
        """A count, each entry with its length, and the commit index. None if some are missing."""
        entries, at = [], 9
        for _ in range(int.from_bytes(self.body[1:9])):
            if not (found := sized(self.body, at)):
                return None
            entries.append(found[0])
            at = found[1]
        if len(self.body) < at + 8:
            return None
        del self.body[: at + 8]
        return entries

    def append(self, term: int, index: int, entries: list[bytes]) -> Message:
        self.term, self.index = term, index + len(entries)
        detail = f"index {self.index}: {request_in(entries[-1])}" if entries else "new commit index"
        made: Message = MESSAGES[APP](term, detail)
        return made

    def described(self, data: bytes) -> Iterator[Message]:
        pairs = list(fields(data))
        last, entries = dict(pairs), [value for number, value in pairs if number == ENTRIES]
        kind, term, index = (int(last.get(number, 0)) for number in (TYPE, TERM, INDEX))
        if not last.get(FROM) or kind not in MESSAGES:  # a keep-alive has no sender
            return
        if kind == APP:
            yield self.append(term, index, entries)
            return
        detail = ""
        if kind in VOTE_RESPONSES:
            detail = "refused" if last.get(REJECT) else "granted"
        elif kind == APP_RESP:
            detail = f"{'refused' if last.get(REJECT) else 'stored up to'} index {index}"
        elif kind == HEARTBEAT:
            detail = f"commit index {int(last.get(COMMIT, 0))}"
        elif kind == PROP and entries:
            detail = request_in(entries[-1])
        yield MESSAGES[kind](term, detail)


def sized(buffer: bytearray, at: int) -> tuple[bytes, int] | None:
    """What follows 8 bytes of length, and where it ends. None if it is incomplete."""
    end = at + 8 + int.from_bytes(buffer[at : at + 8])
    return (bytes(buffer[at + 8 : end]), end) if len(buffer) >= end else None


def request_in(entry: bytes) -> str:
    """What a log entry does, in a few words."""
    found = dict(fields(entry))
    if found.get(ENTRY_TYPE):
        return "membership change"
    if not found.get(ENTRY_DATA):
        return "empty entry"
    request = dict(fields(found[ENTRY_DATA]))
    for number, form in ((PUT, "put {} {}"), (DELETE, "del {}")):
        if isinstance(request.get(number), bytes) and 2 not in request:  # the v2 store has a method
            parts = dict(fields(request[number]))
            return form.format(
                *(parts.get(one, b"")[:24].decode(errors="replace") for one in (1, 2))
            )
    for number, words in ((LEASE_GRANT, "lease grant"), (LEASE_REVOKE, "lease revoke")):
        if isinstance(request.get(number), bytes):
            return words
    return "users and roles" if max(request) >= FIRST_AUTH_FIELD else "cluster metadata"


def fields(data: bytes) -> Iterator[tuple[int, Any]]:
    """The numbers and values of a protobuf message's fields. Raises ValueError or IndexError."""
    at = 0
    while at < len(data):
        key, at = varint(data, at)
        if key & 7 not in (0, 2):
            raise ValueError("Raft messages have only integers and bytes.")
        value, at = varint(data, at)
        if key & 7 == 0:
            yield key >> 3, value
        else:
            yield key >> 3, data[at : at + value]
            at += value


def varint(data: bytes, at: int) -> tuple[int, int]:
    value = 0
    for shift in range(0, 70, 7):
        value, at = value | (data[at] & 0x7F) << shift, at + 1
        if data[at - 1] < 0x80:
            return value, at
    raise ValueError("A varint has at most ten bytes.")
