"""The search for a night. It is a judgement, so it shares the judge's queue and its limits."""

from collections.abc import Callable
from typing import Any

from django.db import transaction
from django.utils import timezone

from academy.accounts.models import User
from academy.judging import requests
from academy.oncall.jobs import play_turn
from academy.oncall.models import Night, Shift
from academy.oncall.nights.histories import read_history
from academy.site.refusals import Refused
from academy.studio import judgements
from academy.studio.models import Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read, read_design
from labs.studio.incidents.files import OWN_SHOP
from labs.studio.search import paging
from labs.studio.verdict import Progress


@transaction.atomic
def start_search(user: User, is_ours: bool) -> None:
    """Does nothing while a night is open, so that a double click starts one. Raises Refused."""
    requests.lock_user(user.pk)
    history = read_history(user)
    if history.current:
        return
    series = history.find_series(is_ours)
    if series.is_exhausted:
        raise Refused("The search has tried everything on this design.")
    brief = series.chapter.brief
    work = judgements.columns(series.drawing, brief)
    search = Judgement(user=user, kind=Judgement.Kind.NIGHT, **work)
    requests.ask(search)
    Night.objects.filter(user=user, shift=None, closed_at=None).delete()  # a search that failed
    Night.objects.create(
        user=user,
        slug=brief.slug,
        is_ours=series.is_ours,
        origin=series.origin,
        drawing=series.drawing,
        request=plain(history.build_request(series)),
        search=search,
    )


@transaction.atomic
def cancel_search(user: User) -> None:
    requests.lock_user(user.pk)
    requests.cancel(Judgement.objects.filter(user=user.pk, kind=Judgement.Kind.NIGHT))
    Night.objects.filter(user=user.pk, shift=None, closed_at=None).delete()


def continue_search(search: Judgement, report: Callable[[Progress], object]) -> dict[str, Any]:
    """For `jobs.OTHER_WORK`."""
    night = Night.objects.filter(search=search).first()
    if night is None:
        return {"error": "The night no longer exists."}
    design, brief = read_design(search.drawing), read(search.brief, Brief)
    request = read(night.request, paging.Request)
    return dict(plain(paging.find_playable(design, brief, request, report, search.runs)))


def page_student(sender: Any, judgement: Judgement, verdict: dict[str, Any], **kwargs: Any) -> None:
    """Receives `judged`. The verdict has the cause, so it moves to rows that no export shows."""
    if judgement.kind != Judgement.Kind.NIGHT or "error" in verdict:
        return
    night = Night.objects.filter(search=judgement)
    if verdict["night"]:
        shift = Shift.objects.create(user=judgement.user, slug=OWN_SHOP, night=verdict["plan"])
        night.update(search=None, finding=verdict["night"], shift=shift)
        play_turn.enqueue(shift.pk, user=shift.user_id)
    else:
        night.update(search=None, tried=verdict["tried"], closed_at=timezone.now())
    judgements.discard(Judgement.objects.filter(pk=judgement.pk))
