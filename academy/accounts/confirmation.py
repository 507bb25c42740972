"""The page on which somebody who is logged in confirms that, for `recent_login`."""

from typing import Any

from allauth.account.adapter import get_adapter
from django import forms
from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from academy.accounts import clear_text, hooks, logins, policy, recent_login, redirects
from academy.accounts.second_factor import CodeForm
from academy.audit.models import record
from labs.users import LoggedInRequest


class ConfirmationForm(CodeForm):
    password = forms.CharField(
        strip=False,
        widget=forms.PasswordInput(attrs={"autocomplete": "current-password", "autofocus": True}),
    )
    field_order = ["password", "code"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not policy.has_second_factor(self.user):
            del self.fields["code"]

    def clean_password(self) -> None:
        if not get_adapter().reauthenticate(self.user, self.cleaned_data["password"]):
            raise forms.ValidationError("That is not your password.")

    def clean_code(self) -> str:
        """A mistyped password does not use up the code."""
        return "" if self.errors else super().clean_code()


@never_cache
@sensitive_post_parameters()
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def confirm_login(request: LoggedInRequest) -> HttpResponse:
    if logins.is_recent(request.session):
        return resume(request)
    form = None
    if accepts_password(request):
        form = ConfirmationForm(request.POST or None, user=request.user)
        if form.is_valid():
            if "code" in form.fields and form.authenticator.type == "recovery_codes":
                record(form.user, "confirmed a login with a recovery code")
            logins.confirm(request.session)
            return redirect(request.get_full_path())
    page = {
        "form": form,
        "has_sso": policy.has_sso_login(request.user),
        "has_lms": hooks.has_lms_login(request.user),
        "back": redirects.read_next(request) if "form" in request.GET else "",
        "minutes": logins.RECENT_S // 60,
    }
    return render(request, "account/reauthenticate.html", page)


def accepts_password(request: LoggedInRequest) -> bool:
    """If the school's login is required, only on the way to connecting it."""
    user = request.user
    if clear_text.bars_password(request, user):
        return False
    is_allowed = not settings.REQUIRE_SCHOOL_LOGIN or logins.is_by_password(request.session)
    return bool(is_allowed and user.has_usable_password())


def resume(request: HttpRequest) -> HttpResponse:
    """The browser posts the form again, so it passes every check that the first one would."""
    if waiting := recent_login.take_form(request, request.GET.get("form", "")):
        return render(request, "account/resume.html", {"waiting": waiting})
    return redirects.follow_next(request)
