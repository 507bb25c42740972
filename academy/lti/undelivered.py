"""Finds the grades that an LMS lacks, for the list of open work before grades are finalised."""

from collections import Counter
from typing import Any

from django.urls import reverse

from academy.classes.models import Role, SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import grid
from academy.gradebook.open_work import Check, Link
from academy.lti.models import Course, Score


def check_class(school_class: SchoolClass, **signal: Any) -> Check | None:
    """Receives `checks_wanted`. It compares cells with accepted scores, so it also finds columns
    that are not sent and students who did not come from the LMS.
    """
    if not Course.objects.filter(school_class=school_class).exists():
        return None
    scores = Score.objects.filter(
        line_item__course__school_class=school_class, state=Score.State.ACCEPTED
    )
    accepted = set(scores.values_list("member__identity__user", "line_item__column", "points"))
    students = set(
        school_class.memberships.filter(role=Role.STUDENT).values_list("user", flat=True)
    )
    lacking = Counter(
        column
        for (user, column), cell in grid.load_class_cells(school_class).cells.items()
        if user in students
        and cell.points is not None
        and (user, column, cell.points) not in accepted
    )
    url = reverse("lti:courses", args=[school_class.pk])
    return Check(
        title="Grades that the LMS lacks",
        consequence="They count here, so a total that the LMS calculates will differ.",
        links=[
            Link(column.title, url, counted(lacking[column.pk], "grade"))
            for column in grid.list_columns(school_class)
            if lacking[column.pk]
        ],
    )
