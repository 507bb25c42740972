"""What a web process does when it starts and stops.

After SIGTERM, uvicorn accepts no new request, cancels those that are left after
`--timeout-graceful-shutdown`, and exits when the lifespan has ended. Answers ignore that
cancellation, pages that have begun get a grace period, and the lifespan waits for both. So a
process stops at once if it is idle, soon if it has only pages, and otherwise when its last answer
is stored.
"""

import asyncio
import signal
import threading
from collections.abc import Callable, Coroutine
from typing import Any

_unfinished: set[asyncio.Task[Any]] = set()


async def finish_before_exit(work: Coroutine[Any, Any, None], grace_s: float | None = None) -> None:
    """Runs `work` even after the server cancels the request: for `grace_s`, or else to its end."""
    task, request = asyncio.ensure_future(work), asyncio.current_task()
    assert request
    _unfinished.add(request)
    try:
        while not task.done():
            try:
                await asyncio.wait({task})
            except asyncio.CancelledError:
                if grace_s is not None:
                    task.get_loop().call_later(grace_s, task.cancel)
    finally:
        _unfinished.discard(request)
    task.result()


class Lifespan:
    """An ASGI application. `before_serving` runs once, in a thread, and `while_serving` for as long
    as the process accepts requests.
    """

    def __init__(
        self,
        while_serving: Callable[[], Coroutine[Any, Any, None]],
        before_serving: Callable[[], None],
    ) -> None:
        self.while_serving, self.before_serving = while_serving, before_serving

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        await receive()
        await asyncio.to_thread(self.before_serving)
        serving = asyncio.ensure_future(self.while_serving())
        cancel_on_stop_signal(serving)
        await send({"type": "lifespan.startup.complete"})
        await receive()
        serving.cancel()
        await asyncio.wait({serving})  # it may have something to finish too
        while _unfinished:
            await asyncio.wait(set(_unfinished))
        await send({"type": "lifespan.shutdown.complete"})


def cancel_on_stop_signal(task: asyncio.Task[None]) -> None:
    """ASGI has no message for the moment at which the server stops listening, so this goes in front
    of the server's own signal handlers.
    """
    if threading.current_thread() is not threading.main_thread():
        return
    for number in (signal.SIGINT, signal.SIGTERM):
        if callable(stop_server := signal.getsignal(number)):

            def stop(*arguments: Any, stop_server: Any = stop_server) -> None:
                task.get_loop().call_soon_threadsafe(task.cancel)
                stop_server(*arguments)

            signal.signal(number, stop)
