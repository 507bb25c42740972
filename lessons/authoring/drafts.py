"""Texts that instructors work on. Nothing of them reaches readers before somebody publishes."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.http import Http404
from django.utils import timezone

from labs.users import User
from lessons.models import Draft, Lesson


class SavedElsewhere(Exception):
    """Another window has saved the draft since this form was opened. `draft` is the stored one."""

    def __init__(self, draft: Draft) -> None:
        super().__init__("saved elsewhere")
        self.draft = draft


def get_version(draft: Draft | None) -> dict[str, int]:
    """Returns the form's fields that say which draft it has seen. The count alone would repeat
    after a draft is published and another one begun.
    """
    return {"draft_id": draft.pk if draft else 0, "saves": draft.saves if draft else 0}


def lock_draft(
    lesson: Lesson, author: User, source: str, saves: int | None, draft_id: int | None
) -> Draft | None:
    """Locks the author's draft. Raises SavedElsewhere if replacing it would lose text that the form
    never saw.
    """
    Lesson.objects.select_for_update().get(pk=lesson.pk)  # two windows of one author stand in line
    draft = find_draft(lesson, author)
    if draft is None or saves is None or draft.source == source:
        return draft
    if draft.saves != saves or draft_id not in (None, draft.pk):
        raise SavedElsewhere(draft)
    return draft


@transaction.atomic
def save_draft(
    lesson: Lesson,
    author: User,
    source: str,
    *,
    base: int,
    saves: int | None,
    draft_id: int | None = None,
    settles: int | None = None,
    note: str = "",
) -> Draft:
    """Stores the author's draft. `saves` is the count that the form knows: 0 for no draft, and None
    to store it in any case. Raises SavedElsewhere.
    """
    draft = lock_draft(lesson, author, source, saves, draft_id)
    fields = {"source": source, "base": base, "settles": settles, "note": note[:200]}
    if draft is None:
        return Draft.objects.create(lesson=lesson, author=author, **fields)
    # update() bypasses the audit trail, which would record the note after every few letters
    rows = Draft.objects.filter(pk=draft.pk)
    rows.update(saves=draft.saves + 1, saved_at=timezone.now(), **fields)
    return rows.get()


def save_if_changed(lesson: Lesson, author: User, data: Mapping[str, Any]) -> Draft | None:
    """Saves the data of a `SourceForm` that the author did not ask to save. Changes that were all
    undone leave no draft, which would hide later revisions from its author. Raises SavedElsewhere.
    """
    is_unchanged = lesson.standing is not None and data["source"] == lesson.standing.source
    if is_unchanged and not data["note"] and not data["settles"]:
        discard_draft(lesson, author, data)
        return None
    return save_draft(lesson, author, **data)


@transaction.atomic
def discard_draft(lesson: Lesson, author: User, data: Mapping[str, Any]) -> None:
    """Deletes the draft that a `SourceForm` with this data has seen. Raises SavedElsewhere."""
    if draft := lock_draft(lesson, author, data["source"], data["saves"], data["draft_id"]):
        draft.delete()


def find_draft(lesson: Lesson, author: User) -> Draft | None:
    return Draft.objects.filter(lesson=lesson, author=author).first()


def list_drafts(lesson: Lesson) -> list[Draft]:
    return list(lesson.drafts.select_related("author"))


def get_draft_or_404(lesson: Lesson, pk: Any) -> Draft:
    """Raises Http404."""
    draft = (
        lesson.drafts.select_related("author").filter(pk=pk).first()
        if str(pk).isdecimal() and len(str(pk)) < 18
        else None
    )
    if draft is None:
        raise Http404("There is no such draft. It may have been published or thrown away.")
    return draft


def discard_published(lesson: Lesson, author: User, data: Mapping[str, Any]) -> None:
    """Deletes the draft that was just published, and all others with the same text."""
    with suppress(SavedElsewhere):
        discard_draft(lesson, author, data)
    lesson.drafts.filter(source=data["source"]).delete()
