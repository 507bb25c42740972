"""Adds the client's address to the log line of a request."""

from contextlib import suppress

import structlog
from allauth.account.adapter import get_adapter
from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest


def bind_address(request: HttpRequest, **_: object) -> None:
    """The address that the limits on logins count, which only trusted proxies may name."""
    with suppress(ImproperlyConfigured, PermissionDenied):  # the request has none
        structlog.contextvars.bind_contextvars(ip=get_adapter().get_client_ip(request))
