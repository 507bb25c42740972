"""Records what a reader has read, finished and passed, and where they were last. Each function is
about one reader. A class's staff see only what `academy.class_progress` shows.

A section counts when the browser says so or when the reader marks the lesson as read: it is a
bookmark, not a proof, and no grade is made of it. What is kept is always of the published text; ids
that it does not have are passed over, since a text may change under an open page.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Count, Exists, OuterRef, QuerySet, Value
from django.db.models.functions import Concat

from labs import clock
from labs.models import LabTried
from labs.queries import compile_once, take_first
from labs.runs import progress as lab_progress
from labs.users import User
from lessons.access import readers
from lessons.course.outlines import Shape, load_open_shape, load_shape
from lessons.models import GuideDone, Lesson, LessonPlace, Prediction, SectionRead

SECTION_COOKIE = "section"  # static/js/outline.js sets it for visitors


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """A section or a guide, and whether the reader is done with it."""

    id: str
    title: str
    done: bool
    minutes: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """The part of a reader's progress that a lesson's own pages show."""

    lesson: Lesson
    sections: list[Part]
    optional: list[Part]  # the optional sections that were read
    guides: list[Part]

    @property
    def read(self) -> int:
        return sum(section.done for section in self.sections)

    @property
    def done(self) -> set[str]:
        """The ids of the sections that were read."""
        return {section.id for section in self.sections + self.optional if section.done}

    @property
    def minutes_left(self) -> int:
        return sum(section.minutes for section in self.sections if not section.done)


def record_reading(
    user: User,
    lesson: Lesson,
    sections: Collection[str] = (),
    guides: Collection[str] = (),
    at: str | None = None,
) -> int:
    """Stores what was read and finished, and where the reader is now. Returns how many of the ids
    the lesson has.
    """
    shape = load_open_shape(user, lesson)
    read = [id for id, _ in shape.sections + shape.optional if id in sections]
    finished = [key for key, _ in shape.guides if key in guides]
    SectionRead.objects.bulk_create(
        [SectionRead(user=user, lesson=lesson, section=id) for id in read], ignore_conflicts=True
    )
    GuideDone.objects.bulk_create(
        [GuideDone(user=user, lesson=lesson, guide=key) for key in finished], ignore_conflicts=True
    )
    if at is not None and (at == "" or at in shape.within):
        record_visit(user, lesson, section=at)
    return len(read) + len(finished)


def record_predictions(user: User, lesson: Lesson, choices: Sequence[str]) -> int:
    """Keeps the reader's first answer to each question, and returns how many of the `choices` the
    lesson has. Each is the key of a prediction and the index of an answer, as in `0f3a9c:1`.
    """
    asked = load_open_shape(user, lesson).predictions if choices else {}
    offered = {
        f"{key}:{n}": {"key": key, "question": prediction.question, "choice": words}
        for key, prediction in asked.items()
        for n, words in enumerate(prediction.choices)
    }
    rows = [Prediction(user=user, lesson=lesson, **offered[id]) for id in choices if id in offered]
    Prediction.objects.bulk_create(rows, ignore_conflicts=True)
    return len(rows)


def mark_lesson_read(user: User, lesson: Lesson) -> None:
    """Marks every section that is not optional as read."""
    record_reading(user, lesson, sections={id for id, _ in load_shape(lesson).sections})
    record_visit(user, lesson)


def carry_over_splits(lesson: Lesson, splits: Mapping[str, str]) -> None:
    """Counts each new section as read by those who have read the section that it was cut from."""
    if not splits:
        return
    read = SectionRead.objects.filter(lesson=lesson)
    copies = [
        SectionRead(user_id=user, lesson=lesson, section=new)
        for new, old in splits.items()
        for user in read.filter(section=old).values_list("user", flat=True)
    ]
    SectionRead.objects.bulk_create(copies, ignore_conflicts=True, batch_size=2000)
    for new, old in splits.items():  # a route goes on after what was read last
        original = read.filter(section=old, user=OuterRef("user"))
        read.filter(Exists(original), section=new).update(read_at=original.values("read_at"))
    lesson.splits += [list(split) for split in splits.items()]
    lesson.save(update_fields=["splits"])


def keep_finished(
    lesson: Lesson, required: Sequence[str], wanted: Sequence[str], target: Lesson | None = None
) -> None:
    """Counts the `wanted` sections as read by those who had read all `required` ones. They are in
    the same lesson, unless there is a `target`. For a visitor's browser, which knows only the
    splits within a lesson, the last required section stands for all.
    """
    target = target or lesson
    promoted = [id for id in wanted if target != lesson or id not in required]
    if not (required and promoted):
        return
    read = SectionRead.objects.filter(lesson=lesson)
    counts = read.filter(section__in=required).values("user").annotate(count=Count("pk"))
    finished = list(counts.filter(count=len(required)).values_list("user", flat=True))
    rows = [
        SectionRead(user_id=pk, lesson=target, section=id) for pk in finished for id in promoted
    ]
    since = clock.now()
    SectionRead.objects.bulk_create(rows, ignore_conflicts=True, batch_size=2000)
    first = read.filter(section=required[0], user=OuterRef("user")).values("read_at")
    added = SectionRead.objects.filter(
        lesson=target, user__in=finished, section__in=promoted, read_at__gte=since
    )
    added.update(read_at=first)  # a route goes on after what was read last
    if target == lesson:
        lesson.splits += [[id, required[-1]] for id in promoted]
        lesson.save(update_fields=["splits"])


def apply_splits(lesson: Lesson, sections: Collection[str], applied: int) -> set[str]:
    """Updates what a browser recorded when the lesson had only its first `applied` splits."""
    updated = set(sections)
    for new, old in lesson.splits[applied:]:
        if old in updated:
            updated.add(new)
    return updated


def record_visit(user: User, lesson: Lesson, **changes: Any) -> None:
    """Records that the reader is in this lesson now, and in which `section` if that is known."""
    LessonPlace.objects.bulk_create(
        [LessonPlace(user=user, lesson=lesson, seen_at=clock.now(), **changes)],
        update_conflicts=True,
        unique_fields=["user", "lesson"],
        update_fields=["seen_at", *changes],
    )
    # A lesson without headings has no section to tick, so opening it counts as reading it.
    if not load_shape(lesson).pages[0].sections:
        SectionRead.objects.get_or_create(user=user, lesson=lesson, section="")


def find_resume_section(user: User, progress: Reading) -> Part | None:
    """Finds the section where the reader left this lesson, unless it is the first or all
    are read.
    """
    place = take_first(_list_place(user.pk, progress.lesson))
    if place is None or progress.read == len(progress.sections):
        return None
    return next((section for section in progress.sections[1:] if section.id == place.section), None)


@compile_once
def _list_place(user: int, lesson: Lesson) -> QuerySet[LessonPlace]:
    return LessonPlace.objects.filter(user=user, lesson=lesson)


def find_last_place(user: User) -> LessonPlace | None:
    """Finds where the reader was last, in a lesson that they have begun and that can still be
    opened. Opening a lesson does not begin it: reading a section or trying one of its labs does.
    """
    return take_first(_list_last_place(user.pk))


@compile_once
def _list_last_place(user: int) -> QuerySet[LessonPlace]:
    return select_begun_places().filter(user=user)[:1]


def select_begun_places() -> QuerySet[LessonPlace]:
    """Selects all readers' places, the newest first."""
    read = SectionRead.objects.filter(user=OuterRef("user"), lesson=OuterRef("lesson"))
    tried = LabTried.objects.filter(
        user=OuterRef("user"), place__startswith=Concat(OuterRef("lesson__number"), Value("#"))
    )
    return (
        LessonPlace.objects.filter(Exists(read) | Exists(tried), lesson__published__isnull=False)
        .select_related("lesson__published")
        .defer("lesson__published__source")
        .order_by("-seen_at", "-pk")
    )


@transaction.atomic
def reset_progress(user: User) -> None:
    """Deletes the reader's progress. Their runs and submitted work stay."""
    for model in (SectionRead, GuideDone, Prediction, LessonPlace):
        model._default_manager.filter(user=user).delete()
    lab_progress.forget(user)


def list_published(numbers: Collection[str] | None = None) -> list[Lesson]:
    """Lists published lessons without their texts. The caller checks with `readers` who may read
    them.
    """
    if numbers is None:
        return readers.list_published()
    return [lesson for lesson in readers.list_published() if lesson.number in numbers]


def load_reading(user: User, lesson: Lesson) -> Reading:
    shape = load_open_shape(user, lesson)
    return build_reading(lesson, shape, set(_list_sections(user.pk)), set(_list_guides(user.pk)))


@compile_once
def _list_sections(user: int) -> QuerySet[SectionRead, tuple[int, str]]:
    return SectionRead.objects.filter(user=user).values_list("lesson_id", "section")


@compile_once
def _list_guides(user: int) -> QuerySet[GuideDone, tuple[int, str]]:
    return GuideDone.objects.filter(user=user).values_list("lesson_id", "guide")


def build_reading(
    lesson: Lesson,
    shape: Shape,
    read: Collection[tuple[int, str]],
    finished: Collection[tuple[int, str]],
) -> Reading:
    sections = [
        Part(id=id, title=words, done=(lesson.pk, id) in read, minutes=shape.minutes.get(id, 0))
        for id, words in shape.sections
    ]
    optional = [
        Part(id=id, title=words, done=True)
        for id, words in shape.optional
        if (lesson.pk, id) in read
    ]
    guides = [
        Part(id=key, title=words, done=(lesson.pk, key) in finished) for key, words in shape.guides
    ]
    return Reading(lesson=lesson, sections=sections, optional=optional, guides=guides)
