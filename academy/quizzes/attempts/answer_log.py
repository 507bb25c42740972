"""The log of each item's answers, which only grows. Its writers hold the attempt's lock."""

import json
import uuid
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from academy.quizzes.models import AttemptItem, ResponseEvent
from academy.web import arrivals
from labs.queries import fetch_rows

LOGGED_DRAFTS_MAX = 300  # of one question; drafts beyond are saved and no longer logged one by one
LOGGED_CHARACTERS_MAX = 500_000  # the same for long answers, such as code
NEXT_SEQ = "(SELECT coalesce(max(seq), 0) + 1 FROM quizzes_responseevent WHERE item_id = new.item)"
STORE_DRAFTS = f"""
    WITH new AS (
        SELECT * FROM jsonb_to_recordset(%(rows)s::jsonb)
            AS (item bigint, draft jsonb, typed jsonb, rev integer, at timestamptz, event uuid,
                is_logged boolean)
    ), saved AS (
        UPDATE quizzes_attemptitem
        SET draft = new.draft, typed = new.typed, draft_rev = rev, drafted_at = at,
            draft_event = event
        FROM new WHERE id = new.item AND attempt_id = %(attempt)s
    )
    INSERT INTO quizzes_responseevent
        (item_id, answer, typed, client_event_id, received_at, kind, seq, waited)
    SELECT item, draft, typed, event, at, 'draft', {NEXT_SEQ}, %(waited)s
    FROM new WHERE is_logged
    RETURNING id
"""  # noqa: S608 - built of a constant
LOG_FINALS = f"""
    INSERT INTO quizzes_responseevent (item_id, answer, typed, received_at, kind, seq, waited)
    SELECT item, answer, typed, %s, 'final', {NEXT_SEQ}, %s
    FROM jsonb_to_recordset(%s::jsonb) AS new (item bigint, answer jsonb, typed jsonb)
    RETURNING id
"""  # noqa: S608 - built of a constant


def store_drafts(changed: Sequence[AttemptItem], confirmed: Sequence[AttemptItem]) -> None:
    """Saves the drafts of one attempt, and logs those that have `changed`, in one statement."""
    items = [*changed, *confirmed]
    rows = [
        {
            "item": item.pk,
            "draft": item.draft,
            "typed": item.typed,
            "rev": item.draft_rev,
            "at": item.drafted_at and item.drafted_at.isoformat(),
            "event": item.draft_event and str(item.draft_event),
            "is_logged": item in changed
            and item.draft_rev <= compute_log_limit(item.typed or item.draft),
        }
        for item in items
    ]
    if rows:
        given = {"rows": json.dumps(rows), "attempt": items[0].attempt_id}
        fetch_rows(STORE_DRAFTS, given=given | {"waited": arrivals.measure_wait()})


def log_finals(answers: Iterable[tuple[AttemptItem, Any]], at: datetime) -> None:
    """In one statement, for any number of attempts."""
    rows = [{"item": item.pk, "answer": answer, "typed": item.typed} for item, answer in answers]
    fetch_rows(LOG_FINALS, given=[at, arrivals.measure_wait(), json.dumps(rows)])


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
    answer of a browser's.
    """
    sql = (
        "SELECT coalesce(max(seq), 0), coalesce(bool_or(client_event_id = %s::uuid), false) "
        "FROM quizzes_responseevent WHERE item_id = %s"
    )
    return fetch_rows(sql, given=[client_event_id, item.pk])[0]
