"""Django's sessions in the database, read with a query that is compiled once."""

from datetime import datetime

from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.db.models import QuerySet
from django.utils import timezone

from labs.queries import compile_once, take_first


@compile_once
def _list_unexpired(key: str, at: datetime) -> QuerySet[Session]:
    return Session.objects.filter(session_key=key, expire_date__gt=at)


class SessionStore(db.SessionStore):  # stored sessions are signed with this class's name
    def _get_session_from_db(self) -> Session | None:
        found = take_first(_list_unexpired(self.session_key, timezone.now()))
        if found is None:
            self._session_key = None
        return found
