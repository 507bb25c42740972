"""A client for PostgreSQL's wire protocol, version 3. libpq cannot use a socket from a jail, and it
would not bound what the server sends.

Every statement uses the extended query protocol, in which the server refuses a text that contains
more than one statement. See "Frontend/Backend Protocol" in PostgreSQL's manual.
"""

import asyncio
import struct
from contextlib import closing
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from labs.real.errors import CommandError

if TYPE_CHECKING:
    from labs.real.cluster import Cluster
    from labs.real.proxy import Streams

PORT, DATABASE = 5432, "shop"
VERSION, CANCEL = 3 << 16, 80877102
ANSWER_BYTES_MAX = 512 << 10
NOTICES_MAX = 5
IDLE, FAILED = "I", "E"  # a session's status; the third is T, in a transaction


class SqlError(CommandError):
    """An error or a notice of the server. Its text is what psql prints with verbose errors."""

    def __init__(self, body: bytes) -> None:
        fields = {one[0]: one[1:] for one in _text(body).split("\0") if one}
        self.code, self.severity = fields.get("C", ""), fields.get("S", "")
        self.message = fields.get("M", "")
        more = (f"\n{name}:  {fields[name[0]]}" for name in ("DETAIL", "HINT") if name[0] in fields)
        super().__init__(f"{self.severity}:  {self.code}: {self.message}{''.join(more)}")


@dataclass(slots=True)
class Result:
    columns: list[str] = field(default_factory=list)
    rows: list[list[str | None]] = field(default_factory=list)
    tag: str = ""  # such as "UPDATE 1"; empty after an error, or if rows were left out
    notices: list[SqlError] = field(default_factory=list)
    error: SqlError | None = None
    messages: bytearray = field(default_factory=bytearray)  # that psql needs to print it

    def encode(self) -> bytes:
        """As the answer to a simple query."""
        tag = b"" if self.tag or self.error else encode_message(b"C", b"SELECT\0")
        return bytes(self.messages) + tag + encode_message(b"Z", IDLE.encode())


class Session:
    """It connects when it is first used, and again after it has lost its connection."""

    def __init__(self, cluster: Cluster, node: str, **settings: str) -> None:
        self.cluster, self.node, self.settings = cluster, node, settings
        self.streams: Streams | None = None
        self.status = IDLE
        self.key = b""  # that a request to cancel must give
        self.lock = asyncio.Lock()

    async def ask(self, sql: str, *parameters: object, rows_max: int = 0) -> Result:
        """The result, which may be an error. Raises OSError or EOFError without a connection, and
        CommandError if the server refuses one or its answer is unusable.
        """
        async with self.lock:
            if self.streams and self.status == IDLE and self.streams[0].at_eof():
                self.close()
            try:
                if self.streams is None:
                    await self._connect()
                return await self._exchange(_statement(sql, parameters, rows_max))
            except BaseException:  # also when cancelled, since the rest of the answer is unread
                self.close()
                raise

    async def run(self, sql: str, *parameters: object, rows_max: int = 0) -> list[list[str]]:
        """The rows, in which NULL is an empty string. Raises SqlError too."""
        result = await self.ask(sql, *parameters, rows_max=rows_max)
        if result.error:
            raise result.error
        return [[cell or "" for cell in row] for row in result.rows]

    async def value(self, sql: str, *parameters: object) -> str:
        rows = await self.run(sql, *parameters, rows_max=1)
        return rows[0][0] if rows and rows[0] else ""

    @property
    def pid(self) -> int:
        """Of the latest backend."""
        return int.from_bytes(self.key[:4])

    async def cancel(self) -> None:
        """Ask the server to abort the running statement."""
        _, writer = await self.cluster.connect(self.node, PORT)
        with closing(writer):
            writer.write(encode_message(b"", CANCEL.to_bytes(4) + self.key))

    def close(self) -> None:
        if self.streams:
            self.streams[1].close()
        self.streams, self.status = None, IDLE

    async def _connect(self) -> None:
        self.streams = await self.cluster.connect(self.node, PORT)
        settings = {"database": DATABASE, **self.settings}
        pairs = "".join(f"{name}\0{value}\0" for name, value in settings.items())
        await self._exchange(encode_message(b"", VERSION.to_bytes(4) + pairs.encode() + b"\0"))

    async def _exchange(self, request: bytes) -> Result:
        if self.streams is None:
            raise EOFError
        (reader, writer), result, room = self.streams, Result(), ANSWER_BYTES_MAX
        writer.write(request)
        while True:
            kind, length = struct.unpack("!cI", await reader.readexactly(5))
            room -= length
            if length < 4 or room < 0:
                raise CommandError("The answer is too large, so the session was closed.")
            body = await reader.readexactly(length - 4)
            if kind == b"Z":
                self.status = _text(body)
                return result
            if kind == b"K":
                self.key = body
            _add(result, kind, body)
            if result.error and result.error.severity != "ERROR":
                raise result.error  # the server closes the connection


def _add(result: Result, kind: bytes, body: bytes) -> None:
    if kind in b"TDCE" or (kind == b"N" and len(result.notices) < NOTICES_MAX):
        result.messages += encode_message(kind, body)
    if kind == b"T":
        at = 2
        while (end := body.find(0, at)) >= 0:
            result.columns.append(_text(body[at:end]))
            at = end + 19  # past the column's origin, type and format
    elif kind == b"D":
        row: list[str | None] = []
        at = 2
        while at < len(body):
            length = int.from_bytes(body[at : at + 4], signed=True)
            row.append(None if length < 0 else _text(body[at + 4 : at + 4 + length]))
            at += 4 + max(length, 0)
        result.rows.append(row)
    elif kind == b"C":
        result.tag = _text(body[:-1])
    elif kind == b"N":
        result.notices.append(SqlError(body))
    elif kind == b"E":
        result.error = SqlError(body)


def _statement(sql: str, parameters: tuple[object, ...], rows_max: int) -> bytes:
    """Parse, Bind, Describe, Execute and Sync, with all values as text."""
    texts = [str(one).encode() for one in parameters]
    values = len(texts).to_bytes(2) + b"".join(len(one).to_bytes(4) + one for one in texts)
    return b"".join(
        (
            encode_message(b"P", b"\0" + sql.encode() + b"\0\0\0"),
            encode_message(b"B", b"\0\0\0\0" + values + b"\0\0"),
            encode_message(b"D", b"P\0"),
            encode_message(b"E", b"\0" + rows_max.to_bytes(4)),
            encode_message(b"S", b""),
        )
    )


def encode_message(kind: bytes, body: bytes) -> bytes:
    return kind + (len(body) + 4).to_bytes(4) + body


def _text(data: bytes) -> str:
    return data.decode(errors="replace")
