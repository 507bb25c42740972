"""Texts that instructors work on. Nothing of them reaches readers before somebody publishes."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.http import Http404
from django.utils import timezone

from lessons.models import Draft, Lesson


class Moved(Exception):
    """The stored draft is not the one this form began with: another window saved it. Holds it."""

    def __init__(self, draft: Draft) -> None:
        super().__init__("saved elsewhere")
        self.draft = draft


def version_of(draft: Draft | None) -> dict[str, int]:
    """The form's fields that say which draft it has seen. The count alone would repeat after a
    draft is published and another one begun.
    """
    return {"draft_id": draft.pk if draft else 0, "saves": draft.saves if draft else 0}


def lock(
    lesson: Lesson, author: Any, source: str, saves: int | None, draft_id: int | None
) -> Draft | None:
    """The author's draft. Raises Moved if replacing it would lose text that the form never saw."""
    Lesson.objects.select_for_update().get(pk=lesson.pk)  # two windows of one author stand in line
    draft = of(lesson, author)
    if draft is None or saves is None or draft.source == source:
        return draft
    if draft.saves != saves or draft_id not in (None, draft.pk):
        raise Moved(draft)
    return draft


@transaction.atomic
def save(
    lesson: Lesson,
    author: Any,
    source: str,
    *,
    base: int,
    saves: int | None,
    draft_id: int | None = None,
    settles: int | None = None,
    note: str = "",
) -> Draft:
    """Store the author's draft. `saves` is the count the form knows (0 for none, None to store it
    in any case). Raises Moved.
    """
    draft = lock(lesson, author, source, saves, draft_id)
    fields = {"source": source, "base": base, "settles": settles, "note": note[:200]}
    if draft is None:
        return Draft.objects.create(lesson=lesson, author=author, **fields)
    # update() bypasses the audit trail, which would record the note after every few letters
    rows = Draft.objects.filter(pk=draft.pk)
    rows.update(saves=draft.saves + 1, saved_at=timezone.now(), **fields)
    return rows.get()


def keep(lesson: Lesson, author: Any, data: Mapping[str, Any]) -> Draft | None:
    """Saves the data of a `SourceForm` that the author did not ask to save. Changes that were all
    undone leave no draft, which would hide later revisions from its author. Raises Moved.
    """
    is_unchanged = lesson.standing is not None and data["source"] == lesson.standing.source
    if is_unchanged and not data["note"] and not data["settles"]:
        discard(lesson, author, data)
        return None
    return save(lesson, author, **data)


@transaction.atomic
def discard(lesson: Lesson, author: Any, data: Mapping[str, Any]) -> None:
    """Deletes the draft that a `SourceForm` with this data has seen. Raises Moved."""
    if draft := lock(lesson, author, data["source"], data["saves"], data["draft_id"]):
        draft.delete()


def of(lesson: Lesson, author: Any) -> Draft | None:
    return Draft.objects.filter(lesson=lesson, author=author).first()


def every(lesson: Lesson) -> list[Draft]:
    return list(lesson.drafts.select_related("author"))


def one(lesson: Lesson, pk: Any) -> Draft:
    """Raises Http404."""
    draft = (
        lesson.drafts.select_related("author").filter(pk=pk).first()
        if str(pk).isdecimal() and len(str(pk)) < 18
        else None
    )
    if draft is None:
        raise Http404("There is no such draft. It may have been published or thrown away.")
    return draft


def done(lesson: Lesson, author: Any, data: Mapping[str, Any]) -> None:
    """After publishing: the draft that the form came from, and all that are this very text."""
    with suppress(Moved):
        discard(lesson, author, data)
    lesson.drafts.filter(source=data["source"]).delete()
