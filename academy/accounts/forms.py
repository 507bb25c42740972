"""allauth's forms in our words: labels above, no placeholders, a limit on every field."""

from typing import Any

from allauth.account import forms as allauth_forms
from django import forms
from django.conf import settings
from django.core.validators import MaxLengthValidator, RegexValidator
from django.http import HttpRequest

from academy.accounts.models import User

NAME_LENGTH_MAX = 32
NAME_RULE = (
    "A user name begins with a letter or a digit. It contains only letters, digits and the "
    "signs . _ + - and @."
)
NAME_VALIDATORS = [RegexValidator(r"\A[^\W_][\w.+@-]*\Z", NAME_RULE)]
PASSWORD_LENGTH_MAX = 128  # hashing costs time with length
PASSWORD_HELP = "At least 8 characters. Digits alone, your name and common passwords are refused."  # noqa: S105
EMAIL_HELP = "For password resets, receipts and announcements. Your instructor sees this address."


class Plain:
    """Mixin, before the form it changes."""

    fields: dict[str, forms.Field]
    labels: dict[str, str] = {}
    help_texts: dict[str, str] = {}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name, field in self.fields.items():
            field.widget.attrs.pop("placeholder", None)
            field.label = self.labels.get(name, field.label)
            field.help_text = self.help_texts.get(name, "")
            if "password" in name:
                limit(field, PASSWORD_LENGTH_MAX)


def limit(field: Any, length_max: int) -> None:
    field.max_length = length_max
    field.validators.append(MaxLengthValidator(length_max))
    field.widget.attrs["maxlength"] = str(length_max)


class LoginForm(Plain, allauth_forms.LoginForm):
    labels = {"login": "User name", "password": "Password"}


class SignupForm(Plain, allauth_forms.SignupForm):
    invitation: Any = None  # set while sign-up is closed, and used up by the new account
    labels = {
        "username": "User name",
        "email": "Email",
        "password1": "Password",
        "password2": "Password again",
    }
    help_texts = {
        "username": f"2 to {NAME_LENGTH_MAX} letters, digits or the signs . _ + - @. The first "
        "character is a letter or a digit. Your instructor sees this name.",
        "email": "The site sends no mail. Your instructor sees this address.",
        "password1": PASSWORD_HELP,
    }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        limit(self.fields["username"], NAME_LENGTH_MAX)
        if settings.MAIL_HOST:
            self.fields["email"].help_text = EMAIL_HELP

    def custom_signup(self, request: HttpRequest, user: User) -> None:
        if self.invitation is not None:
            self.invitation.accept(request, user)


class ChangePasswordForm(Plain, allauth_forms.ChangePasswordForm):
    labels = {
        "oldpassword": "Current password",
        "password1": "New password",
        "password2": "New password again",
    }
    help_texts = {"password1": PASSWORD_HELP}


class SetPasswordForm(Plain, allauth_forms.SetPasswordForm):
    labels = {"password1": "Password", "password2": "Password again"}
    help_texts = {"password1": PASSWORD_HELP}
