"""How large a request may be. The limit stands in front of Django, which under ASGI reads the whole
body before any middleware runs.

A refusal is sent at once, and then what the client goes on sending is read and dropped for a while:
most clients look for an answer only when they have sent everything, and a connection closed on
unread bytes takes the answer with it.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from typing import Any

BODY_BYTES_MAX = 2 * 1024 * 1024
UPLOAD_BYTES_MAX = 25 * 1024 * 1024  # for addresses that end in UPLOAD
UPLOAD = "/upload/"
DROPPED_BYTES_MAX = 16 * 1024 * 1024
DROPPING_S_MAX = 10
PLAIN = [(b"content-type", b"text/plain; charset=utf-8")]
TOO_LARGE = b"413 Content Too Large: a request to this site may carry 2 MB, or 25 MB of files.\n"
NO_UPLOADER = b"403 Forbidden: you are logged out, or may not upload a file to this address.\n"


class BodyLimit:
    """ASGI wrapper: answers 413 to a body that says it is too large, and to one that turns out to
    be (sent in chunks, no length said). The higher limit of uploads applies only to those whom
    `may_upload(scope)` admits. Everybody else gets 403 there, since the size is not their problem.
    """

    def __init__(
        self,
        app: Any,
        bytes_max: int = BODY_BYTES_MAX,
        may_upload: Callable[[Any], Awaitable[bool]] | None = None,
    ) -> None:
        self.app = app
        self.bytes_max = bytes_max
        self.may_upload = may_upload

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        bytes_max, refusal = await self.limit(scope)
        if content_length(scope) > bytes_max:
            await refuse(receive, send, *refusal)
            return
        body = Counted(receive, bytes_max)
        guarded = Guarded(send, body)
        await self.app(scope, body, guarded)
        if body.too_large and not guarded.started:
            await refuse(receive, send, *refusal)

    async def limit(self, scope: Any) -> tuple[int, tuple[int, bytes]]:
        """The size that this request may have, and the status and text for a larger one."""
        if not (self.may_upload and scope["method"] == "POST" and scope["path"].endswith(UPLOAD)):
            return self.bytes_max, (413, TOO_LARGE)
        if 0 < content_length(scope) <= self.bytes_max:  # a slow database must not make it late
            return self.bytes_max, (413, TOO_LARGE)
        if await self.may_upload(scope):
            return UPLOAD_BYTES_MAX, (413, TOO_LARGE)
        return self.bytes_max, (403, NO_UPLOADER)


class Counted:
    """`receive` that stops handing on a body once it has grown too large: the application sees its
    client leave.
    """

    def __init__(self, receive: Any, bytes_max: int) -> None:
        self.receive = receive
        self.bytes_left = bytes_max
        self.too_large = False

    async def __call__(self) -> Any:
        message = await self.receive()
        if message["type"] == "http.request":
            self.bytes_left -= len(message.get("body", b""))
            if self.bytes_left < 0:
                self.too_large = True
                return {"type": "http.disconnect"}
        return message


class Guarded:
    """`send` that drops what the application says about a body it never saw whole."""

    def __init__(self, send: Any, body: Counted) -> None:
        self.send = send
        self.body = body
        self.started = False

    async def __call__(self, message: Any) -> None:
        if self.body.too_large and not self.started:
            return
        self.started = True
        await self.send(message)


def content_length(scope: Any) -> int:
    for name, value in scope["headers"]:
        if name == b"content-length":
            return int(value) if value.isdigit() else 0
    return 0


async def refuse(receive: Any, send: Any, status: int, text: bytes) -> None:
    headers = [
        *PLAIN,
        (b"content-length", str(len(text)).encode()),
        (b"connection", b"close"),
    ]
    await send({"type": "http.response.start", "status": status, "headers": headers})
    await send({"type": "http.response.body", "body": text, "more_body": True})
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(DROPPING_S_MAX):
            await drop(receive)
    await send({"type": "http.response.body"})


async def drop(receive: Any) -> None:
    bytes_left = DROPPED_BYTES_MAX
    while bytes_left > 0:
        message = await receive()
        bytes_left -= len(message.get("body", b""))
        if not message.get("more_body"):
            return
