"""The route on other folders' pages, which may not import this one."""

from dataclasses import replace
from typing import Any

from django import template
from django.utils.http import urlencode

from academy.accounts.redirects import find_way_back, read_next
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.learning import reviews
from academy.learning.agendas import Agenda, Assignment, find_agenda, group_work, list_graded_next
from academy.learning.finals.papers import find_current_final
from academy.learning.page_list import PageList, build_page_list
from academy.learning.paths import Path, Turn, find_path
from academy.learning.shop_story import name_chapter
from academy.learning.staff_menu import StaffMenu, build_menu, find_lesson_path
from academy.learning.summaries import KINDS, Count, Summary, sum_up_route
from academy.learning.taught import list_untaught
from academy.quizzes.models import Attempt
from academy.quizzes.pages.presentation import Row
from labs.catalog.studio.brief import Brief
from lessons.content.pages import Page, label_page
from lessons.content.route_lines import Kind, Line
from lessons.models import Lesson
from lessons.routes.steps import Step, count_minutes, name_page

register = template.Library()


@register.simple_tag(takes_context=True)
def route_summary(context: Any) -> Summary:
    path = find_path(context.request)
    return sum_up_route(path, path.route)


@register.filter
def minutes_in(summary: Summary, lesson: Lesson) -> int:
    """The time that the route spends on a lesson's pages and tasks."""
    return count_minutes([step for step in summary.steps if step.listed_in == lesson.number])


@register.simple_tag(takes_context=True)
def can_continue(context: Any) -> bool:
    """Whether the reader has begun a lesson. An error page may come before the user is known."""
    request = context.get("request")
    return hasattr(request, "user") and find_path(request).last_place is not None


@register.simple_tag(takes_context=True)
def way_back(context: Any) -> str:
    """The query with which a login returns to this page. The pages of the login pass theirs on."""
    request = context.get("request")
    if request is None:
        return ""
    namespace = getattr(request.resolver_match, "namespace", "")  # one's data and tokens have one
    is_login = request.path.startswith("/accounts/") and not namespace
    back = read_next(request) if is_login else find_way_back(request)
    return f"?{urlencode({'next': back})}" if back not in ("", "/") else ""


@register.simple_tag(takes_context=True)
def step_turn(context: Any, kind: Kind, name: str) -> Turn:
    return find_path(context.request).find_turn(Line(kind, name))


@register.simple_tag(takes_context=True)
def lesson_turn(context: Any, lesson: Lesson, page: Page | None, is_overview: bool) -> Turn:
    """For a page, the overview, or else the whole text."""
    path = find_lesson_path(context.request)
    if page:
        line = name_page(lesson.number, page)
        turn = replace(path.find_turn(line), deeper=path.find_deeper(line))
    else:
        turn = path.enter_lesson(lesson.number) if is_overview else path.leave_lesson(lesson.number)
    # Staff follow their class's plan here, while their Continue follows their own route.
    return turn if path is find_path(context.request) else replace(turn, is_resuming=False)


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
        return path.resumption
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
def describe_size(counts: list[Count]) -> str:
    """For example "12 pages and 1 task"."""
    return " and ".join(f"{count.total} {count.noun}" for count in counts)


@register.filter
def step_label(step: Step, number: str = "") -> str:
    """Its title, with its kind if it is a task and its lesson if that is not lesson `number`."""
    if step.kind == "page":
        return step.title if step.listed_in == number else f"{step.listed_in} {step.title}"
    if step.chapter:
        return f"{step.title} (your shop, {name_chapter(step)})"
    return step.title if step.kind == "quiz" else f"{step.title} ({KINDS[step.kind][0]})"


@register.simple_tag
def describe_steps(
    rows: list[tuple[Step, bool]], summary: Summary, number: str
) -> list[tuple[str, str, str, str]]:
    """The classes, address, label and note of each row. A plan has hundreds of them, which is too
    many to work out in a template.
    """
    upcoming, described = summary.path.next, []
    for step, is_done in rows:
        classes, url, note = str(step.kind), step.url, duration(step.minutes)
        if skipped := summary.unanswered.get(step.line):
            url, note = f"{url}#{skipped[0]}", f"read, {counted(len(skipped), 'question')} left"
        elif is_done:
            classes += " done"
        if upcoming and step.line == upcoming.line:
            classes += " now"
        described.append((classes, url, step_label(step, number), note))
    return described


@register.simple_tag(takes_context=True)
def label_turn(context: Any, turn: Turn, number: str = "", is_start: bool = False) -> str:
    """Continue always names the lesson, so that it reads the same on every page."""
    word = "Start" if is_start else "Continue" if turn.is_resuming else "Next"
    if turn.next is None:
        return f"{word}: {label_end(find_path(context.request))}"
    title = step_label(turn.next, "" if turn.is_resuming else number)
    return f"{word}: {title}, {duration(turn.next.minutes)}"


def label_end(path: Path) -> str:
    final = find_current_final(path)
    if final.submitted and not final.running:
        return "Your results"
    if final.has_unopened_pages or not final.size:
        return "The end of your route"
    return f"The self-test, {final.minutes} min"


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
