"""Who a websocket belongs to: as `channels.auth` finds out, in the threads of sockets and not in
the one that all would share.
"""

from functools import partial
from typing import Any

from channels.auth import AuthMiddleware, get_user
from channels.sessions import CookieMiddleware, SessionMiddleware
from django.contrib.auth.models import AnonymousUser

from academy.accounts.policy import find_hold
from labs.live.threads import in_a_thread


def find_user(scope: Any) -> Any:
    """A session that the login policy holds is anonymous here."""
    user = get_user.func(scope)
    return AnonymousUser() if find_hold(user, scope["session"]) else user


class Visitor(AuthMiddleware):
    async def resolve_scope(self, scope: Any) -> None:
        scope["user"]._wrapped = await in_a_thread(partial(find_user, scope))


def with_user(inner: Any) -> Any:
    return CookieMiddleware(SessionMiddleware(Visitor(inner)))
