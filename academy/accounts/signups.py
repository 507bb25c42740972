"""The sign-up page. While sign-up is closed, a class's invitation still creates one account."""

from typing import Any

from allauth.account import views as allauth_views
from django.conf import settings
from django.db import IntegrityError, transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse

from academy.accounts import hooks, policy, redirects
from academy.accounts.views import step_aside


class SignupView(allauth_views.SignupView):
    invitation: hooks.Invitation | None = None

    def is_open(self) -> bool:
        if not (settings.ALLOW_SIGNUP or settings.REQUIRE_SCHOOL_LOGIN):
            self.invitation = hooks.find_invitation(redirects.read_next(self.request))
        return policy.allows_signup() or self.invitation is not None

    def closed(self) -> HttpResponse:
        page = {"next": redirects.read_next(self.request)}
        return render(self.request, "account/signup_closed.html", page, status=403)

    def get_success_url(self) -> Any:
        return reverse("classes:classes") if self.invitation else super().get_success_url()

    def form_valid(self, form: Any) -> HttpResponse:
        form.invitation = self.invitation
        # Two people may take one name in the same moment: the second is told, and a guest stays a
        # guest.
        try:
            with transaction.atomic():
                return super().form_valid(form)
        except IntegrityError:
            form.add_error("username", "Somebody has just taken this name. Choose another.")
            return self.form_invalid(form)


def sign_up(request: HttpRequest) -> HttpResponseBase:
    return SignupView.as_view()(step_aside(request))
