"""The log of each item's answers, which only grows. Its writers hold the attempt's lock."""

import json
import uuid
from datetime import datetime
from typing import Any

from academy.quizzes.models import AttemptItem, ResponseEvent
from academy.web import arrivals
from labs.queries import fetch_rows

LOGGED_DRAFTS_MAX = 300  # of one question; drafts beyond are saved and no longer logged one by one
LOGGED_CHARACTERS_MAX = 500_000  # the same for long answers, such as code


def store_draft(item: AttemptItem, seq: int) -> None:
    """Saves and logs it in one statement, since Django's two would be a third of the request."""
    sql = """
        WITH saved AS (
            UPDATE quizzes_attemptitem
            SET draft = %(draft)s, typed = %(typed)s, draft_rev = %(rev)s, drafted_at = %(at)s,
                draft_event = %(event)s
            WHERE id = %(item)s
            RETURNING id, draft, typed, draft_event, drafted_at
        )
        INSERT INTO quizzes_responseevent
            (item_id, answer, typed, client_event_id, received_at, kind, seq, waited)
        SELECT saved.*, 'draft', %(seq)s, %(waited)s FROM saved WHERE %(is_logged)s
        RETURNING id
    """
    given = {
        "item": item.pk,
        "draft": None if item.draft is None else json.dumps(item.draft),
        "typed": None if item.typed is None else json.dumps(item.typed),
        "rev": item.draft_rev,
        "at": item.drafted_at,
        "event": item.draft_event,
        "seq": seq,
        "waited": arrivals.measure_wait(),
        "is_logged": item.draft_rev <= compute_log_limit(item.typed or item.draft),
    }
    fetch_rows(sql, given=given)


def compute_log_limit(answer: Any) -> int:
    return min(LOGGED_DRAFTS_MAX, LOGGED_CHARACTERS_MAX // len(repr(answer)))


def log(
    item: AttemptItem,
    kind: str,
    answer: Any,
    at: datetime,
    client_event_id: uuid.UUID | None = None,
    last_seq: int | None = None,
    *,
    typed: Any = None,
) -> ResponseEvent:
    """One more line of an item's log. The caller holds the attempt, and may know `last_seq`."""
    return ResponseEvent.objects.create(
        item=item,
        seq=(inspect_log(item)[0] if last_seq is None else last_seq) + 1,
        kind=kind,
        answer=answer,
        typed=typed,
        received_at=at,
        waited=arrivals.measure_wait(),
        client_event_id=client_event_id,
    )


def inspect_log(item: AttemptItem, client_event_id: uuid.UUID | None = None) -> tuple[int, bool]:
    """The number of the last line of an item's log, 0 where there is none, and whether it has this
    answer of a browser's. Asked with every answer, so Django does not write the statement.
    """
    sql = (
        "SELECT coalesce(max(seq), 0), coalesce(bool_or(client_event_id = %s::uuid), false) "
        "FROM quizzes_responseevent WHERE item_id = %s"
    )
    return fetch_rows(sql, given=[client_event_id, item.pk])[0]
