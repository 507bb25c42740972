"""Django's sessions in the database, read with a query that is compiled once.

A session may have an earlier end than its row and its cookie. That end is checked here, so
it also holds for websockets, and it waits for an attempt in progress.
"""

from datetime import UTC, datetime
from typing import Any

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.db.models import QuerySet
from django.utils import timezone

from academy.accounts import hooks
from academy.accounts.logins import IDLE_ENDS_AT, LINK_ENDS_AT
from labs.queries import compile_once, take_first


@compile_once
def _list_unexpired(key: str | None, at: datetime) -> QuerySet[Session]:
    return Session.objects.filter(session_key=key, expire_date__gt=at)


class SessionStore(db.SessionStore):  # stored sessions are signed with this class's name
    def _get_session_from_db(self) -> Session | None:
        found = take_first(_list_unexpired(self.session_key, timezone.now()))
        if found is None:
            self._session_key = None
        return found

    def load(self) -> dict[str, Any]:
        data = super().load()
        if has_ended(data):
            self._session_key = None
            return {}
        return data


def has_ended(data: dict[str, Any]) -> bool:
    ends = [data[name] for name in (IDLE_ENDS_AT, LINK_ENDS_AT) if name in data]
    if not ends:
        return False
    ends_at = datetime.fromtimestamp(min(ends), UTC)
    if timezone.now() < ends_at:
        return False
    return not hooks.is_in_attempt(data.get(SESSION_KEY), ends_at)
