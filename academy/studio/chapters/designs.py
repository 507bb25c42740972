"""The one design that a student has for each chapter, and what they wrote about it."""

import unicodedata
from typing import Any

from django.db import transaction
from django.db.models import Q

from academy.accounts.models import User
from academy.judging.requests import lock_user
from academy.site.refusals import Refused
from academy.studio.chapters.shops import read_shop
from academy.studio.models import SENTENCE_MAX, Decision, Design
from labs.catalog.studio.brief import Brief
from labs.users import AnyUser


def find_design(user: AnyUser, slug: str) -> Design | None:
    return Design.objects.filter(user=user.pk, slug=slug, is_chapter=True).first()


def demote_duplicates(user: User, **kwargs: Any) -> None:
    """A guest can bring a second design for a chapter. The one that was edited last stays with the
    chapter, and the other becomes an ordinary design of the studio.
    """
    own = Design.objects.filter(user=user, is_chapter=True)
    ranked = own.alias(is_edited=Q(revision__gt=0)).order_by("slug", "-is_edited", "-saved_at")
    own.exclude(pk__in=ranked.distinct("slug").values("pk")).update(is_chapter=False)


@transaction.atomic
def begin_chapter(user: User, brief: Brief) -> tuple[Design, bool]:
    """The chapter's design, and whether it is new."""
    lock_user(user.pk)
    if found := find_design(user, brief.slug):
        return found, False
    shop = read_shop(user)
    chapter = shop.find(brief.slug)
    drawing = chapter and shop.find_first_drawing(chapter)
    about = {"name": brief.title, "slug": brief.slug, "is_chapter": True}
    return Design.objects.create(user=user, drawing=drawing, **about), True


@transaction.atomic
def save_decision(user: User, slug: str, typed: dict[str, str]) -> None:
    """Raises Refused."""
    sentences = {name: read_sentence(text) for name, text in typed.items()}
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
