"""Sets the length of sessions. Staff often use a lecture hall's computer, so theirs ends after
eight idle hours, unless they ask to stay. Everybody else's lasts 30 days from the last visit.
"""

import time
from contextlib import suppress
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.contrib.sessions.backends.base import UpdateError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from academy.accounts import logins, policy, recent_login, redirects
from academy.accounts.models import User
from labs.users import AnyUser

STAYS, RENEW_AT = "stays_logged_in", "renew_at"
IDLE_S = 8 * 3600
# A renewal is a write, so it is rare. It also notices that somebody has become staff.
RENEW_STAFF_S, RENEW_OTHERS_S = 300, 3600


def begin(request: HttpRequest, user: User, **signal: Any) -> None:
    """Receives `user_logged_in`."""
    request.session.pop(STAYS, None)
    renew(request, user)


def note_activity(request: HttpRequest) -> None:
    """A page that polls by itself does not keep its session alive."""
    is_poll = request.method == "GET" and not redirects.is_navigation(request)
    if not is_poll and time.time() >= request.session.get(RENEW_AT, 0):
        renew(request, request.user)
        request.session.modified = False
        with suppress(UpdateError):  # pages can still be read on a full disk
            request.session.save()


def renew(request: HttpRequest, user: AnyUser) -> None:
    session, now = request.session, int(time.time())
    has_account = user.is_authenticated and not user.is_guest
    if has_account and not session.get(STAYS) and policy.counts_as_staff(user):
        session.update({logins.IDLE_ENDS_AT: now + IDLE_S, RENEW_AT: now + RENEW_STAFF_S})
    else:
        session.pop(logins.IDLE_ENDS_AT, None)
        session[RENEW_AT] = now + RENEW_OTHERS_S


def keep_logged_in(request: HttpRequest) -> None:
    request.session[STAYS] = True
    renew(request, request.user)


@require_POST
@login_required
@recent_login.require_recent_login
def stay_logged_in(request: HttpRequest) -> HttpResponse:
    """Keeps the session after a login that had no checkbox for it, such as single sign-on."""
    keep_logged_in(request)
    if logins.LINK_ENDS_AT not in request.session:
        messages.success(request, "You stay logged in on this computer until you log out.")
    return redirect("privacy:data")
