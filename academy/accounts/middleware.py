"""Keeps a session that `policy` or an exam holds away from the rest of the site."""

import re
from collections.abc import Callable

from django.conf import settings
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest, HttpResponse

from academy.accounts import clear_text, policy, redirects
from academy.accounts.policy import Hold

type View = Callable[[HttpRequest], HttpResponse]
OTHER_LOGINS = (
    "/accounts/link/",
    "/accounts/sso/login/",
    "/accounts/sso/callback/",
    "/lti/login/",
    "/lti/launch/",
    "/lti/open/",
    "/lti/pick/",
    "/lti/enter/",
)
ALWAYS_OPEN = (
    *OTHER_LOGINS,
    "/accounts/logout/",
    "/accounts/reauthenticate/",
    "/accounts/reset/",
    "/theme/",
)
OPEN_PATHS = {
    Hold.GUEST: ("/accounts/", "/lti/enter/"),  # a guest's work still moves to an account
    Hold.SCHOOL_LOGIN: (*ALWAYS_OPEN, "/accounts/connect/", "/accounts/sso/"),
    Hold.SECOND_FACTOR: (*ALWAYS_OPEN, "/accounts/2fa/set-up/"),
}
OPEN_IN_EXAMS = (
    *OPEN_PATHS[Hold.SCHOOL_LOGIN],
    "/accounts/login/",
    "/accounts/password/",
    "/accounts/2fa/",
    "/admin/login/",
    "/admin/logout/",
)
PASSWORD_PAGES = re.compile(
    r"/accounts/(password/(change|set)|data/delete)/|/admin/(password_change|.*/password)/$"
)
STEPS = {Hold.SCHOOL_LOGIN: "connect_school_login", Hold.SECOND_FACTOR: "mfa_activate_totp"}
UNFINISHED = "Your login needs one more step. Open the site in another tab to finish it."
NEEDS_CODE = "Log in again, with the code from your authenticator app."


def enforce_policy(get_response: View) -> View:
    def middleware(request: HttpRequest) -> HttpResponse:
        has_session = settings.SESSION_COOKIE_NAME in request.COOKIES
        hold = policy.find_hold(request.user, request.session) if has_session else None
        response = apply_hold(request, hold) if hold else None
        response = response or guard_password(request) or get_response(request)
        return redirects.replace_dead_landing(request, response) if has_session else response

    return middleware


def guard_password(request: HttpRequest) -> HttpResponse | None:
    if PASSWORD_PAGES.match(request.path_info) and clear_text.bars_password(request, request.user):
        return clear_text.refuse_page(request)
    return None


def apply_hold(request: HttpRequest, hold: Hold) -> HttpResponse | None:
    """None lets the request pass, perhaps as that of an anonymous visitor."""
    is_open = request.path_info.startswith(OPEN_PATHS[hold])
    if hold is Hold.GUEST:
        if not is_open:
            request.user = AnonymousUser()
        return None
    if reason := explain_logout(request, hold):
        logout(request)
        if not request.path_info.startswith(OTHER_LOGINS):
            messages.info(request, reason)
        return None
    return None if is_open else redirects.send_to(request, STEPS[hold], UNFINISHED)


def explain_logout(request: HttpRequest, hold: Hold) -> str:
    """A held session ends if its account already has the stronger login."""
    if hold is Hold.SCHOOL_LOGIN:
        return policy.explain_refused_password(request.user)
    return NEEDS_CODE if policy.has_second_factor(request.user) else ""
