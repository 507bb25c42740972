"""The two ways to close a night: a repair that the judge passes, or an accepted risk."""

from typing import Any

from django.db import transaction
from django.utils import timezone

from academy.judging.requests import lock_user
from academy.oncall.models import Night, Shift
from academy.site.refusals import Refused
from academy.studio.briefs import drop_secrets
from academy.studio.chapters.designs import read_sentence
from academy.studio.models import Design, Judgement
from labs.catalog.studio.design import plain, read
from labs.studio import library
from labs.studio.search.nights import add_nights
from labs.studio.search.paging import Request

WORDS_MIN = 3  # of the reason for accepting a risk


@transaction.atomic
def open_board(night: Night) -> Design:
    """The copy of the shop on which it is repaired. Its brief ends with this night."""
    lock_user(night.user_id)
    night.refresh_from_db()
    if night.board is None:
        scenarios = (*read(night.request, Request).replayed, night.found.scenario)
        brief = add_nights(drop_secrets(library.briefs()[night.slug]), scenarios, night.found.level)
        night.board = Design.objects.create(
            user_id=night.user_id,
            name="Your shop after a night",
            slug=night.slug,
            brief=plain(brief),
            drawing=night.repair or night.drawing,
        )
        night.save(update_fields=["board"])
    return night.board


def is_final(night: Night) -> bool:
    """Whether a later night has begun from the shop as this one left it."""
    later = Night.objects.filter(user=night.user_id, created_at__gt=night.created_at)
    begun = later.exclude(shift=None, closed_at=None, search=None)
    return night.closed_at is not None and begun.exists()


def record_repair(
    sender: Any, judgement: Judgement, verdict: dict[str, Any], **kwargs: Any
) -> None:
    """Receives `judged`. A repair replaces an earlier one, and an accepted risk."""
    if judgement.design_id is None or verdict.get("mark_percent") != 100:
        return
    night = Night.objects.filter(board=judgement.design_id).first()
    if night and not is_final(night):
        night.repair, night.cost_dollars = judgement.drawing, verdict["cost_dollars"]
        night.risk, night.closed_at = "", night.closed_at or timezone.now()
        night.save()
        assert night.shift
        shift = Shift.objects.filter(pk=night.shift.pk)
        shift.update(verdict=night.shift.verdict | {"repair": verdict})


@transaction.atomic
def accept_risk(night: Night, typed: str) -> None:
    """Raises Refused."""
    lock_user(night.user_id)
    night.refresh_from_db()
    if night.repair or is_final(night):
        raise Refused("This night is already closed.")
    if len((sentence := read_sentence(typed)).split()) < WORDS_MIN:
        raise Refused("Say in a sentence why you accept this risk.")
    night.risk, night.closed_at = sentence, night.closed_at or timezone.now()
    night.save()
