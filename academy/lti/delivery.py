"""Sending one score, and what the platform's answer means for it.

    2xx                      accepted, and read back soon
    409, 500                 this cell is retried with exponential backoff, and the others go on
    other 5xx, throttling,   an outage, which stops the course's job until its own retry
    no answer, no token
    other 4xx                refused, until the cell changes or the instructor sends it again

Moodle answers 409 unless a score's timestamp is in a later second than its own time of receipt of
the last one. Only waiting helps, because no timestamp of ours can be sure to pass that test. It
answers 500 for a grade that a teacher has locked.

Only the status and the reason in a JSON error are stored, because an error page can contain a
session key. A score carries the hand-in time of the attempt that decides the grade, and is a new
submission for Canvas only if that time has changed.
"""

from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.utils import timezone

from academy.lti import outbox, results
from academy.lti.models import ANSWER_LENGTH_MAX, Course, Score
from academy.lti.protocol import services
from academy.lti.protocol.remote import Response, Unavailable
from academy.site.refusals import Refused

State = Score.State
TICK = timedelta(milliseconds=1)
CONFLICT, LOCKED = 409, 500
PAUSES_S = (2, 8, 30, 120, 600, 1800, 3600)  # the last one repeats


def send(course: Course, score: Score) -> bool:
    """False if the platform is unavailable."""
    at = max(timezone.now(), score.tried_at + TICK) if score.tried_at else timezone.now()
    row = Score.objects.filter(pk=score.pk)
    try:
        outcome = deliver(course, score, at)
    except Unavailable as outage:
        row.update(tried_at=at)
        record_outage(course, str(outage))
        return False
    except Refused as refused:  # the line item's address is not allowed
        outcome = {"state": State.REFUSED, "answer": str(refused)[:ANSWER_LENGTH_MAX]}
    row.update(tried_at=at, **outcome)
    record_outage(course, "")
    if outcome["state"] == State.ACCEPTED:
        results.compare_soon(score.line_item)
    return True


def deliver(course: Course, score: Score, at: datetime) -> dict[str, Any]:
    """Returns the fields of the score that the answer changes. Raises Refused."""
    item, identity = score.line_item, score.member.identity
    handed_in = None if score.points is None else outbox.find_hand_in(item.column, identity.user_id)
    post = partial(
        services.post_score,
        course.platform,
        item.url,
        identity.subject,
        points=score.points,
        out_of=score.max,
        at=at,
        submitted_at=handed_in,
    )
    is_new = handed_in not in (None, score.submitted_at)
    response = post(is_new_submission=is_new)
    if is_new and response.status == 422:  # Canvas allows no more attempts, but takes the grade
        response = post(is_new_submission=False)
    status = CONFLICT if is_outdated(response) else response.status
    said = {"status": status, "answer": response.summary}
    if response.is_success:
        return said | {"state": State.ACCEPTED, "submitted_at": handed_in or score.submitted_at}
    if status in (CONFLICT, LOCKED):
        pause = timedelta(seconds=PAUSES_S[min(score.tries, len(PAUSES_S) - 1)])
        retry_at = timezone.now() + pause
        return said | {"state": State.WAITING, "tries": score.tries + 1, "retry_at": retry_at}
    if response.is_temporary:
        raise Unavailable(response.summary)
    return said | {"state": State.REFUSED}


def is_outdated(response: Response) -> bool:
    """Canvas answers 400 where the standard asks for 409."""
    return response.status == 400 and "before last updated" in response.error_text


def record_outage(course: Course, reason: str) -> None:
    """An empty reason says that the platform is back."""
    if reason != course.outage:
        course.outage = reason
        course.outage_since = (course.outage_since or timezone.now()) if reason else None
        Course.objects.filter(pk=course.pk).update(outage=reason, outage_since=course.outage_since)
