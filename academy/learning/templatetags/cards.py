"""The tasks' cards with the reader's state, for lessons, which may not import the site."""

from typing import Any

from django import template

from academy.exercises import progress
from academy.exercises import views as exercise_views
from academy.learning.paths import find_path
from academy.studio import briefs, passes
from academy.studio import views as studio_views
from academy.studio.clients.pages import make_card
from labs.pages.cards import Card
from labs.studio import library
from labs.studio.dealt.pools import PRACTICE_SLUG
from lessons.content.route_lines import Line

register = template.Library()


@register.inclusion_tag("lessons/parts/card.html", takes_context=True)
def exercise_card(context: Any, slug: str, sentence: str) -> dict[str, Any]:
    standing = progress.standings(context.request.user).get(slug)
    if standing is None:
        return {"label": "Exercise"}
    card = exercise_views.card(standing)
    return describe_card(context, card, card.label, sentence)


@register.inclusion_tag("lessons/parts/card.html", takes_context=True)
def brief_card(context: Any, slug: str, sentence: str) -> dict[str, Any]:
    if slug == PRACTICE_SLUG:
        card = make_card(context.request.user, passes.list_passed(context.request.user))
        return describe_card(context, card, "Design brief", sentence)
    if slug not in library.briefs():
        return {"label": "Design brief"}
    user, task = context.request.user, briefs.Task(library.briefs()[slug])
    designs = studio_views.listed(user, {slug: task}, slug=slug)
    card = studio_views.card(task, designs, passes.list_passed(user))
    return describe_card(context, card, "Design brief", sentence)


def describe_card(context: Any, card: Card, label: str, sentence: str) -> dict[str, Any]:
    """A task is optional unless the reader's route or the plan of their class requires it."""
    path = find_path(context.request)
    required = {step.line for step in path.steps}
    if path.offered_plan:
        required.update(path.offered_plan.required)
    if Line(card.kind, card.slug) not in required:
        label = f"Optional {label.lower()}"
    return {"card": card, "label": label, "sentence": sentence, "user": path.user}
