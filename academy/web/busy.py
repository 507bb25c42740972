"""The reply to a request that has waited too long. It needs no thread and no database."""

import json
import random
from functools import cache
from typing import Any

from django.template.loader import render_to_string

RETRY_S = (4, 10)  # a range, so that those who were refused together do not come back together
RETRIES = "The site is busy, and it saves quiz answers first. This page tries again by itself."
NOT_DONE = "The site is busy, so your request was not carried out. Try again in a few seconds."
HEADERS = [
    (b"cache-control", b"no-store"),
    (b"content-security-policy", b"default-src 'self'"),
    (b"x-content-type-options", b"nosniff"),
]


async def refuse(scope: Any, send: Any) -> None:
    seconds = str(random.randint(*RETRY_S)).encode()  # noqa: S311
    headers = [*HEADERS, (b"retry-after", seconds)]
    if b"application/json" in dict(scope["headers"]).get(b"accept", b""):
        kind, body = b"application/json", json.dumps({"code": "busy", "text": NOT_DONE}).encode()
    else:
        retries = scope["method"] == "GET"  # a refresh would drop what a form has sent
        headers += [(b"refresh", seconds)] if retries else []
        kind, body = b"text/html; charset=utf-8", render_page(retries)
    headers += [(b"content-type", kind), (b"content-length", str(len(body)).encode())]
    await send({"type": "http.response.start", "status": 503, "headers": headers})
    await send({"type": "http.response.body", "body": body})


@cache
def render_page(retries: bool) -> bytes:
    page = {"text": RETRIES if retries else NOT_DONE, "retries": retries}
    return render_to_string("503.html", page).encode()
