from typing import Any

from allauth.account import views as allauth_views
from allauth.account.adapter import get_adapter
from allauth.account.utils import perform_login
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.core.ratelimit import consume_or_429
from django.conf import settings
from django.contrib import messages
from django.contrib.auth import login as log_in
from django.contrib.auth import logout
from django.contrib.auth import views as django_views
from django.contrib.auth.models import AnonymousUser
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse, reverse_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from academy.accounts import (
    clear_text,
    guests,
    hooks,
    logins,
    lost_factors,
    one_time_links,
    policy,
    recent_login,
    redirects,
    session_length,
)
from academy.audit.models import record

ASKED_TO_STAY = "asked_to_stay"


def login(request: HttpRequest) -> HttpResponseBase:
    response: HttpResponseBase = allauth_views.login(step_aside(request))
    if request.method == "POST":
        if "stay" not in request.POST:
            request.session.pop(ASKED_TO_STAY, None)
        elif request.user.is_authenticated:
            session_length.keep_logged_in(request)
        else:
            request.session[ASKED_TO_STAY] = True  # until the second factor is given
    return response


def log_out(request: HttpRequest) -> HttpResponseBase:
    response: HttpResponseBase = allauth_views.logout(request)
    if request.method == "POST":
        clear_browser(response)
    return response


def clear_browser(response: HttpResponseBase) -> None:
    """The header reaches all tabs, but only over HTTPS. The cookie brings `logged_out.js`."""
    response["Clear-Site-Data"] = '"storage"'
    response.set_cookie("logged_out", "1", max_age=60, samesite="Lax")


def step_aside(request: HttpRequest) -> HttpRequest:
    """allauth turns anyone who is logged in away from its doors. A guest may pass: it becomes
    `request.guest` until the adapter decides.
    """
    if request.user.is_authenticated and request.user.is_guest:
        request.guest = request.user  # type: ignore[attr-defined]
        request.user = AnonymousUser()
    return request


def change_password(request: HttpRequest) -> HttpResponseBase:
    return account_holders_only(request, allauth_views.password_change)


def set_password(request: HttpRequest) -> HttpResponseBase:
    """A password can confirm a login, so an old session must not give itself one. A new site's
    first instructor has no other login to repeat.
    """
    user = request.user
    is_connected = user.pk and (policy.has_sso_login(user) or hooks.has_lms_login(user))
    question = recent_login.ask_for_login(request) if is_connected else None
    return question or account_holders_only(request, allauth_views.password_set)


def account_holders_only(request: HttpRequest, view: Any) -> HttpResponseBase:
    """A guest gets a password by signing up, which also gives it a name."""
    if request.user.is_authenticated and request.user.is_guest:
        return redirect("account_signup")
    return view(request)


@require_POST
def guest(request: HttpRequest) -> HttpResponse:
    guests.ensure_user(request)
    return HttpResponseRedirect(redirects.read_next(request) or reverse("start"))


@require_GET
def forgot_password(request: HttpRequest) -> HttpResponse:
    return render(request, "account/forgot_password.html")


class ResetPasswordView(django_views.PasswordResetConfirmView):
    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self.guard_password() or super().get(request, *args, **kwargs)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        return self.guard_password() or super().post(request, *args, **kwargs)

    def guard_password(self) -> HttpResponse | None:
        is_barred = self.user and clear_text.bars_password(self.request, self.user)
        return clear_text.refuse_page(self.request) if is_barred else None

    def form_valid(self, form: Any) -> HttpResponse:
        get_adapter().forget_wrong_passwords(self.request, self.user)
        return super().form_valid(form)


reset_password = ResetPasswordView.as_view(
    template_name="account/reset_password.html",
    token_generator=one_time_links.reset_tokens,
    success_url=reverse_lazy("reset_password_done"),
    reset_url_token="new",  # noqa: S106 (a path segment, not a secret)
)


@require_GET
def reset_password_done(request: HttpRequest) -> HttpResponse:
    messages.success(request, "Your new password is set. Log in with it.")
    return redirect("account_login")


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def first_login(request: HttpRequest, token: str) -> HttpResponse:
    """A look at the link changes nothing, so a mail scanner or a preview cannot burn it; the button
    does.
    """
    refusal = consume_or_429(request, action="first_login")
    if refusal:
        raise ImmediateHttpResponse(refusal)
    if request.method != "POST":
        user = one_time_links.first_login_user(token)
        return render(
            request, "account/first_login.html", {"instructor": user}, status=200 if user else 410
        )
    with transaction.atomic():
        # The row is locked, so of two requests with one link only the first finds the token still
        # true.
        user = one_time_links.first_login_user(token, lock=True)
        if user is None:
            return render(request, "account/first_login.html", {"instructor": None}, status=410)
        log_in(request, user, backend="django.contrib.auth.backends.ModelBackend")
    logins.record(request.session, logins.Method.LINK)
    page = "classes:classes" if clear_text.is_unencrypted(request) else "account_set_password"
    return redirect(choose_page_after_link(page))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def log_in_once(request: HttpRequest, pk: int, token: str) -> HttpResponse:
    """Only the button uses up the link. An account with a second factor then gives its code."""
    if refusal := consume_or_429(request, action="first_login"):
        raise ImmediateHttpResponse(refusal)
    user = one_time_links.find_login_user(pk, token)
    if user and request.method != "POST":
        return render(request, "account/one_time_login.html", {"account": user})
    if user is None or not one_time_links.use_up_login(user):
        return render(request, "account/one_time_login.html", status=410)
    lost_factors.remove_if_lost(user)
    current = step_aside(request).user
    if current.is_authenticated and (current.pk != user.pk or policy.has_second_factor(user)):
        logout(request)
    record(user, "used a one-time login")
    url = choose_page_after_link("home")
    return perform_login(request, user, redirect_url=url, signal_kwargs={"by_link": True})


def choose_page_after_link(usual: str) -> str:
    if not settings.REQUIRE_SCHOOL_LOGIN:
        return reverse(usual)
    return reverse("sso" if settings.OIDC_ISSUER else "home")


@never_cache
@require_GET
def connect_school_login(request: HttpRequest) -> HttpResponse:
    if policy.find_hold(request.user, request.session) is not policy.Hold.SCHOOL_LOGIN:
        return redirects.follow_next(request)
    return render(request, "account/connect.html", {"next": redirects.read_next(request)})
