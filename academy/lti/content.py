"""What a link in the LMS can point at. A link names its page in the custom parameter `page`."""

from dataclasses import dataclass
from datetime import datetime
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Q
from django.urls import Resolver404, resolve, reverse

from academy.gradebook.models import Column
from academy.planning import openings
from academy.quiz_management import exam_names
from academy.quizzes.models import QuizSchedule
from academy.studio import briefs
from labs import catalog
from labs.exercises import registry
from lessons.course import outlines
from lessons.models import Quiz

POINTS = Decimal(100)  # of a quiz that has no column yet. A platform scales the scores to it.
MOODLE_POINTS_MAX = Decimal(100)


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    title: str
    page: str
    quiz: str = ""  # its name
    due_at: datetime | None = None
    detail: str = ""  # shown in the picker only


def offered(school_class_id: int | None) -> dict[str, list[Item]]:
    """What every visitor can see listed, and what the course's class has set or planned."""
    lessons = openings.select_lessons(school_class_id)
    own = QuizSchedule.objects.filter(school_class=school_class_id).values("quiz")
    quizzes = Quiz.objects.filter(
        Q(Quiz.LISTED, is_exam=False, lesson__in=lessons) | Q(pk__in=own),
        is_asked=True,
        lesson__published__isnull=False,
    )
    quizzes |= Quiz.objects.filter(pk__in=own, lesson=None, task="")  # its exams from the bank
    return {
        "Lessons": [
            Item(title=str(one), page=reverse("lesson", args=[one.number])) for one in lessons
        ],
        "Pages of lessons": [
            Item(title=f"{one.number} {page.title}", page=shape.page_address(one.number, page))
            for one in lessons
            if (shape := outlines.load_shape(one)).is_divided
            for page in shape.pages
        ],
        "Labs": [
            Item(title=catalog.find(slug).title, page=reverse("labs:lab", args=[slug]))
            for slug in catalog.slugs()
        ],
        "Exercises": [
            Item(title=registry.find(slug).title, page=reverse("exercises:editor", args=[slug]))
            for slug in (*registry.exercises(), *registry.bugs())
        ],
        "Design briefs": [
            Item(title=task.brief.title, page=reverse("studio:brief", args=[slug]))
            for slug, task in briefs.offered(AnonymousUser()).items()
        ],
        "Quizzes": [
            Item(
                title=one.label,
                page=reverse("quizzes:quiz", args=[one.name]),
                quiz=one.name,
            )
            for one in quizzes.select_related("lesson").order_by("lesson__order", "pk")
        ],
    }


def link_to(item: Item, launch_url: str, points: Decimal | None) -> dict[str, Any]:
    """A content item of Deep Linking, with a line item if there are points."""
    link: dict[str, Any] = {
        "type": "ltiResourceLink",
        "title": item.title,
        "url": launch_url,
        "custom": {"page": item.page},
        "window": {"targetName": "_blank"},
    }
    if points is not None:
        link["lineItem"] = line_item(item.title, points, name_resource(item.quiz))
    if item.due_at:  # without `available`, which would shut out a student who has an extension
        link["submission"] = {"endDateTime": item.due_at.isoformat(timespec="seconds")}
    return link


def fit_maximum(points: Decimal, product: str) -> Decimal:
    """Moodle silently drops a link whose maximum is not a whole number from 1 to 100. It scales the
    scores, so the nearest such number keeps the grades right and their weight close.
    """
    if product != "moodle":
        return points
    return min(max(points.to_integral_value(ROUND_HALF_UP), Decimal(1)), MOODLE_POINTS_MAX)


def name_resource(quiz_name: str) -> str:
    return f"quiz:{exam_names.get_stem(quiz_name)}"


def line_item_of(column: Column) -> dict[str, Any]:
    schedule = column.schedule
    resource = name_resource(schedule.quiz.name) if schedule else f"column:{column.lms_key}"
    return line_item(column.title, column.points, resource)


def line_item(label: str, points: Decimal, resource_id: str) -> dict[str, Any]:
    return {"label": label, "scoreMaximum": float(points), "resourceId": resource_id}


def destination(page: str) -> tuple[str, str]:
    """The path on this site, or nothing if it has no such page; and the name of its quiz."""
    try:
        match = resolve(page)
    except Resolver404:
        return "", ""
    if match.namespace == "lti":
        return "", ""
    return page, match.kwargs["name"] if match.view_name == "quizzes:quiz" else ""
