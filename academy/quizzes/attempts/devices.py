"""One device writes an attempt in a room. It is known by a random cookie of its own, which a login
leaves alone. The site stores only the cookie's hash, and nothing else about the browser.
"""

import hashlib
import secrets
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import timedelta

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from academy.quizzes.models import Attempt

COOKIE = "academy_device"
COOKIE_AGE = timedelta(days=7)
DISPLACED = (
    "This exam has moved to another device. What you sent from this one is kept, but it counts "
    "only if your instructor accepts it."
)

_cookies: ContextVar[Mapping[str, str]] = ContextVar("device_cookies")


def identify(cookies: Mapping[str, str]) -> str:
    """Empty for a browser that has no such cookie."""
    secret = cookies.get(COOKIE)
    return hashlib.sha256(secret.encode()).hexdigest()[:32] if secret else ""


def ensure_device(request: HttpRequest) -> str:
    """Has `send_cookie` renew the cookie, or give the browser one."""
    secret = request.COOKIES.get(COOKIE, "")
    if not (secret.isascii() and secret.isalnum()):
        secret = secrets.token_hex(16)
    request.COOKIES[COOKIE] = request.META[COOKIE] = secret
    return identify(request.COOKIES)


def send_cookie(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    if secret := request.META.get(COOKIE):
        secure = settings.SESSION_COOKIE_SECURE
        response.set_cookie(
            COOKIE, secret, COOKIE_AGE, secure=secure, httponly=True, samesite="Lax"
        )
    return response


@contextmanager
def recognise(cookies: Mapping[str, str]) -> Iterator[None]:
    """In the block, `is_displaced` is about the device that has these cookies."""
    before = _cookies.set(cookies)
    try:
        yield
    finally:
        _cookies.reset(before)


def is_displaced(attempt: Attempt) -> bool:
    """Whether the caller is not the device that writes. Outside a request, it never is that one."""
    return bool(attempt.device) and identify(_cookies.get({})) != attempt.device
