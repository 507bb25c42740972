"""Keeps what is the same for every reader, such as the course or a plan, under a version.

The version is a digest of the transaction ids and places of the rows, which PostgreSQL changes with
every write. So no writer has to announce anything, and each request checks it once. Only requests
that read use the cache, and they must not change the objects that they share.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping
from contextvars import ContextVar
from functools import lru_cache
from typing import Any

from django.http import HttpRequest, HttpResponse

from labs.queries import fetch_rows

type View = Callable[[HttpRequest], HttpResponse]
KEPT_MAX = 64  # the course, and the plans of the classes that are active

_checked: ContextVar[dict[Hashable, Any] | None] = ContextVar("checked_rows", default=None)


def share_rows(get_response: View) -> View:
    def middleware(request: HttpRequest) -> HttpResponse:
        token = _checked.set({} if request.method in ("GET", "HEAD") else None)
        try:
            return get_response(request)
        finally:
            _checked.reset(token)

    return middleware


def write_version_query(sources: Iterable[str]) -> str:
    """Each source is a table with an optional WHERE clause."""
    rows = " UNION ALL ".join(f"SELECT xmin, ctid FROM {source}" for source in sources)  # noqa: S608
    return f"SELECT sum(hashtextextended(xmin::text || ctid::text, 0)) FROM ({rows}) AS rows"  # noqa: S608


def load_shared[Value](
    key: Hashable, load: Callable[[], Value], version_query: str, given: Mapping[str, Any]
) -> Value:
    """`key` names every input of `load` besides the rows that the version covers."""
    checked = _checked.get()
    if checked is None:
        return load()
    if key not in checked:
        slot, version = _get_slot(key), fetch_rows(version_query, given=given)
        kept_version, value = slot[0]
        if version != kept_version:
            value = load()
            if version == fetch_rows(version_query, given=given):  # nobody wrote meanwhile
                slot[0] = version, value
        checked[key] = value
    return checked[key]


@lru_cache(maxsize=KEPT_MAX)
def _get_slot(key: Hashable) -> list[tuple[Any, Any]]:
    return [(None, None)]
