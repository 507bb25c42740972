"""Parts of a class's plan for other pages, and the filters of its own."""

from collections.abc import Iterable, Mapping
from typing import Any

from django import template

from academy.classes.access import Access
from academy.classes.models import SchoolClass
from academy.planning import lesson_weeks, reach
from academy.planning.catalogue import TASKS
from academy.planning.models import Plan
from academy.planning.terms import GRADED, Entry, Term, TermWeek, date_weeks, load_term
from labs import clock
from lessons.models import Audience, Lesson

register = template.Library()
NEARBY_WEEKS = 3
AUDIENCES: dict[str, str] = {
    Audience.DATED: "Hidden until it opens",
    Audience.CLASSES: "Only for classes that plan it",
}


@register.filter
def hours(minutes: int) -> str:
    """Such as "2 h 35 min"."""
    whole, rest = divmod(minutes, 60)
    return f"{whole} h {rest} min".removeprefix("0 h ").removesuffix(" 0 min")


@register.filter
def name_lessons(week: TermWeek, lessons: Mapping[str, Lesson]) -> list[Lesson]:
    """Those of which the week has a page."""
    numbers = (entry.listed_in for entry in week.entries if entry.kind in ("page", "lesson"))
    return [lessons[number] for number in dict.fromkeys(numbers) if number in lessons]


@register.filter
def group_tasks(week: TermWeek) -> list[tuple[str, list[str]]]:
    """The titles of the week's required practical work and graded quizzes, by kind."""
    due = [entry for entry in week.entries if entry.status != "optional"]
    tasks = [(kind, [entry.title for entry in due if entry.kind == kind]) for kind in TASKS]
    quizzes = [entry for entry in due if entry.kind == "quiz"]
    graded = [(kind, [one.title for one in quizzes if one.status == kind]) for kind in GRADED]
    return [(kind, titles) for kind, titles in [*tasks, *graded] if titles]


@register.filter
def put_graded_first(entries: Iterable[Entry]) -> list[Entry]:
    return sorted(entries, key=lambda entry: not entry.schedule)


@register.filter
def list_needs(entry: Entry, needs: Mapping[str, list[str]]) -> list[str]:
    return needs.get(entry.key, [])


@register.filter
def describe_audience(entry: Entry, lessons: Mapping[str, Lesson]) -> str:
    """An opening date that hides nothing is pointed out, because it looks as if it did."""
    lesson = lessons.get(entry.lesson)
    audience = lesson.audience if lesson else Audience.EVERYONE
    if entry.kind != "quiz" and audience == Audience.DATED:
        return AUDIENCES[audience]
    if entry.kind == "page" and entry.listed_in != entry.lesson:
        return "Added for this class"
    has_opening = entry.item.opens_at or any(own.opens_at for own in entry.sections.values())
    if has_opening and entry.steps and not entry.schedule:
        is_held = audience == Audience.DATED
        return "Opens with its page" if is_held else "Not hidden: students can start early"
    return AUDIENCES.get(audience, "") if entry.kind != "quiz" else ""


@register.simple_tag
def week_of(school_class: SchoolClass) -> str:
    """Such as "week 3 of 12". Empty outside the term."""
    plan, now = Plan.objects.filter(school_class=school_class).first(), clock.now()
    weeks = date_weeks(plan.weeks.all(), plan.first_day, school_class.zone) if plan else []
    for week in weeks:
        if week.starts_at <= now < week.ends_at:
            count = sum(not one.is_holiday for one in weeks)
            return "holiday week" if week.is_holiday else f"week {week.number} of {count}"
    return ""


register.simple_tag(load_term)


@register.inclusion_tag("planning/parts/nearby_weeks.html")
def nearby_weeks(school_class: SchoolClass, may: Access, term: Term | None) -> dict[str, Any]:
    """For the staff: this week between its neighbours, or the nearest weeks outside the term."""
    now = clock.now()
    page = {
        "class": school_class,
        "lessons": {},
        "needs": {},
        "may_add": may.manage and not school_class.archived,
    }
    if term is None:
        return page
    past = sum(week.ends_at <= now for week in term.weeks)
    first = max(0, min(past - 1, len(term.weeks) - NEARBY_WEEKS))
    return page | {"weeks": term.weeks[first : first + NEARBY_WEEKS], "now": term.find_week(now)}


@register.inclusion_tag("planning/parts/lesson_weeks.html", takes_context=True)
def offer_weeks(context: Mapping[str, Any], lesson: Lesson) -> dict[str, Any]:
    user = context["request"].user
    if lesson.stores_added_pages:
        return {"added_pages": reach.list_added_pages(user, lesson)}
    offer, words = lesson_weeks.build_offer(user, lesson), reach.describe_reach(user, lesson)
    return offer if offer and words == reach.NOBODY else offer | {"reach": words}
