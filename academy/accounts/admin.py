import shlex
from typing import Any

import allauth.account.admin
import allauth.mfa.admin
import allauth.socialaccount.admin  # noqa: F401 (they register what is unregistered below)
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount, SocialApp, SocialToken
from django.contrib import admin, messages
from django.contrib.admin.models import CHANGE, LogEntry
from django.contrib.auth.admin import GroupAdmin as DjangoGroupAdmin
from django.contrib.auth.admin import UserAdmin as DjangoUserAdmin
from django.contrib.auth.models import Group
from django.contrib.auth.views import redirect_to_login
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.html import format_html
from unfold.admin import ModelAdmin
from unfold.forms import AdminPasswordChangeForm, UserChangeForm, UserCreationForm

from academy.accounts import one_time_links, redirects, roles
from academy.accounts.models import User
from academy.accounts.recent_login import ask_for_login, require_recent_login
from academy.audit.models import record
from academy.runtime.paths import TYPED
from academy.web.public_address import build_public_url

LINKS_MAX = 20


def use_site_login(request: HttpRequest, extra_context: Any = None) -> HttpResponse:
    """The admin's own form would skip the rate limits and the second factor."""
    url = redirects.read_next(request) or reverse("admin:index")
    if not request.user.is_authenticated:
        return redirect_to_login(url)
    if not request.user.is_staff:
        raise PermissionDenied
    return HttpResponseRedirect(url)


admin.site.login = use_site_login  # type: ignore[method-assign]
admin.site.unregister(Group)
admin.site.unregister([Authenticator, EmailAddress, SocialAccount, SocialApp, SocialToken])


class RightsAdmin(ModelAdmin):
    """For rows that grant rights, so every change needs a recent login."""

    def changeform_view(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        return require_recent_login(super().changeform_view)(request, *args, **kwargs)

    def changelist_view(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        return require_recent_login(super().changelist_view)(request, *args, **kwargs)

    def delete_view(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        return require_recent_login(super().delete_view)(request, *args, **kwargs)


@admin.register(Group)
class GroupAdmin(DjangoGroupAdmin, RightsAdmin):
    pass


@admin.register(User)
class UserAdmin(DjangoUserAdmin, RightsAdmin):
    form = UserChangeForm
    add_form = UserCreationForm
    change_password_form = AdminPasswordChangeForm
    list_display = ["username", "kind", "seen_on", "date_joined", "is_active"]
    list_filter = ["is_guest", "is_staff", "is_superuser", "is_active", "groups"]
    ordering = ["-date_joined"]
    actions = ["hand_out_reset_link"]
    readonly_fields = ["is_guest", "seen_on", "last_login", "date_joined", "deleting"]
    fieldsets = (
        (None, {"fields": ("username", "password", "is_guest")}),
        ("Person", {"fields": ("first_name", "last_name", "email")}),
        (
            "Rights",
            {"fields": ("is_active", "is_staff", "is_superuser", "groups", "user_permissions")},
        ),
        ("Dates", {"fields": ("last_login", "seen_on", "date_joined")}),
        ("Deleting the account", {"fields": ("deleting",)}),
    )

    # A typed password cannot wait in the session, so these two ask before they show their form.
    def add_view(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        return ask_for_login(request) or super().add_view(request, *args, **kwargs)

    def user_change_password(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        return ask_for_login(request) or super().user_change_password(request, *args, **kwargs)

    @admin.display(description="kind")
    def kind(self, user: User) -> str:
        if user.is_guest:
            return "guest"
        if user.is_superuser:
            return "administrator"
        return (
            ", ".join(group.name for group in user.groups.all()) or "no role"
            if user.is_staff
            else "student"
        )

    def get_queryset(self, request: HttpRequest) -> QuerySet[User]:
        """Instructors find the students of their own classes, administrators everybody."""
        return roles.of_own_classes(request.user, super().get_queryset(request)).prefetch_related(
            "groups"
        )

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Who may change a member of staff can become one, so only superusers may."""
        return super().has_change_permission(request, obj) and (
            obj is None or request.user.is_superuser or not obj.is_staff
        )

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Nobody deletes a row here: attempts, marks and answers would go with it. There is one
        door, `academy/privacy/erasure.py`.
        """
        return False

    @admin.display(description="how to delete it")
    def deleting(self, user: User) -> str:
        return format_html(
            "The person can delete the account under <em>Account</em> in the menu. On the "
            "server, <code>{} delete_account {}</code> shows what would be deleted and what "
            "classes keep without the name. With <code>--yes</code> it deletes the account. "
            "If you clear “Active”, the account stays as it is and nobody can log in to it.",
            TYPED,
            shlex.quote(user.username),
        )

    def get_readonly_fields(self, request: HttpRequest, obj: Any = None) -> Any:
        if request.user.is_superuser:
            return self.readonly_fields
        return [*self.readonly_fields, "is_staff", "is_superuser", "groups", "user_permissions"]

    def has_hand_out_permission(self, request: HttpRequest) -> bool:
        return roles.is_instructor(request.user) and request.user.has_perm(
            "accounts.hand_out_reset_link"
        )

    @admin.action(
        description="Make a one-time link to set a new password", permissions=["hand_out"]
    )
    def hand_out_reset_link(self, request: HttpRequest, users: QuerySet[User]) -> None:
        for user in users[:LINKS_MAX]:
            self.hand_out(request, user)
        if users.count() > LINKS_MAX:
            self.message_user(
                request,
                f"Links were made for the first {LINKS_MAX} accounts only. Select the others and "
                "repeat the action.",
                messages.WARNING,
            )

    def hand_out(self, request: Any, user: User) -> None:
        if not roles.may_hand_out_reset_link(request.user, user):
            self.message_user(
                request, f"No link was made for {user.username}: {refusal(user)}", messages.ERROR
            )
            return
        LogEntry.objects.log_actions(
            request.user.pk, [user], CHANGE, "Made a one-time password link.", single_object=True
        )
        record(user, "made a one-time password link")
        url = build_public_url(request, one_time_links.reset_path(user))
        text = format_html(
            "Give this link to {} and to nobody else. It works once, within the next three "
            "days: <code>{}</code>",
            user.username,
            url,
        )
        self.message_user(request, text, messages.SUCCESS)


def refusal(user: User) -> str:
    if user.is_guest:
        return "a guest has no password. A guest who signs up chooses one."
    if not user.is_active:
        return "the account is switched off."
    return (
        "only an administrator can make links for staff and for students who are not in your "
        "classes."
    )
