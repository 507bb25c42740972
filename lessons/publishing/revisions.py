"""Publishes lesson texts. Every change of what readers see goes through this module.

Rules. A revision is never changed. The newest file and the instructor's edits meet only here: a
file is published over a file, never over an edit; then it waits as the lesson's `pending` revision
until somebody chooses. `common` is the newest file that the published text takes into account:
published itself, merged, or turned down. A lesson that was withdrawn comes back only when somebody
publishes it: what a file brings until then waits.
"""

from typing import Literal

from django.db import transaction
from django.db.models import Max
from django.utils import timezone

from labs.users import AnyUser, User, require_user
from lessons import hooks
from lessons.concepts import own_concepts
from lessons.content import line_ends
from lessons.content.merge import Hunk, hunks
from lessons.content.reader_text import minutes_of
from lessons.content.splits import find_splits
from lessons.content.text import Text, parse
from lessons.course import modules
from lessons.item_bank import question_store
from lessons.models import Lesson, LessonRevision, Origin, sha256_of
from lessons.progress import tracking
from lessons.publishing import page_history
from lessons.search import indexing

Outcome = Literal["created", "updated", "unchanged", "kept aside", "withdrawn"]


class Stale(Exception):
    """Somebody else published in the meantime."""


@transaction.atomic
def take_file(source: str, note: str = "") -> tuple[Lesson, Outcome]:
    """Import one course file, already checked."""
    text = parse(source).require("course file")
    lesson, created = Lesson.objects.get_or_create(
        number=text.matter.number,
        defaults={
            "order": modules.choose_order(text.matter.number),
            "title": text.matter.title,
        },
    )
    lesson = lock_lesson(lesson.pk)
    last_file = lesson.revisions.filter(origin=Origin.FILE).first()
    sha256 = sha256_of(source)
    if last_file is not None and last_file.sha256 == sha256:
        return lesson, "withdrawn" if lesson.withdrawn else "unchanged"
    known = is_known(lesson, sha256)
    revision = add_revision(lesson, source, origin=Origin.FILE, note=note)
    shown = lesson.standing
    if (
        shown is not None
        and shown.origin == Origin.ADMIN
        and not contains_all_edits(lesson, source)
    ):
        lesson.pending = None if known else revision
        lesson.common = revision if known else lesson.common
        lesson.save(update_fields=["pending", "common"])
        return lesson, "withdrawn" if lesson.withdrawn else "unchanged" if known else "kept aside"
    lesson.common = revision
    if lesson.withdrawn is not None:
        carry_over(lesson, lesson.withdrawn, revision)
        lesson.withdrawn = revision
        lesson.save(update_fields=["withdrawn", "common"])
        return lesson, "withdrawn"
    publish_revision(lesson, revision)
    return lesson, "created" if created else "updated"


def is_known(lesson: Lesson, sha256: str) -> bool:
    """Whether the published text came from this one: the file it began with, or an edit since then
    that was exported.
    """
    begun = lesson.common.n if lesson.common is not None else 0
    if lesson.common is not None and lesson.common.sha256 == sha256:
        return True
    return lesson.revisions.filter(origin=Origin.ADMIN, n__gt=begun, sha256=sha256).exists()


@transaction.atomic
def publish_edit(
    lesson: Lesson,
    source: str,
    *,
    author: AnyUser | None,
    base: int,
    note: str = "",
    settles: int | None = None,
) -> LessonRevision:
    """Publish an instructor's text. `base` is the revision the edit began with; raises Stale when
    it is no longer the published one.

    `settles` is the pending file that was merged into it, which then waits no longer; raises Stale
    when another waits by now.
    """
    parse(source).require(f"lesson {lesson.number}")
    lesson = lock_lesson(lesson.pk)
    if lesson.standing is not None and lesson.standing.n != base:
        raise Stale
    if settles is not None:
        if lesson.pending is None or lesson.pending.n != settles:
            raise Stale
        lesson.common, lesson.pending = lesson.pending, None
    if lesson.published is not None and lesson.published.sha256 == sha256_of(source):
        lesson.save(update_fields=["common", "pending"])
        return lesson.published
    author = require_user(author) if author else None
    revision = add_revision(lesson, source, origin=Origin.ADMIN, author=author, note=note)
    publish_revision(lesson, revision, keep_pending=True)
    return revision


@transaction.atomic
def settle_conflict(
    lesson: Lesson, pending_n: int, published_n: int, choice: Literal["file", "ours"]
) -> None:
    """End a conflict. Raises Stale when the two texts are not those that were looked at."""
    lesson = lock_lesson(lesson.pk)
    if (
        lesson.pending is None
        or lesson.pending.n != pending_n
        or lesson.published is None
        or lesson.published.n != published_n
    ):
        raise Stale
    lesson.common = lesson.pending
    if choice == "file":
        publish_revision(lesson, lesson.pending)
    else:
        lesson.pending = None
        lesson.save(update_fields=["pending", "common"])


@transaction.atomic
def withdraw_lesson(lesson: Lesson, base: int, farewell: str = "") -> None:
    """Take a lesson from its readers. Its revisions, quizzes, progress and marks stay. Raises Stale
    when `base` is not what they see.
    """
    lesson = lock_lesson(lesson.pk)
    if lesson.published is None or lesson.published.n != base:
        raise Stale
    lesson.withdrawn, lesson.published = lesson.published, None
    lesson.withdrawn_at, lesson.farewell = timezone.now(), farewell[:300]
    lesson.save()
    question_store.withdraw_quizzes(lesson)
    indexing.remove_lesson(lesson)


@transaction.atomic
def publish_again(lesson: Lesson, base: int) -> LessonRevision:
    """Show readers what was withdrawn. Raises Stale when that is not `base` any more."""
    lesson = lock_lesson(lesson.pk)
    if lesson.withdrawn is None or lesson.withdrawn.n != base:
        raise Stale
    revision = lesson.withdrawn
    parse(revision.source).require(f"lesson {lesson.number}")
    publish_revision(lesson, revision, keep_pending=True)
    return revision


def contains_all_edits(lesson: Lesson, source: str) -> bool:
    """Whether a file has in it everything that was edited here, as one has that was exported and
    worked on.
    """
    ours = lesson.standing.source if lesson.standing is not None else ""
    return all(
        hunk.kind in ("same", "both", "theirs")
        for hunk in hunks(find_merge_base(lesson), ours, source)
    )


def compare_with_file(lesson: Lesson) -> list[Hunk]:
    assert lesson.published is not None
    assert lesson.pending is not None
    texts = [
        line_ends.plain(text)
        for text in (
            find_merge_base(lesson),
            lesson.published.source,
            lesson.pending.source,
        )
    ]
    return hunks(*texts)


def find_merge_base(lesson: Lesson) -> str:
    """Returns the text from which the published one and the pending file diverged, or "" if none is
    known.
    """
    if lesson.common is not None:
        return lesson.common.source
    limit = lesson.standing.n if lesson.standing is not None else 0
    older = lesson.revisions.filter(origin=Origin.FILE, n__lt=limit).first()
    return older.source if older is not None else ""


def lock_lesson(pk: int) -> Lesson:
    return (
        Lesson.objects.select_for_update(of=("self",))
        .select_related("published", "pending", "common", "withdrawn")
        .get(pk=pk)
    )


def add_revision(
    lesson: Lesson, source: str, *, origin: str, author: User | None = None, note: str = ""
) -> LessonRevision:
    """Creates the next revision. The caller holds the lesson's row."""
    newest = lesson.revisions.aggregate(n=Max("n"))["n"] or 0
    return LessonRevision.objects.create(
        lesson=lesson, n=newest + 1, source=source, origin=origin, author=author, note=note[:200]
    )


def publish_revision(
    lesson: Lesson, revision: LessonRevision, *, keep_pending: bool = False
) -> None:
    text: Text = parse(revision.source)
    before = parse(lesson.published.source).sections if lesson.published else []
    if lesson.standing is not None:
        carry_over(lesson, lesson.standing, revision)
    lesson.published = revision
    lesson.withdrawn, lesson.withdrawn_at, lesson.farewell = None, None, ""
    lesson.title, lesson.lead, lesson.minutes = (
        text.matter.title,
        text.matter.lead,
        sum(minutes_of(text).values()),
    )
    if not keep_pending:
        lesson.pending = None
    lesson.save()
    own_concepts.publish_concepts(lesson, text)
    question_store.publish_quizzes(lesson, text, revision.author)
    indexing.index_lesson(lesson, text)
    if lesson.stores_added_pages:
        hooks.plan_added_pages(lesson)
    if {heading.id for heading in text.sections} - {heading.id for heading in before}:
        page_history.adopt_deleted_pages(lesson, text)


def carry_over(lesson: Lesson, before: LessonRevision, after: LessonRevision) -> None:
    """Keeps readers' progress and classes' plans whole when one text replaces another."""
    old, new = parse(before.source), parse(after.source)
    splits = find_splits(old, new)
    optional = {heading.id for heading in old.optional_sections}
    promoted = [one.id for one in new.main_sections if splits.get(one.id, one.id) in optional]
    tracking.carry_over_splits(lesson, splits)
    tracking.keep_finished(lesson, [heading.id for heading in old.main_sections], promoted)
    page_history.follow_pages(lesson, before, after)
