"""Reading a column's grades back, because an accepted score need not be the grade.

Moodle answers 200 for a grade that a teacher has overridden, and keeps the override. A teacher can
also change a grade at any later time, so every column is read again once a day.
"""

from datetime import timedelta
from decimal import Decimal

from django.utils import timezone

from academy.gradebook.numbers import format_points
from academy.lti.models import Course, LineItem, Score
from academy.lti.protocol import services
from academy.lti.protocol.remote import NotFound
from academy.site.refusals import Refused

State = Score.State
SETTLE = timedelta(seconds=30)  # after a column's last score, so that a burst is read back once
IN_DOUBT = timedelta(hours=1)
ROUTINE = timedelta(days=1)
ROUNDING = Decimal("0.0051")  # a platform may keep only two decimals of its own points


def compare_soon(item: LineItem) -> None:
    LineItem.objects.filter(pk=item.pk).update(compare_at=timezone.now() + SETTLE)


def compare(course: Course, item: LineItem) -> None:
    """A failure holds up no score. The column is tried again in an hour."""
    row, now = LineItem.objects.filter(pk=item.pk), timezone.now()
    row.update(compare_at=now + IN_DOUBT)
    delivered = item.scores.filter(state__in=[State.ACCEPTED, State.DIFFERS])
    if not delivered.exists():
        return
    try:
        found = services.fetch_results(course.platform, item.url)
    except NotFound as missing:
        delivered.update(state=State.DIFFERS, status=404, answer=str(missing))
        return
    except Refused:
        return
    for score in delivered.select_related("member__identity"):
        result = found.get(score.member.identity.subject)
        state = State.ACCEPTED if is_same(score, result) else State.DIFFERS
        if State.DIFFERS in (state, score.state):
            answer = describe_result(result, item.column.points)
            delivered.filter(pk=score.pk).update(state=state, status=200, answer=answer)
    differs = delivered.filter(state=State.DIFFERS).exists()
    row.update(compared_at=now, compare_at=now + (IN_DOUBT if differs else ROUTINE))


def describe_result(result: tuple[Decimal, Decimal] | None, column_points: Decimal) -> str:
    """States the platform's grade, also on the column's scale, on which instructors type it."""
    if result is None:
        return "The LMS has no grade."
    points, maximum = result
    there = f"{format_points(points)} of {format_points(maximum)}"
    here = f"{format_points(points / maximum * column_points)} of {format_points(column_points)}"
    return (
        f"The LMS has {there}." if there == here else f"The LMS has {there}, which is {here} here."
    )


def is_same(score: Score, result: tuple[Decimal, Decimal] | None) -> bool:
    """The platform scales scores to its own maximum, so they are compared on that scale."""
    if score.points is None or score.max is None or result is None:
        return score.points is None and result is None
    points, maximum = result
    return abs(score.points / score.max * maximum - points) <= ROUNDING
