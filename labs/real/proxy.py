"""The network between the jails. Every byte from one server to another passes through here.

In the jail of server A, the proxy listens at the addresses of all other servers. A connection that
arrives there at B's address is the link from A to B, so no server can get around a cut. The proxy
continues it from inside B's jail, with A's address as the source.

A TCP stream cannot have gaps, so a cut holds the bytes back, and the end of the stream too. They
arrive when the link is repaired, unless their sender was killed meanwhile. A long partition of a
real network is harsher, because connections time out there and lose their undelivered bytes.
"""

import asyncio
import logging
import socket
import time
from collections import Counter, deque
from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import closing, suppress
from dataclasses import dataclass
from functools import partial

import msgspec

from labs.real import limits
from labs.real.journal import Journal
from labs.sandbox.jail.errors import JailError

log = logging.getLogger(__name__)

READ_BYTES = 64 << 10
PIECES_HELD_MAX = 4096
type Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class Decoder:
    """Finds the messages of one connection, from the server `caller` to `callee`.

    It works on a copy of the bytes. If it raises an exception or falls a megabyte behind, the
    connection goes on without it.
    """

    def __init__(self, journal: Journal, caller: str, callee: str) -> None:
        self.journal, self.caller, self.callee = journal, caller, callee

    def decode(self, buffer: bytearray, from_caller: bool) -> Iterable[msgspec.Struct]:
        """Take the complete messages off the front of one direction's buffer."""
        buffer.clear()
        return ()


@dataclass(slots=True)
class Piece:
    data: bytes  # empty at the end of the stream
    due: float
    held: list[msgspec.Struct]  # its messages, if they were sent into a cut


class Proxy:
    def __init__(
        self,
        journal: Journal,
        addresses: Mapping[str, str],
        new_socket: Callable[[str], Awaitable[socket.socket]],
    ) -> None:
        """`new_socket(id)` makes a socket in the network of that server."""
        self.journal, self.addresses, self.new_socket = journal, addresses, new_socket
        self.listeners: list[asyncio.Server] = []
        self.connections: set[Connection] = set()
        self.counts: Counter[tuple[str, str]] = Counter()

    async def listen(self, caller: str, callee: str, port: int, decoder: type[Decoder]) -> None:
        listener = await self.new_socket(caller)
        listener.bind((self.addresses[callee], port))
        serve = partial(self._serve, caller, callee, port, decoder)
        self.listeners.append(await asyncio.start_server(serve, sock=listener))

    async def connect(self, callee: str, port: int, caller: str = "") -> Streams:
        """A client has no `caller`. Raises OSError."""
        made = await self.new_socket(callee)
        try:
            made.bind((self.addresses.get(caller, "127.0.0.1"), 0))
            await asyncio.get_running_loop().sock_connect(made, (self.addresses[callee], port))
        except BaseException:
            made.close()
            raise
        return await asyncio.open_connection(sock=made, limit=limits.UNDECODED_BYTES_MAX)

    def links_changed(self) -> None:
        for connection in self.connections:
            connection.forth.wake.set()
            connection.back.wake.set()

    def killed(self, id: str) -> None:
        """What a dead server had not yet got across a cut is gone with it."""
        for connection in self.connections:
            for way in (connection.forth, connection.back):
                if way.src == id:
                    way.discard()

    def close(self) -> None:
        for listener in self.listeners:
            listener.close()
        for connection in self.connections:
            connection.over.set()

    async def _serve(
        self,
        caller: str,
        callee: str,
        port: int,
        decoder: type[Decoder],
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
    ) -> None:
        with closing(writer), suppress(asyncio.CancelledError):
            if self.counts[caller, callee] >= limits.CONNECTIONS_MAX:
                return
            connection = Connection(self.journal, decoder(self.journal, caller, callee))
            self.counts[caller, callee] += 1
            self.connections.add(connection)
            try:
                await connection.carry(reader, writer, partial(self.connect, callee, port, caller))
            finally:
                self.counts[caller, callee] -= 1
                self.connections.remove(connection)


class Connection:
    def __init__(self, journal: Journal, decoder: Decoder) -> None:
        self.decoder: Decoder | None = decoder
        self.forth = Way(journal, decoder.caller, decoder.callee, partial(self._decode, True))
        self.back = Way(journal, decoder.callee, decoder.caller, partial(self._decode, False))
        self.buffers = {True: bytearray(), False: bytearray()}
        self.over = asyncio.Event()

    async def carry(
        self,
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
        connect: Callable[[], Awaitable[Streams]],
    ) -> None:
        """Until the end of either stream has arrived."""
        tasks = [
            asyncio.create_task(self.forth.take(reader)),
            asyncio.create_task(self._until_over(self._forward(connect))),
            asyncio.create_task(self._until_over(self.back.deliver(writer))),
        ]
        try:
            await self.over.wait()
        finally:
            for task in tasks:
                task.cancel()

    async def _until_over(self, work: Awaitable[None]) -> None:
        try:
            with suppress(OSError, JailError):
                await work
        finally:
            self.over.set()

    async def _forward(self, connect: Callable[[], Awaitable[Streams]]) -> None:
        while self.forth.link.cut:
            if self.forth.ended:  # the caller gave up, and the callee never hears of it
                return
            await self.forth.change()
        reader, writer = await connect()
        taking = asyncio.create_task(self.back.take(reader))
        try:
            await self.forth.deliver(writer)
        finally:
            taking.cancel()
            writer.close()

    def _decode(self, from_caller: bool, data: bytes) -> list[msgspec.Struct]:
        if self.decoder is None:
            return []
        buffer = self.buffers[from_caller]
        buffer += data
        try:
            if len(buffer) <= limits.UNDECODED_BYTES_MAX:
                return list(self.decoder.decode(buffer, from_caller))
        except Exception:  # the bytes may be anything
            log.debug("A decoder gave up.", exc_info=True)
        self.decoder, self.buffers = None, {}
        return []


class Way:
    """One direction of a connection."""

    def __init__(
        self, journal: Journal, src: str, dst: str, decode: Callable[[bytes], list[msgspec.Struct]]
    ) -> None:
        self.journal, self.src, self.dst, self.decode = journal, src, dst, decode
        self.link = journal.network.links[src][dst]
        self.pieces: deque[Piece] = deque()
        self.size = 0
        self.ended = False
        self.wake, self.room = asyncio.Event(), asyncio.Event()

    async def change(self) -> None:
        self.wake.clear()
        await self.wake.wait()

    def discard(self) -> None:
        if self.link.cut:
            self.pieces.clear()
            self.size, self.ended = 0, False
            self._add(b"")

    async def take(self, reader: asyncio.StreamReader) -> None:
        while not self.ended:
            while self.size > limits.HELD_BYTES_MAX or len(self.pieces) > PIECES_HELD_MAX:
                self.room.clear()
                await self.room.wait()
            try:
                self._add(await reader.read(READ_BYTES))
            except OSError:
                self._add(b"")

    def _add(self, data: bytes) -> None:
        if self.ended:
            return
        messages = self.decode(data) if data else []
        for body in messages:
            self.journal.message(self.src, self.dst, body)
        due = time.monotonic() + self.link.latency_us / 1e6
        self.pieces.append(Piece(data, due, messages if self.link.cut else []))
        self.size, self.ended = self.size + len(data), not data
        self.wake.set()

    async def deliver(self, writer: asyncio.StreamWriter) -> None:
        while True:
            if not self.pieces or self.link.cut:
                await self.change()
            elif (wait_s := self.pieces[0].due - time.monotonic()) > 0:
                await asyncio.sleep(wait_s)
            elif (piece := self.pieces.popleft()).data:
                self.size -= len(piece.data)
                self.room.set()
                for body in piece.held:
                    self.journal.message(self.src, self.dst, body)
                writer.write(piece.data)
                await writer.drain()
            else:
                return
