"""Dealing a commission, and moving it from its first brief to the changed one."""

import secrets

from django.db import transaction
from django.db.models import QuerySet

from academy.accounts.models import User
from academy.judging.requests import lock_user
from academy.site.refusals import Refused
from academy.studio import estimates, judgements
from academy.studio.chapters.designs import read_sentence
from academy.studio.drafts import DESIGNS_MAX
from academy.studio.models import Commission, Design, Judgement
from labs.catalog.studio.design import plain
from labs.studio import library
from labs.studio.dealt import pools
from labs.studio.dealt.stories import tell_change
from labs.users import AnyUser

Stage = Commission.Stage
SENTENCES = ("choice", "rejected", "cost")


def list_commissions(user: AnyUser) -> QuerySet[Commission]:
    """The newest first."""
    return Commission.objects.filter(user=user.pk).select_related("design")


@transaction.atomic
def deal_commission(user: User, is_easy: bool) -> Commission:
    """Both briefs are stored whole, so a later release can change the pool. Raises Refused."""
    lock_user(user.pk)
    had = list(list_commissions(user).values_list("code", flat=True))
    if len(had) >= DESIGNS_MAX:
        raise Refused(f"You have {DESIGNS_MAX} briefs, which is the limit. Delete some of them.")
    key = secrets.token_hex()
    first = pools.deal_practice(key, is_easy, had[::-1])
    changed = pools.deal_change(key, first.instance)
    design = Design.objects.create(
        user=user,
        name=first.brief.title,
        slug=first.brief.slug,
        brief=plain(first.brief),
        drawing=plain(library.starter(first.brief)),
    )
    return Commission.objects.create(
        user=user,
        design=design,
        code=first.instance.code,
        is_easy=is_easy,
        changed_brief=plain(changed.brief),
        change=tell_change(first.instance.traits, changed.instance.traits, changed.brief),
    )


def record_pass(judgement: Judgement) -> bool:
    """Takes a judgement with the full mark. Returns whether it passed the changed brief."""
    own = Commission.objects.filter(design=judgement.design_id)
    unchanged = own.filter(stage__in=(Stage.DRAWING, Stage.PASSED))
    if unchanged.update(stage=Stage.PASSED, first_drawing=judgement.drawing):
        return False
    return bool(own.filter(changed_brief=judgement.brief).update(stage=Stage.ADAPTED))


@transaction.atomic
def apply_change(commission: Commission) -> None:
    """Does nothing unless the first brief has just been passed."""
    lock_user(commission.user_id)
    if Commission.objects.filter(pk=commission.pk, stage=Stage.PASSED).update(stage=Stage.ADAPTING):
        Design.objects.filter(pk=commission.design_id).update(brief=commission.changed_brief)
        judgements.discard(Judgement.objects.filter(design=commission.design_id))


@transaction.atomic
def save_decision(commission: Commission, typed: dict[str, str]) -> None:
    """The note on technology belongs to the design's estimate sheet. Raises Refused."""
    sentences = {name: read_sentence(typed[name]) for name in SENTENCES}
    design = Design.objects.select_for_update(no_key=True).get(pk=commission.design_id)
    design.estimate |= estimates.kept({"technology": typed["technology"]})
    design.save(update_fields=["estimate"])
    Commission.objects.filter(pk=commission.pk).update(**sentences)
