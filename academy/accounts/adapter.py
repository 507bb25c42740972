"""Where our accounts differ from allauth's: a guest who signs up keeps the row, a guest who logs in
is asked about, only wrong passwords count.

allauth counts a try as wrong until it was checked, which refuses a class that logs in at one
moment. Here a try counts once it is known to be wrong. So that nobody gets more tries by making
them at once, those for one name are checked one after the other.
"""

from typing import Any

from allauth.account.adapter import DefaultAccountAdapter
from django.contrib import messages
from django.db import connection, transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse

from academy.accounts import (
    adoption,
    clear_text,
    guests,
    last_seen,
    logins,
    policy,
    rate_limits,
    redirects,
)
from academy.accounts.models import User

WRONG = "login_failed"  # its limits


class AccountAdapter(DefaultAccountAdapter):
    error_messages = DefaultAccountAdapter.error_messages | {
        "username_password_mismatch": "The user name or the password is wrong. Check both, or ask "
        "your instructor for a link to set a new password.",
        "too_many_login_attempts": "Too many wrong passwords for this account. Wait five minutes "
        "and try again.",
        "too_many_wrong_here": "Too many wrong passwords came from your network. Wait a few "
        "minutes and try again.",
        "username_taken": "Somebody has this name already. Choose another.",
        "username_blacklisted": "This name is reserved. Choose another.",
        "enter_current_password": "That is not your current password.",
    }

    def new_user(self, request: HttpRequest) -> Any:
        guest = getattr(request, "guest", None)
        if guest is not None and guests.claim(guest):
            guest.is_guest = False
            return guest
        return super().new_user(request)

    def get_login_stages(self) -> list[str]:
        return ["academy.accounts.second_factor.CodeStage"]

    def pre_login(self, request: HttpRequest, user: User, **login: Any) -> HttpResponse | None:
        if user.is_simulated:
            return self.respond_user_inactive(request, user)
        is_by_password = read_method(login) is logins.Method.PASSWORD
        if is_by_password and (refusal := explain_refusal(request, user)):
            messages.error(request, refusal)
            return redirect(reverse("account_login", query={"next": redirects.read_next(request)}))
        return super().pre_login(request, user, **login)

    def post_login(self, request: HttpRequest, user: User, **login: Any) -> HttpResponse:
        logins.record(request.session, read_method(login))
        if read_method(login) is logins.Method.SSO:
            policy.note_identity(request.session, login["signal_kwargs"]["sociallogin"].account)
        elif login["signup"]:  # which also keeps a guest's work without asking
            request.session.pop(adoption.PROGRESS, None)
        response: HttpResponse = super().post_login(request, user, **login)
        redirects.note_landing(request, response)
        return response

    def login(self, request: HttpRequest, user: User) -> None:
        super().login(request, user)
        last_seen.mark_seen(request)  # or the next page would write the session again
        adoption.offer(request, user)

    def authenticate(self, request: HttpRequest, **credentials: Any) -> Any:
        with transaction.atomic(), connection.cursor() as cursor:
            cursor.execute(
                "SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))",
                [self._get_login_attempts_cache_key(request, **credentials)],
            )
            return super().authenticate(request, **credentials)

    def pre_authenticate(self, request: HttpRequest, **credentials: Any) -> None:
        reached = rate_limits.count(rate_limits.LOOK, self.wrong_passwords(request, **credentials))
        if reached:
            raise self.validation_error(
                "too_many_login_attempts" if reached.per == "key" else "too_many_wrong_here"
            )

    def authentication_failed(self, request: HttpRequest, **credentials: Any) -> None:
        rate_limits.count(rate_limits.ADD, self.wrong_passwords(request, **credentials))

    def wrong_passwords(
        self, request: HttpRequest, **credentials: Any
    ) -> dict[str, rate_limits.Rate]:
        return rate_limits.limits(
            request, WRONG, key=self._get_login_attempts_cache_key(request, **credentials)
        )

    def _get_login_attempts_cache_key(self, request: HttpRequest, **credentials: Any) -> str:
        """The name alone. allauth puts the host before it, and a browser may name any port
        there.
        """
        return f"log-in:{credentials['username'].lower()}"

    def respond_user_inactive(self, request: HttpRequest, user: User) -> HttpResponse:
        """Said to whoever gave the account's password, and to nobody else."""
        return render(request, "account/account_inactive.html", status=403)

    def forget_wrong_passwords(self, request: HttpRequest, user: User) -> None:
        """Whoever has just set a password by a link need not wait for having typed the old one
        wrong.
        """
        self._delete_login_attempts_cached_email(request, username=user.username)

    def get_password_change_redirect_url(self, request: HttpRequest) -> str:
        """Where nothing else was asked for: who teaches begins with their classes."""
        return reverse("classes:classes" if request.user.is_staff else "home")


def explain_refusal(request: HttpRequest, user: User) -> str:
    if clear_text.bars_password(request, user):
        return clear_text.REFUSED
    return policy.explain_refused_password(user)


def read_method(login: dict[str, Any]) -> logins.Method:
    """`login` holds the arguments of allauth's `pre_login` or `post_login`."""
    details = login["signal_kwargs"] or {}
    if "sociallogin" in details:
        return logins.Method.SSO
    return logins.Method.LINK if "by_link" in details else logins.Method.PASSWORD
