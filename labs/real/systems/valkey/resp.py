"""Valkey's protocol, RESP2, and a client that speaks it. A reply may be anything, so its size and
its depth are bounded.
"""

import asyncio
from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.proxy import READ_BYTES, Streams

REPLY_BYTES_MAX = 256 << 10
DEPTH_MAX = 8
Command = Sequence[str | int]


class Status(str):
    """A simple string, such as OK."""


class ErrorReply(CommandError):
    """The server refused a command. `code` is its first word, such as MOVED or OOM."""

    @property
    def code(self) -> str:
        return str(self).partition(" ")[0]


class Incomplete(Exception):
    """More bytes are needed."""


def encode(command: Command) -> bytes:
    words = [str(word).encode(errors="surrogateescape") for word in command]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(one), one) for one in words)


def parse(
    buffer: bytearray, at: int = 0, depth: int = 0, errors: str = "replace"
) -> tuple[Any, int]:
    """The value that begins at `at`, and where it ends. Raises Incomplete or ValueError."""
    end = buffer.find(b"\r\n", at)
    if end < 0:
        raise Incomplete
    kind, line, at = chr(buffer[at]), buffer[at + 1 : end].decode(errors="replace"), end + 2
    if kind in "+-":
        return (Status if kind == "+" else ErrorReply)(line), at
    if kind not in ":$*" or depth > DEPTH_MAX:
        raise ValueError("This is not RESP2.")
    number = int(line)
    if kind == ":":
        return number, at
    if number < 0:
        return None, at
    if len(buffer) < at + number:
        raise Incomplete
    if kind == "$":
        if len(buffer) < at + number + 2:
            raise Incomplete
        return buffer[at : at + number].decode(errors=errors), at + number + 2
    items = []
    for _ in range(number):
        item, at = parse(buffer, at, depth + 1, errors)
        items.append(item)
    return items, at


async def read_replies(
    reader: asyncio.StreamReader,
    count: int,
    buffer: bytearray | None = None,
    errors: str = "replace",
) -> list[Any]:
    """`buffer` keeps the bytes after the last reply. Raises EOFError, or CommandError for replies
    that are too long or malformed.
    """
    buffer, at = bytearray() if buffer is None else buffer, 0
    replies: list[Any] = []
    while len(replies) < count:
        try:
            reply, at = parse(buffer, at, errors=errors)
            replies.append(reply)
        except ValueError as error:
            raise CommandError("The reply of the server could not be read.") from error
        except Incomplete:
            if len(buffer) > REPLY_BYTES_MAX:
                raise CommandError("The reply is too long to be shown.") from None
            if not (data := await reader.read(READ_BYTES)):
                raise EOFError from None
            buffer += data
    del buffer[:at]
    return replies


def fields_of(info: str) -> dict[str, str]:
    """The `name:value` lines of INFO."""
    return dict(line.split(":", 1) for line in info.splitlines() if ":" in line)


class Client:
    """Keeps one connection to each server, and opens it again when the server has closed it."""

    def __init__(self, cluster: Cluster, port: int, user: str, password: str) -> None:
        self.cluster, self.port, self.login = cluster, port, ("AUTH", user, password)
        self.connections: dict[str, Streams] = {}
        self.locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self.databases: dict[str, str] = {}  # that a new connection selects
        self.unread = bytearray()  # of a subscription
        # The console shows binary values exactly, whereas the lab's own values go into notes.
        self.errors = "replace" if user == "default" else "surrogateescape"

    def clone(self) -> Client:
        """A client with connections of its own. The caller closes it."""
        clone = Client(self.cluster, self.port, *self.login[1:])
        clone.databases = dict(self.databases)
        return clone

    def is_connected(self, node: str) -> bool:
        return node in self.connections and not self.connections[node][0].at_eof()

    async def receive(self, node: str) -> Any:
        """The next message of a subscription."""
        return (await read_replies(self.connections[node][0], 1, self.unread, self.errors))[0]

    async def call(self, node: str, *command: str | int) -> Any:
        return (await self.pipeline(node, command))[0]

    async def pipeline(self, node: str, *commands: Command) -> list[Any]:
        """Raises the first ErrorReply, or CommandError, OSError or EOFError."""
        async with self.locks[node]:
            if node in self.connections and self.connections[node][0].at_eof():
                self.disconnect(node)
            login: list[Command] = [] if node in self.connections else [self.login]
            if login:
                login += [("SELECT", self.databases[node])] if node in self.databases else []
                self.connections[node] = await self.cluster.connect(node, self.port)
            reader, writer = self.connections[node]
            try:
                # Nothing is sent before the login has succeeded.
                for batch in filter(None, (login, commands)):
                    writer.write(b"".join(map(encode, batch)))
                    unread = bytearray()
                    replies = await read_replies(reader, len(batch), unread, self.errors)
                    self.unread = unread
                    if batch is login and replies != ["OK"] * len(login):
                        raise ConnectionRefusedError(f"{node} refused the login.")
            except BaseException:  # a reply that came later would be taken for the next one
                self.disconnect(node)
                raise
        for reply in replies:
            if isinstance(reply, ErrorReply):
                raise reply
        return replies

    def disconnect(self, node: str) -> None:
        if connection := self.connections.pop(node, None):  # the cluster's end may have closed it
            connection[1].close()

    def close(self) -> None:
        for node in list(self.connections):
            self.disconnect(node)
