"""How well a student knows each concept: the mean of their newest mark for each of its questions,
and of a full mark for each challenge or exercise that they passed. Reading does not count.

Remembering a key earns nothing. An answer that was changed after its check counts as wrong, and one
whose key was shown earlier that day is left out. A fresh variant has a key of its own. In a
page, the mark is that of the first try, and a fixed key counts once, because it stays in view.

It is for the student's own eyes, and no grade is made of it. A mark that a class has not released
yet is left out, and so is any question of an exam that they are writing.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from operator import attrgetter
from typing import Any
from uuid import UUID

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.db.models.fields.json import KeyTextTransform, KeyTransform

from academy.accounts.models import User
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, Attempt, AttemptItem, EndReason, GradeEvent, ResponseEvent
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.visibility import disclose, list_being_written
from labs.queries import compile_once, match_any, match_few
from lessons.access.snapshots import use_snapshot
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.questions.model import VARIANT

ATTEMPTS_MAX = 1_500  # the newest: the questions in all pages twice, and a year of daily reviews
CHECKS_MAX = 2_000
MASTERED_FROM = Decimal("0.85")
ON_THE_WAY_FROM = Decimal("0.5")
SURE_FROM = 2  # good results, because a single one can be a guess
# Of an event's item. The rest of what was dealt can be large, and stays in the database.
UID = F("item__question_version__question__uid")
VARIANT_ID = KeyTextTransform("id", KeyTransform(VARIANT, "item__dealt"))
type Showing = tuple[str, str | None, date]  # of a key: the question, its variant and the day


@dataclass(frozen=True, slots=True, kw_only=True)
class Level:
    slug: str
    words: str
    sign: str


MASTERED = Level(slug="mastered", words="mastered", sign="✓")
ON_THE_WAY = Level(slug="on-the-way", words="in progress", sign="½")
TO_REPEAT = Level(slug="to-repeat", words="to review", sign="!")
LEVELS = (MASTERED, ON_THE_WAY, TO_REPEAT)


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """What a student achieved in a task on one day (UTC), as a `share` from 0 to 1."""

    task: str  # the id of a question, or "exercise:" and a slug
    concepts: Sequence[str]
    share: Decimal
    day: date
    variant: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mastery:
    """Of one concept. `share` from 0 to 1, `results` how many tasks it rests on."""

    concept: Concept
    share: Decimal
    results: int
    level: Level

    @property
    def percent(self) -> int:
        return int((self.share * 100).to_integral_value())


def of(results: Iterable[Result]) -> dict[str, Mastery]:
    """By slug in the order of the course, for each concept with a result. Of several results in one
    task the last counts.
    """
    about: dict[str, list[Result]] = defaultdict(list)
    for result in results:
        for slug in result.concepts:
            about[slug].append(result)
    return {one.slug: mastery(one, about[one.slug]) for one in own_concepts.find_concepts(about)}


def mastery(concept: Concept, results: Sequence[Result]) -> Mastery:
    """Mastery needs good results that differ both in their task or variant and in their day."""
    newest = {one.task: one.share for one in results}
    share = sum(newest.values(), Decimal(0)) / len(newest)
    good = [result for result in results if result.share >= MASTERED_FROM]
    problems = {(result.task, result.variant) for result in good}
    days = {result.day for result in good}
    if share >= MASTERED_FROM and min(len(problems), len(days)) >= SURE_FROM:
        level = MASTERED
    else:
        level = ON_THE_WAY if share >= ON_THE_WAY_FROM else TO_REPEAT
    return Mastery(concept=concept, share=share, results=len(newest), level=level)


@use_snapshot()
def answers(user: User) -> list[Result]:
    """The marks that the student may see, oldest first."""
    released = find_released(user)
    submitted = {attempt.pk: attempt.submitted_at for attempt in released if attempt.submitted_at}
    if not submitted:
        return []
    withheld = list_being_written(user)
    shown, results = find_unsubmitted_checks(user), []
    for grade in drop_repeats_in_pages(list_grades(submitted)):
        at = submitted[grade.attempt]
        showing = (grade.uid, grade.variant, find_day(at))
        if grade.uid in withheld or shown.get(showing, at) < at:
            continue
        shown[showing] = at
        results.append(
            Result(
                task=grade.uid,
                variant=grade.variant or "",
                concepts=grade.concepts,
                share=Decimal(0) if grade.corrected else grade.fraction,
                day=find_day(at),
            )
        )
    return results


def drop_repeats_in_pages(grades: Iterable[Any]) -> Iterator[Any]:
    known = set()
    for grade in grades:
        if grade.page_slot and grade.has_fixed_key:
            if grade.uid in known:
                continue
            known.add(grade.uid)
        yield grade


def find_day(at: datetime) -> date:
    return at.astimezone(UTC).date()


def list_grades(attempts: Iterable[UUID]) -> list[Any]:
    """The GradeEvent that counts for each item, oldest first."""
    by_item: dict[int, list[Any]] = defaultdict(list)
    for event in _list_events(list(attempts)):
        by_item[event.item].append(event)
    return [grade for grade in map(marks.effective, by_item.values()) if grade and grade.points_max]


@compile_once
def _list_events(attempts: list[UUID]) -> QuerySet[GradeEvent, Any]:
    responses = ResponseEvent.objects.filter(item=OuterRef("item"))
    redeals = responses.filter(kind=ResponseEvent.Kind.REDEAL, seq__gt=OuterRef("seq"))
    checks = responses.filter(~Exists(redeals), kind=ResponseEvent.Kind.CHECK)
    is_changed = Exists(checks.exclude(answer=OuterRef("item__draft")))
    columns: dict[str, Any] = {
        "attempt": F("item__attempt"),
        "page_slot": F("item__attempt__page_slot"),
        "has_fixed_key": F("item__question_version__has_fixed_key"),
        "uid": UID,
        "variant": VARIANT_ID,
        "concepts": F("item__question_version__concepts"),
        "corrected": Q(page_slot=None) & is_changed,
    }
    items = AttemptItem.objects.filter(match_any("attempt", attempts, "uuid"))
    return (
        GradeEvent.objects.filter(match_few("item", items, "bigint"))
        .annotate(**columns)
        .order_by("item__attempt__submitted_at", "pk")
        .values_list("item", "kind", "fraction", "points_max", *columns, named=True)
    )


def find_unsubmitted_checks(user: User) -> dict[Showing, datetime]:
    """When a key was first shown in practice that was discarded or is still open."""
    return {(uid, variant, find_day(at)): at for uid, variant, at in _list_checks(user.pk)}


@compile_once
def _list_checks(user: int) -> QuerySet[ResponseEvent, Any]:
    attempts = Attempt.objects.filter(user=user).exclude(state__in=OVER)
    checks = ResponseEvent.objects.filter(item__attempt__in=attempts, kind=ResponseEvent.Kind.CHECK)
    return checks.order_by("-received_at").values_list(UID, VARIANT_ID, "received_at")[:CHECKS_MAX]


@compile_once
def _list_finished(user: int) -> QuerySet[Attempt]:
    own = Attempt.objects.filter(user=user, state__in=OVER).select_related("school_class")
    return own.exclude(finalize_reason=EndReason.COPIED).order_by("-submitted_at")[:ATTEMPTS_MAX]


@use_snapshot()
def find_released(user: User) -> list[Attempt]:
    """Finds the finished attempts whose points the student sees."""
    own, at = _list_finished(user.pk), policy.now()
    place = attrgetter("quiz_id", "school_class_id")
    alike = {place(one): one for one in own}  # one policy for each
    shown = {key for key, one in alike.items() if disclose(policy.of_attempt(one), at)["score"]}
    return [attempt for attempt in own if place(attempt) in shown]
