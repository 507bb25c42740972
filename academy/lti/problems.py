"""Causes and remedies for grades that differ in the LMS, as the instructor reads them."""

from datetime import timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from academy.classes.models import Role, SchoolClass
from academy.lti import results
from academy.lti.models import Course, Score
from academy.lti.protocol import remote, services

State = Score.State
TRIES_TOLERATED = 4  # the fifth comes after almost three minutes
OUTAGE_TOLERATED = timedelta(hours=1)
NOT_GRADABLE = (
    "The student is probably no longer enrolled in the course, or cannot be graded there. Enrol "
    "them in the LMS and choose Send again, or remove them from this class."
)
BY_STATUS: dict[int | None, str] = {
    400: NOT_GRADABLE,
    403: "The LMS does not let Academy grade here. Check that the course is still open and that "
    "the tool may send grades, and then choose Send again.",
    404: "The activity or its grade column was probably deleted in the LMS. Choose Send again to "
    "create a new column, or Stop sending. Canvas can also answer so for a course that has "
    "concluded, which you must reopen first.",
    409: "The LMS takes its own grade for the newer one, as it does after two quick changes. The "
    "site keeps trying. If this lasts, ask an administrator to check the clocks of both servers.",
    422: "The assignment is probably unpublished, or the student is no longer enrolled in the "
    "course. Correct that in the LMS, and then choose Send again.",
    500: "The grade or its column is probably locked in the LMS. Unlock it there, and then choose "
    "Send again or wait, since the site tries at least once an hour.",
}
# The platform's own reason says more than its status, which platforms use differently.
BY_REASON = {
    "course has concluded": "Canvas takes no grades once a course has concluded. Extend the "
    "course's end date there, or ask its administrator to reopen it, and then choose Send again.",
    **dict.fromkeys(remote.UNKNOWN_STUDENT, NOT_GRADABLE),
}
REFUSED = "Remove the cause in the LMS, and then choose Send again."
OVERRIDDEN = (
    "Somebody probably changed or overrode it there. To keep that grade, enter it in the gradebook "
    "here. Otherwise, remove any override in the LMS and choose Send again."
)
KEEPS_TRYING = "The site keeps trying. If this lasts, tell the LMS's administrator."
UNCONFIRMED = f"It has not been read back lately, so a change there would not show. {KEEPS_TRYING}"
HELD = "It is sent when the student can see it here. Until then, the LMS keeps what it has."
TO_EXCUSE = (
    "The student is exempt, but Canvas counts the empty cell as 0 in its final score, and lets no "
    "tool excuse anybody. Enter EX in Canvas's gradebook, and then confirm it here."
)
ALL_OR_NOTHING = (
    "Do not let Canvas display one of these assignments as complete or incomplete. It then gives "
    "full marks for any score above 0, and does not tell Academy."
)
NO_SCORES = (
    "The LMS does not let Academy send grades. Ask its administrator to allow that, and then open "
    "a link from the course."
)
NO_COLUMNS = "The LMS does not let Academy create columns, so grades only go to those of links."
NO_RESULTS = (
    "The LMS has not allowed Academy to read grades back, so a grade that somebody changes or "
    "overrides there still shows as accepted."
)


def find_for(school_class: SchoolClass) -> QuerySet[Score]:
    """The scores that will not be right in the LMS until somebody acts. A short failure is left to
    the retries, and a student who has left the class needs nothing.
    """
    is_stuck = (
        Q(tries__gt=TRIES_TOLERATED)
        | Q(line_item__course__outage_since__lt=timezone.now() - OUTAGE_TOLERATED)
        | ~Q(line_item__course__scopes__contains="score")
        | ~Q(line_item__problem="")
    )
    return Score.objects.filter(
        Q(state__in=[State.REFUSED, State.DIFFERS, State.TO_EXCUSE])
        | (Q(state=State.WAITING) & is_stuck),
        line_item__course__school_class=school_class,
        line_item__is_active=True,
        line_item__column__removed_at=None,
        member__identity__user__in=school_class.memberships.filter(role=Role.STUDENT).values(
            "user"
        ),
    )


def explain(course: Course, score: Score) -> str:
    """The likely cause and the remedy, or nothing if all is well or the score is just queued."""
    item = score.line_item
    if score.state == State.HELD:
        return HELD
    if score.state in (State.TO_EXCUSE, State.EXCUSED):
        return TO_EXCUSE if score.state == State.TO_EXCUSE else ""
    if score.state == State.DIFFERS:
        return BY_STATUS.get(score.status, OVERRIDDEN)
    if score.state == State.REFUSED:
        return advise_on(score.answer) or BY_STATUS.get(score.status, REFUSED)
    if not (item.is_active and course.platform.is_active):
        return ""  # nothing is retried or read back, and the page says so
    if score.state == State.ACCEPTED:
        is_archived = course.school_class is not None and course.school_class.archived
        is_read_back = course.allows(services.RESULT_SCOPE) and not is_archived
        return explain_accepted(score) if is_read_back else ""
    if not course.allows(services.SCORE_SCOPE):
        return NO_SCORES
    if item.problem:
        return item.problem
    if course.outage:
        return f"{course.outage} {KEEPS_TRYING}"
    return BY_STATUS.get(score.status, "") if score.tries else ""


def advise_on(answer: str) -> str:
    """Returns the remedy for a reason that the platform gave, if that reason is known."""
    return next((advice for reason, advice in BY_REASON.items() if reason in answer), "")


def explain_accepted(score: Score) -> str:
    """Nothing if a recent reading has confirmed it."""
    read_at, overdue = score.line_item.compared_at, timezone.now() - results.IN_DOUBT
    if score.tried_at and (read_at is None or read_at < score.tried_at):
        return UNCONFIRMED if score.tried_at < overdue else "The site will read it back shortly."
    return UNCONFIRMED if read_at and read_at + results.ROUTINE < overdue else ""


def list_limits(course: Course) -> list[str]:
    """What the platform does not allow with grades."""
    if not course.allows(services.SCORE_SCOPE):
        return [NO_SCORES]
    limits = {services.LINE_ITEM_SCOPE: NO_COLUMNS, services.RESULT_SCOPE: NO_RESULTS}
    texts = [text for scope, text in limits.items() if not course.allows(scope)]
    return [*texts, ALL_OR_NOTHING] if course.platform.is_canvas else texts
