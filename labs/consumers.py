"""One student's socket to one run. It validates, appends, asks the workers and forwards; it never
computes.

Rights are checked when the socket says hello and again on every command, since the user of a socket
is fixed when it connects. The holder of a share link brings its key in the address (`?key=`).

`labs.live.frames` and `labs.live.replies` describe the frames. The close codes are:

    1012  the server is restarting; reconnect with `have`
    4400  the first frame was not `hello`, or too many could not be parsed
    4401  the user may not see this run
    4404  there is no such run
    4408  the browser sent too many frames
    4410  the socket was idle; reconnect when something is needed
"""

import asyncio
import contextlib
import json
import logging
import time
import uuid
from datetime import timedelta
from functools import partial
from typing import Any
from urllib.parse import parse_qs

from channels.generic.websocket import AsyncWebsocketConsumer
from django.db import DatabaseError
from django.db import OperationalError as DatabaseOperationalError
from django.utils import timezone
from kombu.exceptions import OperationalError
from redis.exceptions import RedisError

from labs import runs, tasks
from labs.engine import limits
from labs.hooks import explain_full_disk
from labs.live import quotas, real_clusters, stream, telemetry, timeline_markers
from labs.live.demand import BUSY_MS, DELETED, Demand
from labs.live.frames import CommandFrame, Hello, Judge, Need, Seek, Waited, read
from labs.live.hub import Player, hub
from labs.live.one_off_requests import ask_worker
from labs.live.quotas import FrameQuota
from labs.live.recording_feed import expect_news, feed
from labs.live.replies import acceptance, refusal, welcome
from labs.live.schedule import Request
from labs.live.stream import Cursor
from labs.live.threads import in_a_thread
from labs.models import Run
from labs.real import limits as real_limits
from labs.runs import command_log, faults
from labs.runs.rights import Rights, held, rights
from labs.runs.versions import CODE_GONE

log = logging.getLogger(__name__)

AHEAD_US_MAX = 60_000_000  # how far past the frontier one `need` may ask
# computed unasked after a command, times the speed; the next command would throw more away
AFTER_COMMAND_US = 2_000_000
PACE_MIN = 0.25  # a lower speed counts as this one, as in static/player/run/chunk_requests.js
SOUGHT_SECONDS = 5
JUDGED_SECONDS = 25
STORE_AGAIN_SECONDS = (0.5, 1, 2, 2, 2, 2, 2, 2)
MALFORMED_MAX = 5

IDLE_SECONDS = 30 * 60  # without a frame: nobody plays, and the page wakes by itself
USED_SECONDS = 60  # how often a run's time of use is written down

NO_HELLO, DENIED, NO_RUN, TOO_MANY, ASLEEP = 4400, 4401, 4404, 4408, 4410
RESTART = 1012
# Redis is away, or too much was asked for
TROUBLE = (RedisError, OperationalError, OSError, runs.RunRequestRefused)


class RunConsumer(AsyncWebsocketConsumer):
    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Channels' own loop starts a task and visits a thread for every frame, to tidy database
        connections. Here `in_a_thread` tidies them.
        """
        self.scope, self.base_send = scope, send
        await receive()
        try:
            await self.connect()
            while (message := await receive())["type"] == "websocket.receive":
                await self.websocket_receive(message)
        finally:
            await self._leave()

    async def connect(self) -> None:
        self.run_id: uuid.UUID = self.scope["url_route"]["kwargs"]["run_id"]
        self.player: Player | None = None
        self.writer: asyncio.Task[None] | None = None
        self.revision = 0
        self.malformed = 0
        self.closed = False
        self.quota = FrameQuota()
        self.speed = 1.0
        self.demand: Demand | None = None
        self.background: set[asyncio.Future[None]] = set()
        self.key = parse_qs(self.scope["query_string"].decode("latin-1")).get("key", [""])[0]
        self.idle: asyncio.TimerHandle | None = None
        # Accepted first: a close code reaches the page only on an open socket.
        await self.accept()
        self.run, _ = await in_a_thread(partial(command_log.head, self.run_id))
        if self.run is None:
            await self.close(NO_RUN)
        elif not await self._may_view(self.run):
            await self.close(DENIED)
        else:
            self.obstacle = await in_a_thread(self._find_obstacle)
            self.demand = Demand(
                self.run,
                tell=lambda frame: self._in_background(self._say(frame)),
                gone=lambda reason: self._in_background(self._gone(reason)),
                to_sandbox=tasks.ask_sandbox,
            )
        self._stay_awake()

    def _rights(self, run: Run) -> Rights:
        return rights(self.scope["user"], run, self.key)

    async def _may_view(self, run: Run) -> bool:
        """Asked for every frame; only for somebody who looks on does the answer cost a query."""
        own = held(self.scope["user"], run, self.key)
        return own.view if own is not None else (await in_a_thread(partial(self._rights, run))).view

    def _stay_awake(self) -> None:
        """Begin anew to count the time in which nobody asks for anything."""
        if self.idle is not None:
            self.idle.cancel()
        self.idle = asyncio.get_running_loop().call_later(
            IDLE_SECONDS, lambda: asyncio.ensure_future(self.close(ASLEEP))
        )

    async def _leave(self) -> None:
        self.closed = True
        if self.demand is not None:
            self.demand.end()
        if self.idle is not None:
            self.idle.cancel()
        for task in self.background:
            task.cancel()
        if self.writer is not None:
            self.writer.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self.writer
        if self.player is not None:
            await hub().leave(self.player)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        if self.closed:
            return
        self._stay_awake()
        if not self.quota.take():
            log.warning("run %s: too many frames from user %s", self.run_id, self.scope["user"].pk)
            await self.close(TOO_MANY)
            return
        try:
            if text_data is None:
                raise ValueError("Frames are JSON text, not binary.")
            frame = read(text_data)
        except ValueError as error:
            await self._malformed(str(error))
            return
        await self._dispatch(frame)

    async def _dispatch(self, frame: Any) -> None:
        if self.run is None:
            return
        if not await self._may_view(self.run):
            await self.close(DENIED)
            return
        if isinstance(frame, Hello):
            await self._greet(frame)
        elif self.writer is None:
            await self.close(NO_HELLO)
        elif self.run.recorded and isinstance(frame, Need | Seek):
            return  # all of a recording is sent unasked
        elif isinstance(frame, Need):
            await self._guarded(self._need(frame))
        elif isinstance(frame, Seek):
            await self._guarded(self._seek(frame))
        elif isinstance(frame, Waited):
            telemetry.waited(self.run_id, frame.revision, frame.ms)
        elif isinstance(frame, Judge):
            self._in_background(self._guarded(self._judge(frame)))
        else:
            await self._command(frame)

    async def _greet(self, frame: Hello) -> None:
        """A hello that fails half-way leaves a player to whom nothing is handed out: it comes back
        with its cursor.
        """
        try:
            await self._hello(frame)
        except (RedisError, OSError) as error:
            log.warning("run %s: %s", self.run_id, error)
            await self._say({"kind": "busy", "eta_ms": BUSY_MS})
            await self.close(RESTART)

    async def _guarded(self, work: Any) -> None:
        try:
            await work
        except TROUBLE as trouble:
            await self._tell(trouble)

    async def _tell(self, trouble: Exception) -> None:
        """Where Redis is away the page is told that it must wait; it asks again by itself."""
        if isinstance(trouble, runs.RunRequestRefused):
            await self._say(refusal(trouble.code, trouble.text, self.revision))
        else:
            log.warning("run %s: %s", self.run_id, trouble)
            await self._say({"kind": "busy", "eta_ms": BUSY_MS})

    async def _malformed(self, text: str) -> None:
        self.malformed += 1
        log.info(
            "run %s: malformed frame from user %s: %s", self.run_id, self.scope["user"].pk, text
        )
        await self._say(refusal("malformed", text, self.revision))
        if self.malformed >= MALFORMED_MAX:
            await self.close(NO_HELLO)

    # Frames

    async def _hello(self, frame: Hello) -> None:
        greeting, log_revision = await in_a_thread(self._greeting)
        self.revision = log_revision
        if self.demand is not None:
            self.demand.ticket.queue_position = None  # a welcome makes the page forget it
        if greeting["recorded"]:
            if greeting["host"] == Run.Host.REAL:
                greeting["limits"]["until_us_max"] = (real_limits.RUN_S + 1) * 1_000_000
            await self._say(greeting | {"frontier_us": 0})
            waits = greeting["host"] == Run.Host.REAL and greeting["rights"]["act"]
            self._write_with(self._write_recording(frame.have.index if frame.have else 0, waits))
            return
        top = await in_a_thread(partial(stream.newest, self.run_id))
        cursor = await self._cursor(frame, top)
        await self._say(greeting | {"frontier_us": top[1] if top else 0})
        noted = await in_a_thread(partial(stream.markers, self.run_id))
        if noted:
            await self._say(
                {
                    "kind": "marks",
                    "revision": log_revision,
                    "chunks": timeline_markers.effective(noted),
                }
            )
        if self.player is not None:
            await hub().leave(self.player)
        self.player = Player(self.run_id, cursor, top)
        self._write_with(self._write(self.player))
        await hub().join(self.player)
        if self.demand is not None:
            await self.demand.keep_seat()

    def _greeting(self) -> tuple[dict[str, Any], int]:
        run, _ = command_log.head(self.run_id)
        if run is None:
            raise Run.DoesNotExist(DELETED)
        if run.used_at < timezone.now() - timedelta(seconds=USED_SECONDS):
            Run.objects.filter(pk=run.pk).update(used_at=timezone.now())
        return welcome(run, self._rights(run), AHEAD_US_MAX), run.revision

    async def _cursor(self, frame: Hello, top: tuple[Cursor, int] | None) -> Cursor:
        """Where the player stands: after the chunk it has, or just before the one that holds the
        moment it asks for.
        """
        if frame.have is not None and frame.have.revision <= self.revision:
            return Cursor(frame.have.revision, frame.have.index)
        if frame.at_us is None or top is None:
            return Cursor()
        held = await in_a_thread(partial(stream.holding, self.run_id, frame.at_us))
        return Cursor(held.revision, held.index - 1) if held else Cursor()

    async def _need(self, frame: Need) -> None:
        assert self.run is not None and self.player is not None
        player, self.speed = self.player, frame.speed
        if self.obstacle:
            await self._gone(self.obstacle)
            return
        ready_us = player.frontier_us if player.top.revision >= self.revision else 0
        has_us = max(player.frontier_us, player.cursor.index * limits.CHUNK_US)
        until_us = min(frame.until_us, has_us + AHEAD_US_MAX)
        if until_us > ready_us:
            await self._ask(until_us, ready_us, until_us if frame.at_us is None else frame.at_us)

    async def _ask(self, until_us: int, ready_us: int, at_us: int, rewinds: bool = False) -> None:
        assert self.demand is not None and self.player is not None
        request = Request(
            run=self.run_id,
            revision=self._newest_revision(),
            until_us=min(until_us, limits.RUN_US_MAX),
            cursor=self.player.cursor,
            ready_us=ready_us,
            at_us=at_us,
            speed=self.speed,
            owner=self.demand.ticket.owner,
            rewinds=rewinds,
        )
        await self.demand.ask(request)

    def _newest_revision(self) -> int:
        """The stream tells of the commands of other sockets."""
        return max(self.revision, self.player.top.revision if self.player else 0)

    def _over(self) -> str:
        """Why there is nothing more to compute, in words; "" where there is."""
        return self._find_obstacle() if runs.exists(self.run_id) else DELETED

    def _find_obstacle(self) -> str:
        assert self.run is not None
        if not runs.code_of(self.run):
            return CODE_GONE
        return faults.find_ended([self.run]).get(self.run_id, "")

    async def _gone(self, over: str) -> None:
        """The last word to a page whose run is over."""
        await self._say({"kind": "gone", "text": over})
        await self.close(NO_RUN)

    async def _seek(self, frame: Seek) -> None:
        assert self.run is not None and self.demand is not None
        found = await in_a_thread(partial(stream.frame_holding, self.run_id, frame.at_us))
        if found is None and (over := await in_a_thread(self._over)):
            await self._gone(over)
            return
        if found is None:
            if not await self.demand.admitted():
                return
            found = await ask_worker(
                self.run, self._newest_revision(), tasks.seek, frame.at_us, SOUGHT_SECONDS
            )
        if found is None:
            await self._say({"kind": "busy", "eta_ms": BUSY_MS})
        else:
            await self.send(text_data=found.decode())

    async def _judge(self, frame: Judge) -> None:
        """What the history checkers say. It takes a while; the socket goes on meanwhile."""
        assert self.run is not None
        verdict = await ask_worker(
            self.run, self._newest_revision(), tasks.judge, frame.until_us, JUDGED_SECONDS
        )
        if verdict is None:
            await self._say({"kind": "verdict", "revision": self.revision, "verdicts": None})
        else:
            await self.send(text_data=verdict.decode())

    def _in_background(self, work: Any) -> None:
        """Do it without holding up the frames that follow."""
        task = asyncio.ensure_future(work)
        self.background.add(task)
        task.add_done_callback(self.background.discard)

    async def _command(self, frame: CommandFrame) -> None:
        """Store a command and have a worker compute what follows from it. A command that is stored
        is accepted, so what kept the worker from being asked is only told: the page asks again by
        itself.
        """
        began = time.time()
        try:
            done = await self._stored(frame)
        except runs.RunRequestRefused as refused:
            await self._say(refusal(refused.code, refused.text, refused.revision, frame.id))
            return
        telemetry.span(done.run, done.revision, "store", began)
        if done.run == self.run_id:
            self.revision = done.revision
            if self.run is not None and self.run.recorded:
                expect_news(self.run_id)
            if self.player is not None:  # the worker of a recording reads the log
                until_us = done.at_us + self._lead_us()
                await self._guarded(self._ask(until_us, 0, done.at_us, rewinds=True))
        await self._say(acceptance(done, frame.id))

    def _lead_us(self) -> int:
        """How far the run is computed after a command. The browser expects the same distance."""
        assert self.run is not None
        slowest = PACE_MIN if self.run.host == Run.Host.SIMULATOR else 1
        return min(round(AFTER_COMMAND_US * max(self.speed, slowest)), AHEAD_US_MAX)

    async def _stored(self, frame: CommandFrame) -> runs.Accepted:
        """Outlasts a short failure of PostgreSQL, since a closed socket may lose its admission."""
        for seconds in STORE_AGAIN_SECONDS:
            try:
                return await in_a_thread(partial(self._append, frame))
            except DatabaseOperationalError as error:
                log.warning("run %s: %s", self.run_id, error)
                if text := explain_full_disk(error):
                    raise runs.RunRequestRefused("unavailable", text) from error
                await asyncio.sleep(seconds)
        return await in_a_thread(partial(self._append, frame))

    def _append(self, frame: CommandFrame) -> runs.Accepted:
        user = self.scope["user"]
        quotas.take_command(user.pk or 0)
        return runs.append(
            user,
            self.run_id,
            client_id=frame.id,
            revision=frame.revision,
            at_us=frame.at_us,
            action=frame.action,
            args=frame.args,
            branch=frame.branch,
            known=self.run,
        )

    # Sending

    def _write_with(self, writing: Any) -> None:
        if self.writer is not None:  # it waits for what the player before would have got
            self.writer.cancel()
        self.writer = asyncio.create_task(writing)

    async def _write_recording(self, index: int, waits: bool) -> None:
        """`waits`: the owner of a real cluster keeps its place in the queue through this socket."""
        try:
            if waits:
                wake = tasks.hold_real_cluster.delay
                async for position in real_clusters.wait_in_queue(self.run_id, wake):
                    await self._say(position)
            async for frame in feed(self.run_id, index):
                await self.send(text_data=frame)
        except DatabaseError as error:
            log.warning("run %s: %s", self.run_id, error)
            await self.close(RESTART)

    async def _write(self, player: Player) -> None:
        """Send what the hub hands to a player, in order."""
        while True:
            await self.send(text_data=await player.queue.get())

    async def _say(self, frame: dict[str, Any]) -> None:
        await self.send(text_data=json.dumps(frame))

    async def send(
        self, text_data: str | None = None, bytes_data: bytes | None = None, close: bool = False
    ) -> None:
        """A browser that is gone is not an error: it comes back with its cursor."""
        if self.closed:
            return
        with contextlib.suppress(OSError):  # uvicorn's ClientDisconnected is one
            await super().send(text_data=text_data, bytes_data=bytes_data, close=close)

    async def close(self, code: int | None = None, reason: str | None = None) -> None:
        if self.closed:  # frames that came in the same burst are still being answered
            return
        self.closed = True
        with contextlib.suppress(OSError):
            await super().close(code=code, reason=reason)
