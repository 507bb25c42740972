"""Which page a shift shows, and to whom. No template gets the shift itself, which has the cause."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django_htmx.http import reselect, retarget

from academy.oncall import console, debrief, explanations
from academy.oncall.models import Shift
from academy.quizzes.models import State
from academy.quizzes.pages import presentation
from labs.studio.incidents import judge, own_shop
from labs.studio.incidents.files import ShopNight
from labs.users import AnyUser


def is_open(shift: Shift) -> bool:
    """Whether its student can still act."""
    is_running = shift.attempt is None or shift.attempt.state == State.IN_PROGRESS
    return is_running and not shift.is_ended


def may_see_debrief(user: AnyUser, shift: Shift) -> bool:
    """A night without a post-mortem has none, because its attempt may be reopened."""
    return shift.is_ended and may_see_results(user, shift)


def may_see_results(user: AnyUser, shift: Shift) -> bool:
    """In an attempt, they give away the score, the feedback and the key."""
    if shift.attempt is None:
        return True
    is_staff = user.pk != shift.user_id
    return shift.attempt.is_over and (
        is_staff or all(presentation.releases(shift.attempt).values())
    )


def render_night(request: HttpRequest, shift: Shift) -> HttpResponse:
    """The caller has checked that the user may see this shift."""
    query, has_debrief = request.GET, may_see_debrief(request.user, shift)
    if has_debrief and shift.verdict:
        return render_page(request, "debrief", shift, debrief.build(shift, query))
    if has_debrief:
        progress = {"replayed": len(shift.replays), "replays": count_replays(shift)}
        response = render_page(request, "waiting", shift, progress | {"busy": not shift.error})
        if "poll" in query and not shift.error:  # the rest of the page keeps its focus
            return retarget(reselect(response, "#progress"), "#progress")
        return response
    busy = shift.is_behind and not shift.error
    if busy and "poll" in query:
        return HttpResponse(status=204)  # which leaves the page and its focus alone
    if not shift.readings:
        return render_page(request, "waiting", shift, {"busy": busy})
    page = console.build(shift, query.get("at", ""), query.get("tab", ""), "brief" in query, query)
    if shift.verdict and may_see_results(request.user, shift):
        page["reasons"] = explanations.explain_restoration(shift.verdict["restoration"])
    if shift.plan.is_introductory:
        page |= console.gather_clues(shift)
        return render_page(request, "short_console", shift, page | {"busy": busy})
    return render_page(request, "console", shift, page | {"busy": busy})


def count_replays(shift: Shift) -> int:
    if isinstance(shift.plan, ShopNight):
        return 1 + len(list(own_shop.plan_replays(shift.plan)))
    return 4 + judge.OTHER_NIGHTS * (1 if shift.plan.is_introductory else 2)


def render_page(
    request: HttpRequest, name: str, shift: Shift, page: dict[str, Any]
) -> HttpResponse:
    is_own = request.user.pk == shift.user_id
    facts = {
        "id": shift.pk,
        "url": shift.get_absolute_url(),
        "slug": shift.slug,
        "title": shift.plan.title,
        "is_introductory": shift.plan.is_introductory,
        "is_at_shop": shift.is_at_shop,
        "node_names": "\n".join(box.id for box in shift.plan.design.boxes),
        "turn": len(shift.actions),
        "error": shift.error,
        "attempt": shift.attempt,
        "is_own": is_own,
        "is_open": is_open(shift),
        "can_act": is_own and is_open(shift),
        "follows": not is_own and shift.attempt is None,  # in a lecture
    }
    return render(request, f"oncall/{name}.html", page | facts)
