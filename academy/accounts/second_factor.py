"""allauth's second factor: codes from an authenticator app (TOTP), and recovery codes.

It guards passwords and one-time logins. Single sign-on and the LMS apply the school's own rules.
"""

from collections.abc import Callable
from typing import Any, cast

from allauth.core import context
from allauth.mfa.adapter import DefaultMFAAdapter
from allauth.mfa.base import views as base_views
from allauth.mfa.base.forms import AuthenticateForm
from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes import views as recovery_views
from allauth.mfa.stages import AuthenticateStage
from allauth.mfa.totp import views as totp_views
from allauth.mfa.totp.forms import ActivateTOTPForm
from allauth.mfa.totp.internal.auth import SECRET_SESSION_KEY
from django.core.exceptions import ValidationError
from django.db import IntegrityError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.cache import never_cache

from academy.accounts import logins, lost_factors, policy, recent_login, redirects, session_length
from academy.accounts.forms import Plain
from academy.accounts.models import User
from academy.accounts.views import ASKED_TO_STAY, step_aside
from academy.brand.memory import get_site_name
from labs.users import LoggedInRequest, require_user

type View = Callable[[HttpRequest], HttpResponse]
WRONG_CODE = "This code is wrong or has been used. Wait for your app's next code, and try again."
TOO_MANY_CODES = "Too many wrong codes. Wait five minutes and try again."


class MFAAdapter(DefaultMFAAdapter):
    def get_totp_issuer(self) -> str:
        """Apps take a colon for the end of the site's name."""
        return " ".join(get_site_name().replace(":", " ").split())


class CodeStage(AuthenticateStage):
    def _should_handle(self, request: HttpRequest) -> bool:
        is_by_sso = "sociallogin" in (self.login.signal_kwargs or {})
        return not is_by_sso and bool(super()._should_handle(request))

    def is_resumable(self, request: HttpRequest) -> bool:
        """The login page stays open to somebody who has no code at hand."""
        return False


class PlainCode(Plain):
    """Mixin, before one of allauth's forms with a code."""

    labels = {"code": "Code"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["code"].widget.attrs["inputmode"] = "numeric"

    def clean_code(self) -> str:
        try:
            return str(super().clean_code())  # type: ignore[misc]
        except ValidationError as error:
            is_wrong = error.code == "incorrect_code"
            raise ValidationError(WRONG_CODE if is_wrong else TOO_MANY_CODES) from error


class CodeForm(PlainCode, AuthenticateForm):
    help_texts = {"code": "The six digits from your authenticator app, or a recovery code."}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["code"].widget.attrs["autofocus"] = len(self.fields) == 1
        self.is_lost = lost_factors.is_lost(self.user)


class SetUpForm(PlainCode, ActivateTOTPForm):
    help_texts = {"code": "The six digits that the app now shows."}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        """Keeps the secret, because a phone may reload the page while its owner is in the app."""
        session = context.request.session
        shown = session.get(SECRET_SESSION_KEY)
        super().__init__(*args, **kwargs)
        if shown:
            self.secret = session[SECRET_SESSION_KEY] = shown


def ask_for_code(request: HttpRequest) -> HttpResponse:
    if step_aside(request).user.is_authenticated:
        return redirect("home")
    if request.method not in ("GET", "HEAD") and "code" not in request.POST:
        return redirect("mfa_authenticate")  # allauth would take it for a security key
    stays = ASKED_TO_STAY in request.session
    response: HttpResponse = base_views.authenticate(request)
    if request.user.pk is not None:
        request.session[logins.GAVE_CODE] = True
        request.session.pop(ASKED_TO_STAY, None)
        if stays:
            session_length.keep_logged_in(request)
    return response


def protect(view: Callable[[LoggedInRequest], HttpResponse]) -> View:
    """These pages show secrets, so even reading them needs a recent login."""

    @never_cache
    def guard(request: HttpRequest) -> HttpResponse:
        if getattr(request.user, "is_guest", False):
            return redirect("account_signup")
        return recent_login.ask_for_login(request) or view(cast(LoggedInRequest, request))

    return guard


@protect
def show_status(request: LoggedInRequest) -> HttpResponse:
    page = {"is_required": policy.needs_second_factor(request.user)}
    response: HttpResponse = base_views.IndexView.as_view(extra_context=page)(request)
    return response


class SetUpView(totp_views.ActivateTOTPView):
    def form_valid(self, form: SetUpForm) -> HttpResponse:
        try:
            super().form_valid(form)
        except IntegrityError:  # a double click, or another session that was faster
            if not has_secret(require_user(self.request.user), form.secret):
                return redirect("mfa_index")
        self.request.session[logins.GAVE_CODE] = True
        return redirect_to_codes(self.request)


def has_secret(user: User, secret: str) -> bool:
    return bool(Authenticator.objects.filter(user=user, data__secret=secret).exists())


@protect
def set_up(request: LoggedInRequest) -> HttpResponse:
    if policy.has_second_factor(request.user):
        return redirect_to_codes(request)
    page = {"is_held": policy.find_hold(request.user, request.session) is not None}
    response: HttpResponse = SetUpView.as_view(extra_context=page)(request)
    return response


def redirect_to_codes(request: HttpRequest) -> HttpResponse:
    query = {"next": redirects.read_next(request)}
    return redirect(reverse("mfa_view_recovery_codes", query=query))


@protect
def turn_off(request: LoggedInRequest) -> HttpResponse:
    if request.method == "POST" and policy.has_second_factor(request.user):
        totp_views.deactivate_totp(request)
        request.session.pop(logins.GAVE_CODE, None)
    return redirect("mfa_index")


@protect
def show_recovery_codes(request: LoggedInRequest) -> HttpResponse:
    """A POST replaces them."""
    if not policy.has_second_factor(request.user):
        return redirect("mfa_index")
    page = {"next": redirects.read_next(request) or reverse("mfa_index")}
    show: View = recovery_views.ViewRecoveryCodesView.as_view(extra_context=page)
    replace: View = recovery_views.generate_recovery_codes
    return replace(request) if request.method == "POST" else show(request)


download_recovery_codes = protect(recovery_views.download_recovery_codes)
