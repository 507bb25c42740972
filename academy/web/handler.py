"""Django's ASGI handler, with one visit to a thread for each request.

All views are synchronous, and so is much of the middleware. Django's own handler starts a thread
for every request and passes the request between it and the event loop at each change between the
two kinds. Here one of a pool's threads runs the whole chain, as a WSGI server would.

That saves about 2 ms of CPU time, which is a quarter of a small request such as a report of what
was read, and a seventh of saving an answer (`manage.py bench shortcuts`).
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from asgiref.sync import sync_to_async
from django.core import signals
from django.core.exceptions import RequestAborted
from django.core.handlers.asgi import ASGIHandler, ASGIRequest, get_script_prefix
from django.db import close_old_connections
from django.http import FileResponse
from django.http.response import HttpResponseBase
from django.urls import set_script_prefix

# The page queue decides how many views run. A thread is started only if none is idle, and most of a
# large number would belong to views that have stepped aside.
THREADS_MAX = 2_000


class Handler(ASGIHandler):
    def __init__(self) -> None:
        self.load_middleware(is_async=False)
        self.threads = ThreadPoolExecutor(THREADS_MAX, thread_name_prefix="view")

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        try:
            body = await self.read_body(receive)
        except RequestAborted:
            return
        gone = asyncio.ensure_future(receive())  # the wrappers outside see the client leave
        try:
            set_script_prefix(get_script_prefix(scope))
            request, response = self.create_request(scope, body)
            if request is not None:
                response = await self.run_in_thread(self.respond, request)
            assert response is not None
            try:
                if not gone.done():
                    await self.send_response(response, send)
            finally:
                if not response.closed:
                    await self.run_in_thread(response.close)
        finally:
            gone.cancel()
            body.close()

    async def run_in_thread(self, function: Any, *arguments: Any) -> Any:
        call = sync_to_async(function, thread_sensitive=False, executor=self.threads)
        return await call(*arguments)

    def respond(self, request: ASGIRequest) -> HttpResponseBase:
        """The thread's database connection is back in the pool before the reply is sent."""
        signals.request_started.send(sender=type(self), scope=request.scope)
        try:
            response = self.get_response(request)
        except BaseException:
            close_old_connections()
            raise
        if isinstance(response, FileResponse):
            response.block_size = self.chunk_size
        if response.streaming:
            close_old_connections()
        else:
            response.close()
        return response
