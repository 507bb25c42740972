"""Finding a gradebook column's line item on the platform, or creating it there.

Its `resourceId` is the quiz's name or the column's `lms_key`, both of which survive a copy of the
class.

Canvas's services can neither set nor reveal how an assignment displays its grade, which is points
by default. If an instructor changes that to complete or incomplete, `score_submission` in its
`scores_controller.rb` passes any score above 0, while the result keeps the score that we sent. So
the page LMS can only state this limit.
"""

from typing import Any

from academy.gradebook import final_grades
from academy.gradebook.models import Column
from academy.lti import content, problems
from academy.lti.models import Course, LineItem
from academy.lti.protocol import claims, services
from academy.lti.protocol.remote import Unavailable
from academy.site.refusals import Refused

CANNOT_CREATE = (
    "The LMS has no such column and does not let Academy create one. Its administrator can allow "
    "that, which Moodle calls “grade sync and column management”. Then open a link from the course "
    "and choose Send again."
)


def locate(course: Course, item: LineItem) -> bool:
    """False if the platform is unavailable. Any other failure waits for the instructor."""
    row = LineItem.objects.filter(pk=item.pk)
    try:
        url = find_or_create(course, item)
    except Refused as refused:
        if item.url:  # a platform may take scores without letting the site list its columns
            row.update(needs_lookup=False)
            return True
        is_outage = isinstance(refused, Unavailable)
        advice = "The site keeps trying." if is_outage else "Choose Send again to try once more."
        advice = problems.advise_on(str(refused)) or advice
        row.update(problem=f"{refused} {advice}", needs_lookup=is_outage)
        return not is_outage
    if url != item.url:
        if url and course.line_items.filter(column=item.column, url=url).exists():
            row.delete()  # its link was deleted and added again, and the new one is known
            return True
        item.scores.update(submitted_at=None)
    row.update(url=url, needs_lookup=False, problem="" if url else CANNOT_CREATE)
    return True


def find_or_create(course: Course, item: LineItem) -> str:
    """The address, or nothing if the line item is missing and may not be created."""
    if not find_list_scope(course):
        return item.url
    wanted, listed = content.line_item_of(item.column), list_all(course)
    found = (
        [one for one in listed if one.get("id") == item.url]
        or [one for one in listed if one.get("resourceId") == wanted["resourceId"]]
        or find_namesakes(item.column, listed)
    )
    if found:
        return services.address_of(found[0])
    if not course.allows(services.LINE_ITEM_SCOPE):
        return ""
    return services.create_line_item(course.platform, course.line_items_url, wanted)


def find_namesakes(column: Column, listed: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Line items that the site made for a column of this title in another class. They come with a
    copy of the course, also if the class here was set up anew.
    """
    if column.schedule_id or column.is_final:
        return []
    keys = column.school_class.columns.values_list("lms_key", flat=True)
    own = {f"column:{key}" for key in (*keys, final_grades.LMS_KEY)}
    return [
        one
        for one in listed
        if claims.text(one, "label") == column.title
        and claims.text(one, "resourceId").startswith("column:")
        and one["resourceId"] not in own
    ]


def list_all(course: Course) -> list[dict[str, Any]]:
    """Nothing if the platform does not allow it. Raises Refused."""
    scope = find_list_scope(course)
    return services.list_line_items(course.platform, course.line_items_url, scope) if scope else []


def find_list_scope(course: Course) -> str:
    scopes = (services.LINE_ITEM_SCOPE, services.LINE_ITEM_READ_SCOPE)
    return next(filter(course.allows, scopes), "") if course.line_items_url else ""
