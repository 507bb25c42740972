"""Who has this name and this password. Each try costs one hash, whoever is asked for."""

from typing import Any

from allauth.account.auth_backends import AuthenticationBackend
from django.conf import settings
from django.contrib.auth.hashers import check_password
from django.core.exceptions import PermissionDenied
from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.http import HttpRequest

from academy.accounts import hooks
from academy.accounts.models import User
from labs.queries import compile_once, take_first


def _select_active(pk: int) -> QuerySet[User]:
    """`writing` saves the hold of an exam a query on every page."""
    writing = hooks.select_writing().filter(user=OuterRef("pk"))
    people = User.objects.filter(pk=pk, is_active=True, is_simulated=False)
    return people.annotate(writing=Subquery(writing[:1]))


_list_active = compile_once(_select_active)


@compile_once
def _list_active_with_role(pk: int) -> QuerySet[User]:
    """Saves `policy.needs_second_factor` a query on every page of a student."""
    enrolments = hooks.select_class_staff().filter(user=OuterRef("pk"))
    return _select_active(pk).annotate(is_class_staff=Exists(enrolments))


@compile_once
def _list_next(name: str) -> QuerySet[User]:
    return User.objects.filter(is_guest=False, username__gt=name).order_by("username")[:1]


class PasswordBackend(AuthenticationBackend):
    """The settings name other backends for sessions that they opened; no password gets there.

    A hash with older parameters takes longer to check. So a name that nobody has takes as long as
    the next account in the alphabet: otherwise a slow answer would tell that there is an account.
    """

    def authenticate(self, request: HttpRequest | None, **credentials: Any) -> User | None:
        name = credentials.get("username") or ""
        self.next = take_first(_list_next(name))
        user = super().authenticate(request, **credentials)
        if user is None:
            raise PermissionDenied  # to Django: ask no other backend
        return user

    def get_user(self, user_id: int) -> User | None:
        list_users = _list_active_with_role if settings.REQUIRE_STAFF_MFA else _list_active
        return take_first(list_users(user_id))

    def _mitigate_timing_attack(self, password: str) -> None:
        if self.next is None:
            super()._mitigate_timing_attack(password)
        else:
            check_password(password, self.next.password)
