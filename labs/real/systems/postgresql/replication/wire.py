"""Decodes streaming replication, and names the WAL records that it carries.

See "Streaming Replication Protocol" in PostgreSQL's manual, and `access/xlogrecord.h` and
`access/xlog_internal.h` in its source. The protocol is big-endian, and the WAL little-endian.
"""

import struct
from collections.abc import Iterator

import msgspec

from labs.real.journal import Journal
from labs.real.proxy import Decoder
from labs.real.systems.postgresql.server import WAL_SEGMENT_BYTES

PAGE_BYTES, PAGE_HEADER_BYTES, SEGMENT_HEADER_BYTES, RECORD_HEADER_BYTES = 8192, 24, 40, 24
RECORDS_NAMED = 4
MANAGERS = {0: "XLOG", 2: "Storage", 8: "Standby", 9: "Heap2", 10: "Heap", 11: "Btree"}
OPERATIONS = {
    (1, 0x00): "COMMIT",
    (1, 0x20): "ABORT",
    (10, 0x00): "Heap INSERT",
    (10, 0x10): "Heap DELETE",
    (10, 0x20): "Heap UPDATE",
    (10, 0x40): "Heap HOT_UPDATE",
    (11, 0x00): "Btree INSERT_LEAF",
}


class Message(msgspec.Struct, frozen=True, array_like=True, tag=True):
    detail: str


class Command(Message, frozen=True): ...


class XLogData(Message, frozen=True): ...


class Keepalive(Message, frozen=True): ...


class StatusUpdate(Message, frozen=True): ...


class Query(Message, frozen=True): ...


class CommandComplete(Message, frozen=True): ...


def lsn(position: int) -> str:
    return f"{position >> 32:X}/{position & 0xFFFFFFFF:X}"


class Records:
    """Follows the WAL from the first page boundary that it is given."""

    def __init__(self) -> None:
        self.position = 0  # of the first byte of `unread`
        self.unread = b""
        self.header = b""  # of the current record, which may continue on the next page
        self.left = 0  # bytes of the current record after its header, with the padding
        self.is_aligned = False

    def names(self, position: int, data: bytes) -> Iterator[str]:
        if position != self.position + len(self.unread):
            self.unread, self.is_aligned = b"", False
            self.position = position
        self.unread += data
        while self.unread:
            room = PAGE_BYTES - self.position % PAGE_BYTES
            if room == PAGE_BYTES:
                if not self._page_header():
                    return
            elif not self.is_aligned:
                self._take(room)
            elif self.left:
                self.left -= len(self._take(min(room, self.left)))
            else:
                self.header += self._take(min(room, RECORD_HEADER_BYTES - len(self.header)))
                if len(self.header) == RECORD_HEADER_BYTES:
                    yield from self._record()

    def _page_header(self) -> bool:
        is_first = self.position % WAL_SEGMENT_BYTES == 0
        size = SEGMENT_HEADER_BYTES if is_first else PAGE_HEADER_BYTES
        if len(self.unread) < size:
            return False
        continued = int.from_bytes(self._take(size)[16:20], "little")
        if not self.is_aligned:
            self.header, self.left, self.is_aligned = b"", _padded(continued), True
        return True

    def _record(self) -> Iterator[str]:
        length, info, manager = struct.unpack("<I12xBB6x", self.header)
        self.header, self.left = b"", _padded(length) - RECORD_HEADER_BYTES
        if self.left < 0:  # zeros fill the rest of a segment after a switch
            self.is_aligned = False
        else:
            yield OPERATIONS.get((manager, info & 0x70)) or MANAGERS.get(manager, "other")

    def _take(self, size: int) -> bytes:
        taken, self.unread = self.unread[:size], self.unread[size:]
        self.position += len(taken)
        return taken


def _padded(size: int) -> int:
    return (size + 7) // 8 * 8


class ReplicationDecoder(Decoder):
    def __init__(self, journal: Journal, caller: str, callee: str) -> None:
        super().__init__(journal, caller, callee)
        self.has_started = self.is_streaming = False
        self.records = Records()

    def decode(self, buffer: bytearray, from_caller: bool) -> Iterator[msgspec.Struct]:
        while True:
            at = int(self.has_started or not from_caller)  # the startup message has no type
            end = at + max(4, int.from_bytes(buffer[at : at + 4]))
            if len(buffer) < end:
                return
            kind, body = bytes(buffer[:at]), bytes(buffer[at + 4 : end])
            del buffer[:end]
            self.has_started = True
            if kind == b"Q" and from_caller:
                self.is_streaming = body.startswith(b"START_REPLICATION")
                yield Command(body[:-1][:60].decode(errors="replace"))
            elif kind == b"d" and self.is_streaming:
                yield from self.streamed(body)

    def streamed(self, body: bytes) -> Iterator[Message]:
        if body.startswith(b"w"):
            start, data = int.from_bytes(body[1:9]), body[25:]
            names = list(self.records.names(start, data))
            if len(names) > RECORDS_NAMED:
                names = [f"{len(names) - 1} records and {names[-1]}"]
            yield XLogData(f"{', '.join(names) or 'WAL'} up to {lsn(start + len(data))}")
        elif body.startswith(b"k"):
            yield Keepalive(f"the WAL ends at {lsn(int.from_bytes(body[1:9]))}")
        elif body.startswith(b"r"):
            written, flushed, applied = struct.unpack_from("!3Q", body, 1)
            if self.journal.state(self.caller)["role"] == "archive":  # which nobody can query
                self.journal.update(self.caller, lsn=lsn(written))
            yield StatusUpdate(
                f"written {lsn(written)}, flushed {lsn(flushed)}, applied {lsn(applied)}"
            )
