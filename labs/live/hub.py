"""One reader for each web process: it follows the streams of all runs that are watched here and
hands their chunks to the players.

The reader subscribes to the channel of each run. When Redis confirms a subscription, the reader
fetches from the stream what the players lack. It does the same after a lost connection, so no chunk
is missed. (One `XREAD` would have to name all streams again after every chunk.)

Each player has a bounded queue and its own cursor. A chunk at or before the cursor is not handed
out again; before the first chunk of a newer revision the player is told `rewound`, so that word can
never be overtaken. A player that falls behind is told to say hello again from its cursor.
"""

import asyncio
import json
import logging
import time
import uuid
from typing import Any, NamedTuple

import redis.asyncio
from django.conf import settings
from isal import isal_zlib
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.exceptions import ConnectionError, RedisError

from labs.live import telemetry
from labs.live.stream import Cursor, stream_key

log = logging.getLogger(__name__)

QUEUE_FRAMES_MAX = 128
BLOCK_MS = 5_000
# a connection on which nothing came for so long is dead; longer than any question blocks
SILENT_SECONDS = 10
RETRY_SECONDS = 0.2


class Entry(NamedTuple):
    """A chunk of a stream."""

    cursor: Cursor
    from_us: int
    to_us: int
    frame: str

    @classmethod
    def parse(cls, id: bytes, from_us: bytes, to_us: bytes, deflated: bytes) -> Entry:
        frame = isal_zlib.decompress(deflated).decode()
        return cls(Cursor.parse(id), int(from_us), int(to_us), frame)


class Player:
    """One socket's place in a run's stream, and what is still to be sent to it."""

    def __init__(
        self, run: uuid.UUID, cursor: Cursor, top: tuple[Cursor, int] | None = None
    ) -> None:
        """`top`: the newest chunk of the stream and where it ends."""
        self.run = run
        self.cursor = cursor
        # how far the run was computed when this player last heard of it
        self.top, self.frontier_us = top or (Cursor(), 0)
        self.queue: asyncio.Queue[str] = asyncio.Queue(QUEUE_FRAMES_MAX)
        self.caught_up = False  # with the stream, so that the channel continues it
        self.behind = False

    def offer(self, entries: list[Entry]) -> None:
        for entry in effective(entries, self.cursor):
            self._take(entry)

    def _take(self, entry: Entry) -> None:
        cursor = entry.cursor
        if cursor.revision > self.cursor.revision and cursor.index <= self.cursor.index:
            rewound = {
                "kind": "rewound",
                "revision": cursor.revision,
                "from_us": entry.from_us,
                "index": cursor.index,
            }
            self.put(json.dumps(rewound))
            telemetry.span(self.run, cursor.revision, "deliver")
        self.put(entry.frame)
        self.cursor = self.top = cursor
        self.frontier_us = entry.to_us

    def put(self, frame: str) -> None:
        if self.behind:
            return
        try:
            self.queue.put_nowait(frame)
        except asyncio.QueueFull:
            # Nothing is lost: the chunks stay in the stream, and the player comes back with the
            # cursor it really has.
            while not self.queue.empty():
                self.queue.get_nowait()
            self.behind = True
            self.queue.put_nowait(json.dumps({"kind": "behind"}))


def effective(entries: list[Entry], after: Cursor) -> list[Entry]:
    """Of these chunks, in stream order, those after the cursor that no later one replaces."""
    kept: list[Entry] = []
    for entry in entries:
        if entry.cursor <= after:
            continue
        while kept and kept[-1].cursor.index >= entry.cursor.index:
            kept.pop()
        kept.append(entry)
    return kept


class Hub:
    def __init__(self) -> None:
        self.redis = redis.asyncio.Redis.from_url(
            settings.REDIS_CHUNKS_URL,
            socket_timeout=SILENT_SECONDS,
            protocol=2,
            max_connections=500,
            # Redis was restarted: each connection that waited in the pool fails once
            retry=Retry(NoBackoff(), 1, supported_errors=(ConnectionError,)),
        )
        self.players: dict[str, set[Player]] = {}  # by the key of their stream
        self.outbox: asyncio.Queue[tuple[str, ...]] = asyncio.Queue()  # for the reader's connection
        self.task: asyncio.Task[None] | None = None
        telemetry.gauge("live_labs", lambda: list(self.players))
        telemetry.gauge("players", lambda: sum(map(len, list(self.players.values()))))

    async def join(self, player: Player) -> None:
        """Follow a run from the player's cursor on."""
        key = stream_key(player.run)
        self.players.setdefault(key, set()).add(player)
        if self.task is None or self.task.done():
            self.task = asyncio.create_task(self._follow())
        self.outbox.put_nowait(("SUBSCRIBE", key))

    async def leave(self, player: Player) -> None:
        key = stream_key(player.run)
        if watching := self.players.get(key):
            watching.discard(player)
            if not watching:
                del self.players[key]
                self.outbox.put_nowait(("UNSUBSCRIBE", key))

    async def sought(self, token: str, seconds: int) -> bytes | None:
        """Wait for the chunk that a worker computes for one player."""
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0:
            taken: Any = await self.redis.blpop(
                [f"sought:{token}"], timeout=min(left, BLOCK_MS / 1000)
            )
            if taken:
                return bytes(taken[1])
        return None

    async def _follow(self) -> None:
        away = False
        while self.players:
            connection = self.redis.connection_pool.make_connection()
            try:
                await connection.connect()
                away = False
                await self._listen(connection)
            except (RedisError, OSError) as error:
                if not away:
                    log.warning("The hub lost Redis and tries again: %s", error)
                away = True
                await asyncio.sleep(RETRY_SECONDS)
            finally:
                await connection.disconnect(nowait=True)

    async def _listen(self, connection: Any) -> None:
        for key in self.players:
            self._interrupt(key)
        self.outbox = asyncio.Queue()
        self.outbox.put_nowait(("SUBSCRIBE", *self.players))
        sender = asyncio.create_task(self._send(connection))
        try:
            while self.players:
                match await connection.read_response():
                    case b"message", channel, chunk:
                        self._hand_out(channel.decode(), Entry.parse(*chunk.split(b" ", 3)))
                    case b"subscribe", channel, _:
                        await self._catch_up(channel.decode())
                    case b"unsubscribe", channel, _:
                        self._interrupt(channel.decode())
        finally:
            self.outbox.put_nowait(())
            await asyncio.gather(sender, return_exceptions=True)

    async def _send(self, connection: Any) -> None:
        """The only writer to the connection, so no socket sees it fail; an empty command ends it.
        It pings, so that a connection that works is never silent for long.
        """
        while True:
            try:
                async with asyncio.timeout(BLOCK_MS / 1000):
                    words = await self.outbox.get()
            except TimeoutError:
                words = ("PING",)
            if not words or not connection.is_connected:
                return
            await connection.send_command(*words)

    def _interrupt(self, key: str) -> None:
        for player in self.players.get(key, ()):
            player.caught_up = False

    async def _catch_up(self, key: str) -> None:
        players = [one for one in self.players.get(key, ()) if not one.caught_up]
        if not players:
            return
        past: Any = await self.redis.xrange(key, min=f"({min(one.cursor for one in players)}")
        entries = [
            Entry.parse(id, one[b"from_us"], one[b"to_us"], one[b"frame"]) for id, one in past
        ]
        for player in players:
            # Redis may have lost the chunks that this player heard of and did not get.
            if not entries and player.top > player.cursor:
                player.top, player.frontier_us = Cursor(), 0
            player.offer(entries)
            player.caught_up = True

    def _hand_out(self, key: str, entry: Entry) -> None:
        for player in self.players.get(key, ()):
            if player.caught_up:
                player.offer([entry])


_hubs: dict[tuple[asyncio.AbstractEventLoop, str], Hub] = {}


def hub() -> Hub:
    """The hub of this process (of this event loop, where a process has several)."""
    key = asyncio.get_running_loop(), settings.REDIS_CHUNKS_URL
    if key not in _hubs:
        _hubs[key] = Hub()
    return _hubs[key]
