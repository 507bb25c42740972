"""Decodes what Valkey's servers and Sentinels send to each other.

Commands and replies are RESP. After `PSYNC` the connection turns round: the primary may send a
snapshot, and then streams its writes. The cluster bus is binary, and each message begins with
`RCmb`, its length, a version, a port and its type.

Only the commands named here are shown, so the password in `AUTH` never is.
"""

import struct
import time
from collections.abc import Iterator
from typing import Any

import msgspec

from labs.real.journal import Journal
from labs.real.proxy import Decoder
from labs.real.systems.valkey import resp

DETAIL_MAX = 80
REPEAT_S = 1  # Sentinels repeat themselves ten times a second while a link is cut
BUS_HEAD = struct.Struct(">4sI4xH2x")  # signature, length, type
BUS_EPOCH = struct.Struct(">Q")  # follows the head in messages of these types
BUS_TYPES = {
    0: "PING",
    1: "PONG",
    2: "MEET",
    3: "FAIL",
    5: "FAILOVER_AUTH_REQUEST",
    6: "FAILOVER_AUTH_ACK",
    7: "UPDATE",
}
ROUTINE = ("PING", "PONG", "PUBLISH", "REPLCONF ACK", "Request")
OTHERS = ("PSYNC", "FULLRESYNC", "CONTINUE", "Write", "IS-MASTER-DOWN", "Vote", "REPLICAOF")


class Message(msgspec.Struct, frozen=True, array_like=True):
    detail: str


KINDS: dict[str, Any] = {
    name: msgspec.defstruct(name, [], bases=(Message,), tag=name, frozen=True)
    for name in dict.fromkeys((*ROUTINE, *OTHERS, *BUS_TYPES.values(), "RESTORE", "Reply"))
}
MESSAGES = {kind: {"text": "{detail}", "routine": name in ROUTINE} for name, kind in KINDS.items()}


def message(kind: str, *words: object) -> Message:
    made: Message = KINDS[kind](" ".join(map(str, words))[:DETAIL_MAX])
    return made


class RespDecoder(Decoder):
    def __init__(self, journal: Journal, caller: str, callee: str) -> None:
        super().__init__(journal, caller, callee)
        self.is_replication = self.awaits_snapshot = False
        self.snapshot_end: bytes | int = 0  # its closing mark, or how many bytes are left
        self.shown: dict[type, tuple[Message, float]] = {}  # the latest of each kind

    def decode(self, buffer: bytearray, from_caller: bool) -> Iterator[Message]:
        while from_caller or self.skip_snapshot(buffer):
            del buffer[: len(buffer) - len(buffer.lstrip(b"\n"))]  # keep-alives
            try:
                value, end = resp.parse(buffer)
            except resp.Incomplete:
                return
            del buffer[:end]
            found = self.command(value) if from_caller else self.reply(value)
            if found and not (from_caller and self.is_repetition(found)):
                yield found

    def is_repetition(self, found: Message) -> bool:
        latest, at = self.shown.get(type(found), (None, 0))
        if found == latest and time.monotonic() - at < REPEAT_S:
            return True
        self.shown[type(found)] = found, time.monotonic()
        return False

    def command(self, words: list[str]) -> Message | None:
        match [word.upper() for word in words[:2]]:
            case ["PING"]:
                return message("PING", "are you there?")
            case ["PUBLISH", _]:
                return message("PUBLISH", "hello, epoch", words[2].rpartition(",")[2])
            case ["REPLCONF", "ACK"]:
                return message("REPLCONF ACK", "offset", words[2])
            case ["PSYNC", _]:
                self.is_replication = True
                return message("PSYNC", "from offset", words[2])
            case ["SLAVEOF" | "REPLICAOF", _]:
                return message("REPLICAOF", *words[1:])
            case ["RESTORE-ASKING", _]:
                return message("RESTORE", words[1])
            case ["SENTINEL", "IS-MASTER-DOWN-BY-ADDR" | "IS-PRIMARY-DOWN-BY-ADDR"]:
                vote = () if words[5] == "*" else ("and vote for me in epoch", words[4])
                return message("IS-MASTER-DOWN", f"is {words[2]} down?", *vote)
        return None

    def reply(self, value: Any) -> Message | None:
        match value:
            case resp.Status() if value.startswith("FULLRESYNC"):
                self.awaits_snapshot = True
                return message("FULLRESYNC", "a snapshot at offset", value.split()[2])
            case resp.Status() if value.startswith("CONTINUE"):
                return message("CONTINUE", "from the backlog")
            case [int(is_down), str(leader), int(epoch)]:
                vote = "" if leader == "*" else f", and I vote for {leader[:4]} in epoch {epoch}"
                return message("Vote", f"it is {'down' if is_down else 'up'}{vote}")
            case [str(name), *_] if self.is_replication:
                is_write = name.upper() not in ("PING", "SELECT", "REPLCONF", "PUBLISH")
                return message("Write", *value) if is_write else None
        return None

    def skip_snapshot(self, buffer: bytearray) -> bool:
        """Whether RESP follows. A snapshot is `$EOF:mark` up to that mark, or `$length`."""
        if self.awaits_snapshot:
            head, found, rest = buffer.lstrip(b"\n").partition(b"\r\n")
            if not found:
                return False
            self.snapshot_end = bytes(head[5:]) if head.startswith(b"$EOF:") else int(head[1:])
            self.awaits_snapshot, buffer[:] = False, rest
        if isinstance(self.snapshot_end, int):
            taken = min(self.snapshot_end, len(buffer))
            del buffer[:taken]
            self.snapshot_end -= taken
        elif (at := buffer.find(self.snapshot_end)) < 0:
            del buffer[: -len(self.snapshot_end)]
        else:
            del buffer[: at + len(self.snapshot_end)]
            self.snapshot_end = 0
        return not self.snapshot_end


class BusDecoder(Decoder):
    # A server dials a dead peer ten times a second, so a PING is shown only after a first answer.
    is_answered = False

    def decode(self, buffer: bytearray, from_caller: bool) -> Iterator[Message]:
        while len(buffer) >= BUS_HEAD.size:
            signature, length, kind = BUS_HEAD.unpack_from(buffer)
            if signature != b"RCmb" or length < BUS_HEAD.size:
                raise ValueError("This is not the cluster bus.")
            if len(buffer) < length:
                return
            self.is_answered |= not from_caller
            if kind in BUS_TYPES and (self.is_answered or BUS_TYPES[kind] != "PING"):
                [epoch] = BUS_EPOCH.unpack_from(buffer, BUS_HEAD.size)
                yield message(BUS_TYPES[kind], "epoch", epoch)
            del buffer[:length]
