"""The route on other folders' pages, which may not import this one."""

from dataclasses import replace
from typing import Any

from django import template

from academy.classes.models import SchoolClass
from academy.learning import reviews
from academy.learning.agendas import Agenda, Assignment, find_agenda, group_work, list_graded_next
from academy.learning.page_list import PageList, build_page_list
from academy.learning.paths import Turn, find_path
from academy.learning.staff_menu import StaffMenu, build_menu, find_lesson_path
from academy.learning.summaries import KINDS, Summary, sum_up_route
from academy.learning.taught import list_untaught
from academy.quizzes.models import Attempt
from academy.quizzes.pages.presentation import Row
from labs.catalog.studio.brief import Brief
from lessons.content.pages import Page, label_page
from lessons.content.route_lines import Kind, Line
from lessons.models import Lesson
from lessons.routes.steps import Step, name_page

register = template.Library()


@register.simple_tag(takes_context=True)
def route_summary(context: Any) -> Summary:
    path = find_path(context.request)
    return sum_up_route(path, path.route)


@register.simple_tag(takes_context=True)
def step_turn(context: Any, kind: Kind, name: str) -> Turn:
    return find_path(context.request).find_turn(Line(kind, name))


@register.simple_tag(takes_context=True)
def lesson_turn(context: Any, lesson: Lesson, page: Page | None, is_overview: bool) -> Turn:
    """For a page, the overview, or else the whole text."""
    path = find_lesson_path(context.request)
    if page:
        line = name_page(lesson.number, page)
        return replace(path.find_turn(line), deeper=path.find_deeper(line))
    return path.enter_lesson(lesson.number) if is_overview else path.leave_lesson(lesson.number)


@register.simple_tag(takes_context=True)
def route_pages(context: Any) -> PageList:
    return build_page_list(
        find_lesson_path(context.request),
        context["listed_in"].number,
        open_number=context["lesson"].number,
        open_page=context["page"],
        done=context["done"],
    )


@register.simple_tag(takes_context=True)
def lesson_route(context: Any) -> dict[str, Any]:
    """The route's `title`, and the class if its staff follow its plan."""
    path = find_lesson_path(context.request)
    is_taught = path.plan and path is not find_path(context.request)
    return {
        "title": path.route.title,
        "is_plan": bool(path.plan),
        "taught": path.terms[0].school_class if is_taught else None,
    }


@register.simple_tag(takes_context=True)
def page_label(context: Any, lesson: Lesson, page: Page) -> str:
    steps = find_lesson_path(context.request).list_pages(lesson.number)
    return label_page([step.page for step in steps if step.page], page)


@register.simple_tag(takes_context=True)
def load_staff_menu(context: Any) -> StaffMenu | None:
    """A draft has none, because its banner leads to the editor."""
    if context.get("draft"):
        return None
    return build_menu(context.request, context["lesson"], context.get("page"))


@register.simple_tag(takes_context=True)
def result_turn(context: Any, attempt: Attempt) -> Turn:
    """A review is no step, so it leads to wherever the student is."""
    path = find_path(context.request)
    if attempt.is_review:
        return Turn(next=path.next)
    return path.find_turn(attempt.quiz.line)


@register.simple_tag(takes_context=True)
def class_agenda(context: Any, school_class: SchoolClass) -> Agenda | None:
    return find_agenda(find_path(context.request), school_class)


@register.inclusion_tag("learning/parts/lesson_dates.html", takes_context=True)
def lesson_dates(context: Any, number: str) -> dict[str, Any]:
    """Each deadline that the reader's plans give the lesson or its pages: the first assignment
    that has it, and how many more there are.
    """
    path = find_path(context.request)
    groups: dict[Any, list[Assignment]] = {}
    for term in path.terms:
        for one in Agenda(path=path, school_class=term.school_class, term=term).assignments:
            if one.entry.listed_in == number and one.entry.kind != "quiz" and one.is_expected:
                groups.setdefault((term.school_class, one.deadline), []).append(one)
    return {"dates": [(first, len(others)) for first, *others in groups.values()]}


@register.simple_tag
def count_retries(attempt: Attempt, rows: list[Row]) -> int:
    return len(reviews.list_wrong(attempt, rows))


@register.filter
def duration(minutes: int) -> str:
    """To the half hour from two hours on, and to the hour from ten."""
    if minutes < 120:
        return f"{minutes} min"
    hours = round(minutes / 60) if minutes >= 600 else round(minutes / 30) / 2
    return f"{hours:g} hours"


@register.filter
def step_label(step: Step, number: str = "") -> str:
    """Its title, with its kind if it is a task and its lesson if that is not lesson `number`."""
    if step.kind == "page":
        return step.title if step.listed_in == number else f"{step.listed_in} {step.title}"
    return step.title if step.kind == "quiz" else f"{step.title} ({KINDS[step.kind][0]})"


register.filter(group_work)


@register.inclusion_tag("learning/parts/graded_next.html")
def show_graded_next(shown: Agenda | list[Agenda]) -> dict[str, Any]:
    listed = [shown] if isinstance(shown, Agenda) else shown
    return {"agendas": listed, "graded_next": list_graded_next(listed)}


@register.simple_tag(takes_context=True)
def fold_untaught(context: Any, board: dict[str, Any], brief: Brief) -> dict[str, Any]:
    """Returns the data of a studio's board, with what the route has not taught folded away."""
    folded = list_untaught(find_path(context.request), brief)
    return board | {"palette": board["palette"] | {"folded": folded}}
