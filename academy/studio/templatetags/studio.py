"""Briefs and places in the judge's queue, for templates."""

from typing import Any

from django import template
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.html import format_html

from academy.judging.models import State
from academy.quizzes.models import Attempt, RegradeRun
from academy.quizzes.pages.notices import Notices
from academy.studio.briefs import Task
from academy.studio.models import Design, Judgement
from academy.studio.scenario_rows import count_hidden, list_rows
from labs.catalog.studio import LAB, board
from labs.catalog.studio.brief import HOURS, Brief
from labs.catalog.studio.palette import CORES
from labs.engine import regions
from labs.places import Place
from labs.queries import compile_once, take_first
from labs.studio.judge import STRICT_RULE
from labs.studio.shop import count_gain
from labs.users import AnyUser
from lessons.questions.briefs import deals_briefs

register = template.Library()
register.filter(count_gain)
register.filter(deals_briefs)
register.simple_tag(list_rows)
register.simple_tag(count_hidden)


@register.filter
def bind_percent(text: str) -> str:
    """Keeps a number and its percent sign on one line."""
    return text.replace(" %", "\N{NO-BREAK SPACE}%")


@register.inclusion_tag("studio/parts/story.html")
def show_story(task: Task, notices: Notices | None = None, slot: int = 0) -> dict[str, Any]:
    """In an attempt, `slot` is the question that `notices` may correct."""
    prompt_html = (notices or Notices()).render_prompt(slot, task.prompt_html)
    return {"slot": slot, "prompt_html": prompt_html, "story": task.brief.story}


@register.inclusion_tag("studio/parts/brief.html", takes_context=True)
def show_brief(context: Any, task: Task) -> dict[str, Any]:
    """The template gets no hidden scenario."""
    brief, each = task.brief.public(), task.brief.requests_each()
    return {
        "brief": brief,
        "is_practice": context.get("is_practice"),
        "has_scenarios": bool(task.brief.days),
        "facts": board.facts(brief),
        "scaling": board.scaling(brief),
        "regions": [regions.PLACES[crowd.region][0] for crowd in brief.users],
        "hours": [
            [crowd.peak_per_s * each * crowd.percent(hour) / 100 for crowd in brief.users]
            for hour in range(HOURS)
        ],
    }


@register.inclusion_tag("studio/parts/traffic.html")
def show_traffic(brief: Brief) -> dict[str, Any]:
    peaks = [(regions.PLACES[crowd.region][0], crowd.peak_per_s) for crowd in brief.users]
    return {"peaks": peaks, "facts": board.facts(brief), "cores": CORES}


@register.simple_tag
def show_strict_rule() -> str:
    return STRICT_RULE


@register.simple_tag
def way_to_studio(user: AnyUser, lab: str, place: str) -> str:
    """For the pages of runs: a link to the user's design that a run was started from."""
    if lab != LAB.slug:
        return ""
    wanted = Place(place).design
    design = Design.objects.filter(user=user.pk, pk=wanted).first() if wanted else None
    if design is None:
        url = reverse("practice", args=["briefs"])
        return format_html(' · <a href="{}">Briefs and your designs</a>', url)
    return format_html(' · <a href="{}">Back to “{}”</a>', design.get_absolute_url(), design)


@compile_once
def _list_last_unfinished(attempt: Attempt) -> QuerySet[Judgement]:
    return Judgement.unfinished().filter(item__attempt=attempt).reverse()[:1]


@register.simple_tag
def design_in_queue(attempt: Attempt) -> str:
    """What the design of an attempt waits for; nothing if none waits."""
    judgement = take_first(_list_last_unfinished(attempt))
    if judgement is None:
        return ""
    if judgement.state == State.WAITING:
        return f"Your design is number {judgement.place} in the judge's queue."
    done, total = judgement.progress.get("done", 0), judgement.progress.get("total", 1)
    return f"The judge is running your design: {100 * done // total} % done."


@register.simple_tag
def designs_in_queue(regrade: RegradeRun) -> int:
    of_class = Judgement.unfinished().filter(item__attempt__school_class=regrade.school_class_id)
    return of_class.filter(item__question_version__question=regrade.question_id).count()
