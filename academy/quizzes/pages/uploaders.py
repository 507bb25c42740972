"""Who may send a large file. It is decided from the headers, before the body is read.

The views check again, so this only keeps strangers from filling a web process's memory.
"""

from collections.abc import Callable
from functools import partial
from importlib import import_module
from io import BytesIO
from typing import Any

from django.conf import settings
from django.contrib import auth
from django.core.handlers.asgi import ASGIRequest
from django.urls import Resolver404, resolve

from academy.quizzes.models import Attempt
from labs.live.threads import in_a_thread
from lessons.access import rights

# By the name of a view: whether the request, whose session has this user, may send it a large file.
# The apps that stand on this one add theirs.
UPLOADERS: dict[str, Callable[[ASGIRequest, Any], bool]] = {}


async def may_upload(scope: Any) -> bool:
    return await in_a_thread(partial(is_uploader, ASGIRequest(scope, BytesIO())))


def is_uploader(request: ASGIRequest) -> bool:
    """A student who answers in an attempt for a class, somebody who writes lessons, or one of
    the `UPLOADERS`.
    """
    try:
        match = resolve(request.path_info)
    except Resolver404:
        return False
    key = request.COOKIES.get(settings.SESSION_COOKIE_NAME)
    request.session = import_module(settings.SESSION_ENGINE).SessionStore(key)
    user = auth.get_user(request)
    if admits := UPLOADERS.get(match.view_name):
        return admits(request, user)
    if match.view_name == "quizzes:upload" and user.is_authenticated:
        own = Attempt.objects.filter(pk=match.kwargs["pk"], user=user.pk)
        return own.exclude(school_class=None).exists()
    return rights.may_write(user)
