from typing import Any

from allauth.account.adapter import get_adapter
from django import forms

from academy.accounts.forms import PASSWORD_LENGTH_MAX
from academy.accounts.models import User
from academy.mail.models import Announcement


class AnnouncementForm(forms.ModelForm):
    class Meta:
        model = Announcement
        fields = ["subject", "text"]
        widgets = {"text": forms.Textarea(attrs={"rows": 6})}


class PreferencesForm(forms.Form):
    email = forms.EmailField(label="Email", required=False, max_length=254)
    password = forms.CharField(
        label="Your password",
        help_text="Needed only to change the address, because a password reset goes there.",
        required=False,
        strip=False,
        max_length=PASSWORD_LENGTH_MAX,
        widget=forms.PasswordInput(attrs={"autocomplete": "current-password"}),
    )
    receipts = forms.BooleanField(label="A receipt for each quiz that I submit", required=False)
    announcements = forms.BooleanField(
        label="The announcements of my classes, replies to my messages, and reminders",
        required=False,
    )

    def __init__(self, user: User, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.user = user
        if not user.has_usable_password():
            del self.fields["password"]

    def lock_address(self) -> None:
        """For a connection on which the password must not be typed."""
        if self.fields.pop("password", None):
            self.fields["email"].disabled = True
            self.fields["email"].help_text = "Change it in a browser on the server, or over HTTPS."

    def clean_password(self) -> str:
        """Wrong ones count with those of the login page."""
        password = self.cleaned_data["password"]
        is_new = self.cleaned_data.get("email", self.user.email) != self.user.email
        if is_new and not (password and get_adapter().reauthenticate(self.user, password)):
            raise forms.ValidationError("Enter your current password to change the address.")
        return password
