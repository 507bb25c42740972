"""Pages that list a class's common mistakes, and start a lecture at one of them."""

from dataclasses import replace
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.models import User
from academy.class_progress import topics
from academy.class_progress.totals import GROUP_SIZE
from academy.classes.gates import require_staff, require_staff_member_of_open_class
from academy.lectures import presenting
from academy.planning import terms
from academy.planning.catalogue import load_course
from academy.quizzes.schedules import policy
from labs import runs
from labs.engine.errors import LabError
from labs.users import LoggedInRequest
from lessons.access import readers
from lessons.concepts.published_concepts import parse_published_text
from lessons.content.blocks import LabBlock
from lessons.course.outlines import load_shape

PANEL_TOPICS = 3
GONE = "That figure is no longer in its lesson."


def build_page(request: LoggedInRequest, pk: int) -> dict[str, Any]:
    """For the `week` in the address, or else for this week and the one before."""
    found, may = require_staff(request, pk)
    course, at = load_course(), policy.now()
    term = terms.load_term(found, course)
    page: dict[str, Any] = {"class": found, "may": may, "term": term, "group_size": GROUP_SIZE}
    if term is not None:
        chosen = [week for week in term.weeks if str(week.pk) == request.GET.get("week")]
        weeks = chosen or topics.list_recent_weeks(term, at)
        page |= {
            "chosen": chosen,
            "weeks": weeks,
            "topics": topics.list_topics(term, weeks, course, request.user, at),
        }
    return page


@login_required
@require_safe
@never_cache
def show_topics(request: LoggedInRequest, pk: int) -> HttpResponse:
    return render(request, "class_progress/topics.html", build_page(request, pk))


@login_required
@require_safe
@never_cache
def show_panel(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The overview fetches it separately, so that it does not wait for thousands of answers."""
    page = build_page(request, pk)
    page["first"] = page.get("topics", [])[:PANEL_TOPICS]
    return render(request, "class_progress/topics_panel.html", page)


@login_required
@require_POST
def present(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class = require_staff_member_of_open_class(request, pk)
    block = find_block(request.user, request.POST.get("figure", ""), request.POST.get("topic", ""))
    try:
        if block is not None:
            presenting.begin(request.user, school_class, block)
            return redirect("lectures:lecture", pk)
        messages.error(request, GONE)
    except runs.RunRequestRefused as refused:
        messages.error(request, refused.text)
    except LabError:
        messages.error(request, GONE)
    return redirect("class_progress:topics", pk)


def find_block(user: User, figure: str, topic: str) -> LabBlock | None:
    """If the topic is a prediction, its question replaces the figure's task."""
    number, _, name = figure.partition("#")
    lesson = readers.find_readable(user, number)
    if lesson is None:
        return None
    block = next((one for one in parse_published_text(lesson).labs if one.name == name), None)
    asked = load_shape(lesson).predictions.get(topic)
    if block and block.view and asked:
        return replace(block, view=replace(block.view, task=f"{asked.question} {asked.action}"))
    return block
