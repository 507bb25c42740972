"""The types of whoever asks.

`labs` and `lessons` may not import the site's user model, but mypy's plugin for Django resolves
`_User` to `AUTH_USER_MODEL`. So `User` is `academy.accounts.models.User` under any import.
"""

from typing import TYPE_CHECKING

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest

from labs.hooks import Hook

if TYPE_CHECKING:
    from django.contrib.auth.models import AnonymousUser, _User

type User = _User  # an account, which may be a guest's
type AnyUser = User | AnonymousUser  # `is_authenticated` narrows it to a User


class LoggedInRequest(HttpRequest):
    """The request of a view that only logged-in users reach, such as one with `login_required`."""

    user: User


def require_user(user: AnyUser) -> User:
    """Narrows the type after a check that no anonymous visitor passes, such as that of an owner."""
    if not user.is_authenticated:
        raise PermissionDenied
    return user


@Hook
def ensure_user(request: HttpRequest) -> User:
    """The logged-in user, or a new guest. The site decides whether it admits guests."""
    raise NotImplementedError
