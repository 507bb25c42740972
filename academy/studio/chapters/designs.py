"""The one design that a student has for each chapter, and what they wrote about it."""

from __future__ import annotations

import unicodedata
from typing import Any

from django.db import transaction
from django.db.models import Q

from academy.judging.requests import lock_user
from academy.site.refusals import Refused
from academy.studio.chapters.shops import find_start
from academy.studio.models import SENTENCE_MAX, Decision, Design
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain


def find_design(user: Any, slug: str) -> Design | None:
    """A guest who logs in can bring a second one. The one that was edited last then stays with the
    chapter, and the other becomes an ordinary design of the studio.
    """
    own = Design.objects.filter(user=user.pk, slug=slug, is_chapter=True)
    found = list(own.alias(is_edited=Q(revision__gt=0)).order_by("-is_edited", "-saved_at"))
    if len(found) > 1:
        own.exclude(pk=found[0].pk).update(is_chapter=False)
    return next(iter(found), None)


@transaction.atomic
def begin_chapter(user: Any, brief: Brief) -> tuple[Design, bool]:
    """The chapter's design, and whether it is new."""
    lock_user(user.pk)
    if found := find_design(user, brief.slug):
        return found, False
    drawing = plain(find_start(user, brief.slug))
    about = {"name": brief.title, "slug": brief.slug, "is_chapter": True}
    return Design.objects.create(user=user, drawing=drawing, **about), True


@transaction.atomic
def save_decision(user: Any, slug: str, choice: str, cost: str) -> None:
    """Raises Refused."""
    sentences = {"choice": read_sentence(choice), "cost": read_sentence(cost)}
    lock_user(user.pk)
    Decision.objects.filter(user=user, slug=slug).delete()
    if any(sentences.values()):
        Decision.objects.create(user=user, slug=slug, **sentences)


def read_sentence(typed: str) -> str:
    printable = (one for one in typed if one.isspace() or unicodedata.category(one) != "Cc")
    sentence = " ".join("".join(printable).split())
    if len(sentence) > SENTENCE_MAX:
        raise Refused(f"Each answer can have up to {SENTENCE_MAX} characters. Shorten it.")
    return sentence
