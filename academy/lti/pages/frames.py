"""The few pages that a platform may show in a frame. None of them uses a session."""

import logging
from collections.abc import Callable, Sequence
from functools import wraps
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.csp import CSP
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.csp import csp_override

from academy.lti.protocol.registration import ToolAddresses
from academy.lti.protocol.remote import Unavailable
from academy.site.refusals import Refused

logger = logging.getLogger(__name__)
ANYWHERE = ("*",)
type View = Callable[..., HttpResponse]


def framed(
    request: HttpRequest,
    template: str,
    page: dict[str, Any],
    origins: Sequence[str],
    *,
    posts_to: Sequence[str] = (),
    status: int = 200,
) -> HttpResponse:
    policy = {"frame-ancestors": list(origins), "form-action": [CSP.SELF, *posts_to]}
    view = xframe_options_exempt(lambda _: render(request, template, page, status=status))
    return csp_override(settings.SECURE_CSP | policy)(view)(request)


def explains_refusals(view: View) -> View:
    """The page of a refusal has nothing to click, so any frame may show it."""

    @never_cache
    @wraps(view)
    def explaining(request: HttpRequest, **parts: Any) -> HttpResponse:
        try:
            return view(request, **parts)
        except Refused as refused:
            logger.info("LTI request refused: %r", str(refused))
            status = 502 if isinstance(refused, Unavailable) else 400
            page = {"reason": str(refused), "is_launch": not parts}
            return framed(request, "lti/refused.html", page, ANYWHERE, status=status)

    return explaining


def is_in_frame(request: HttpRequest) -> bool:
    return request.headers.get("Sec-Fetch-Dest") in ("iframe", "frame", "embed", "object")


def is_from_own_page(request: HttpRequest) -> bool:
    """Does the job of the CSRF token, which needs a cookie."""
    return request.headers.get("Origin") == f"{request.scheme}://{request.get_host()}"


def tool_addresses(request: HttpRequest) -> ToolAddresses:
    login, launch, keyset = (
        request.build_absolute_uri(reverse(f"lti:{name}")) for name in ("login", "launch", "keyset")
    )
    return ToolAddresses(login=login, launch=launch, keyset=keyset)
