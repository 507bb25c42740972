"""The hold of an exam for websockets, including those that were open before it began.

Each web process checks all its sockets together, with one query every few seconds, so no frame
waits for a check. The socket of an attempt's clock checks its device by itself.
"""

import asyncio
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.db import Error as DatabaseError

from academy.exams.invigilation import holds
from academy.quizzes.attempts import devices
from academy.quizzes.rooms import writers
from labs.live.threads import in_a_thread

DENIED = 4401
CHECK_S = 3


@dataclass(eq=False, slots=True)
class Socket:
    scope: Any
    base_send: Any
    is_closed: bool = False
    allowed_in: writers.Writing | None = None

    def is_allowed(self, writing: writers.Writing | None) -> bool:
        if writing is None or writing == self.allowed_in:
            return True
        is_writer = devices.identify(self.scope["cookies"]) == writing["device"]
        if is_writer and holds.is_needed(self.scope["path"], writing):
            self.allowed_in = writing
        return writing == self.allowed_in

    async def send(self, message: dict[str, Any]) -> None:
        if not self.is_closed:
            self.is_closed = message["type"] == "websocket.close"
            await self.base_send(message)

    async def close(self) -> None:
        with suppress(OSError):  # the browser is gone
            await self.send({"type": "websocket.close", "code": DENIED})


class HoldSockets:
    def __init__(self, inner: Any) -> None:
        self.inner = inner
        self.watches: dict[asyncio.AbstractEventLoop, tuple[set[Socket], asyncio.Task[None]]] = {}

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        user, socket = scope["user"], Socket(scope, send)
        if not user.is_authenticated or user.is_guest or scope["path"].startswith("/ws/attempts/"):
            await self.inner(scope, receive, send)
        elif await in_a_thread(lambda: socket.is_allowed(writers.find_writing(user))):
            await self.serve(socket, receive)
        else:
            await receive()
            await send({"type": "websocket.accept"})  # or the page would not get the close code
            await socket.close()

    async def serve(self, socket: Socket, receive: Any) -> None:
        loop = asyncio.get_running_loop()
        if loop not in self.watches:
            sockets: set[Socket] = set()
            self.watches[loop] = sockets, loop.create_task(watch(sockets))
        sockets, task = self.watches[loop]
        sockets.add(socket)
        try:
            await self.inner(socket.scope, receive, socket.send)
        finally:
            sockets.remove(socket)
            if not sockets:
                task.cancel()
                del self.watches[loop]


async def watch(sockets: Collection[Socket]) -> None:
    while True:
        await asyncio.sleep(CHECK_S)
        with suppress(DatabaseError):  # the next round follows
            held = await in_a_thread(partial(list_held, list(sockets)))
            await asyncio.gather(*(socket.close() for socket in held), return_exceptions=True)


def list_held(sockets: Collection[Socket]) -> list[Socket]:
    users = {socket: socket.scope["user"].pk for socket in sockets}
    rows = writers.select_writing().filter(user__in=users.values()).reverse()
    writing = {row["user"]: row for row in rows}
    return [socket for socket, user in users.items() if not socket.is_allowed(writing.get(user))]
