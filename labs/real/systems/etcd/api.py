"""etcd's v3 API through its JSON gateway, which needs no gRPC library. Bytes travel as base64."""

import asyncio
import base64
import json
from collections.abc import AsyncGenerator
from contextlib import aclosing, closing
from typing import Any

from labs.real.cluster import Cluster
from labs.real.errors import CommandError

CLIENT_PORT, PEER_PORT = 2379, 2380
COMMAND_TIMEOUT_S = 5  # that of etcdctl
HEADER_LINES_MAX = 50
UNAVAILABLE, DEADLINE_EXCEEDED, UNKNOWN = 14, 4, 2  # gRPC codes


class NoAnswer(CommandError):
    """The request may or may not take effect."""


async def call(cluster: Cluster, node: str, path: str, **request: Any) -> dict[str, Any]:
    """Raises CommandError, NoAnswer, or ConnectionRefusedError if nothing was sent."""
    try:
        async with (
            asyncio.timeout(COMMAND_TIMEOUT_S),
            aclosing(stream(cluster, node, path, **request)) as answers,
        ):
            async for answer in answers:
                return answer
    except TimeoutError as error:
        raise NoAnswer("Error: context deadline exceeded") from error
    raise NoAnswer("Error: the connection was closed")


async def stream(
    cluster: Cluster, node: str, path: str, **request: Any
) -> AsyncGenerator[dict[str, Any]]:
    """With HTTP/1.0, the body is plain lines of JSON until the connection closes."""
    body = json.dumps(request).encode()
    reader, writer = await cluster.connect(node, CLIENT_PORT)
    with closing(writer):
        head = [f"POST /v3/{path} HTTP/1.0", f"Content-Length: {len(body)}"]
        if token := cluster.system.token:
            head.append(f"Authorization: {token}")
        writer.write("\r\n".join([*head, "", ""]).encode() + body)
        for _ in range(HEADER_LINES_MAX):
            if not (await reader.readline()).strip():
                break
        while line := await reader.readline():
            answer = json.loads(line)
            if error := answer.get("error"):
                is_open = answer.get("code") in (UNAVAILABLE, DEADLINE_EXCEEDED, UNKNOWN)
                text = error if isinstance(error, str) else error.get("message")
                raise (NoAnswer if is_open else CommandError)(f"Error: {text}")
            yield answer.get("result", answer)


def encoded(text: str | bytes) -> str:
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


def decoded(field: str) -> str:
    return base64.b64decode(field).decode(errors="replace")


def prefix_range(prefix: str) -> dict[str, str]:
    """All keys that begin with the prefix. No byte of UTF-8 is 0xFF, so the last can be raised."""
    start = prefix.encode()
    end = start[:-1] + bytes([start[-1] + 1]) if start else b"\0"
    return {"key": encoded(start or b"\0"), "range_end": encoded(end)}
