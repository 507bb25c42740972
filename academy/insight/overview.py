"""All quizzes of a class at a glance. What a quiz comes to is kept in the cache until a mark of it
changes.

The sums of 40 quizzes and 300 students take a second or more to add up, and hardly any of them has
changed since somebody looked. Each quiz of a class has a stamp in the cache, replaced whenever a
mark was committed; what was computed is kept under the stamp read before computing, so a mark that
comes in between leaves nothing behind that is read again. A lost cache is filled over a few
requests, each of which adds up for a bounded time.
"""

import json
import uuid
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from hashlib import blake2b
from time import monotonic
from typing import Any

from django.core.cache import cache
from django.db import transaction
from django.db.models import Count, Q

from academy.classes.models import SchoolClass
from academy.insight import first_attempts, key_review, measures, statistics
from academy.insight.measures import NOTHING, ConceptInsight
from academy.insight.statistics import N_MIN
from academy.quizzes.models import OVER, Attempt, QuizSchedule, State
from lessons.models import QuestionVersion

BUDGET_S = 0.6  # of a request, for adding up
BATCH = 5  # quizzes added up in one statement
KEPT_S = 7 * 24 * 3600
FORM = 2  # of what is kept; another one is not read
NONE = {"in_progress": 0, "waiting": 0, "over": 0}


@dataclass(frozen=True, slots=True, kw_only=True)
class Summary:
    """Of a quiz, over first attempts that are wholly marked: scores, 0 to 1; answers, points and
    the most there was by concept; questions whose key should be looked at.
    """

    scores: Sequence[Decimal]
    concepts: Mapping[str, tuple[int, Decimal, Decimal]]
    check: int

    @property
    def n(self) -> int:
        return len(self.scores)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """A quiz in the list. `check`: how many questions have a key to look at; `n` none: not added up
    yet.
    """

    schedule: QuizSchedule
    n: int | None
    in_progress: int
    waiting: int
    mean: Decimal | None = None
    median: Decimal | None = None
    check: int = 0


def of_class(school_class: SchoolClass) -> tuple[list[Line], list[ConceptInsight]]:
    """Its quizzes in the order they are due, and how it does in each concept."""
    schedules = list(school_class.quiz_schedules.select_related("quiz__lesson"))
    counts = states(school_class)
    found = summaries(
        school_class, {one.quiz_id: counts.get(one.quiz_id, NONE)["over"] for one in schedules}
    )
    lines = [line(one, found.get(one.quiz_id), counts.get(one.quiz_id, NONE)) for one in schedules]
    rows = [(slug, *sums) for summary in found.values() for slug, sums in summary.concepts.items()]
    return lines, measures.concepts_of(measures.summed(rows))


def list_doubtful(school_class: SchoolClass, schedules: Sequence[QuizSchedule]) -> list[Line]:
    """The assessments among these whose answers speak against a key."""
    counts = states(school_class) if schedules else {}
    taken = [schedule for schedule in schedules if schedule.quiz_id in counts]
    if not taken:
        return []
    found = summaries(school_class, {one.quiz_id: counts[one.quiz_id]["over"] for one in taken})
    lines = [line(one, found.get(one.quiz_id), counts[one.quiz_id]) for one in taken]
    return [one for one in lines if one.check]


def states(school_class: SchoolClass) -> dict[int, Any]:
    """How many attempts of each quiz are in progress, wait for marks, are over; these change
    without a mark.
    """
    rows = (
        Attempt.objects.filter(school_class=school_class)
        .values("quiz")
        .annotate(
            in_progress=Count("pk", filter=Q(state=State.IN_PROGRESS)),
            waiting=Count(
                "pk", filter=Q(state__in=[state for state in OVER if state != State.GRADED])
            ),
            over=Count("pk", filter=Q(state__in=OVER)),
        )
        .order_by()
    )
    return {row["quiz"]: row for row in rows}


def line(schedule: QuizSchedule, found: Summary | None, counts: Mapping[str, int]) -> Line:
    known: dict[str, Any] = {
        "schedule": schedule,
        "n": found.n if found else None,
        "in_progress": counts["in_progress"],
        "waiting": counts["waiting"],
    }
    if found is None or found.n < N_MIN:
        return Line(**known)
    return Line(
        **known,
        mean=sum(found.scores, NOTHING) / found.n,
        median=statistics.median(found.scores),
        check=found.check,
    )


def summed_up(school_class: SchoolClass, quizzes: Sequence[int]) -> dict[int, Summary]:
    """With the same decision about keys as the page of a quiz."""
    rows = {
        quiz: list(measures.wholly(answers).values())
        for quiz, answers in first_attempts.of_quizzes(school_class.pk, quizzes).items()
    }
    pks = {answer.version for held in rows.values() for row in held for answer in row}
    versions = (
        QuestionVersion.objects.select_related("question")
        .only("concepts", "question__type")
        .in_bulk(pks)
    )
    kinds = measures.kinds(versions)
    return {
        quiz: Summary(
            scores=measures.scores(held),
            concepts=measures.per_concept(held, versions),
            check=len({versions[pk].question_id for pk in key_review.doubts(held, kinds)}),
        )
        for quiz, held in rows.items()
    }


# What is kept


def summaries(school_class: SchoolClass, quizzes: Mapping[int, int]) -> dict[int, Summary]:
    """`quizzes`: each with the number of its attempts that are over, which changes when one is
    voided. At least one batch of those that are not kept, and as many as there is time for.
    """
    until = monotonic() + BUDGET_S
    keys = keys_of(school_class, quizzes)
    kept = cache.get_many(keys.values())
    found = {quiz: read(kept[key]) for quiz, key in keys.items() if key in kept}
    missing = [quiz for quiz in quizzes if quiz not in found]
    while missing:
        batch, missing = missing[:BATCH], missing[BATCH:]
        added = summed_up(school_class, batch)
        cache.set_many({keys[quiz]: written(summary) for quiz, summary in added.items()}, KEPT_S)
        found |= added
        if monotonic() > until:
            break
    return found


def keys_of(school_class: SchoolClass, quizzes: Mapping[int, int]) -> dict[int, str]:
    """They hold who the students are: one who leaves takes their marks out of the sums."""
    names = {quiz: stamp_name(school_class.pk, quiz) for quiz in quizzes}
    stamps = cache.get_many(names.values())
    new = {name: uuid.uuid4().hex for name in names.values() if name not in stamps}
    for name, stamp in new.items():
        stamps[name] = stamp if cache.add(name, stamp, KEPT_S) else cache.get(name, stamp)
    students = ",".join(
        map(str, measures.enrolments(school_class).order_by("user").values_list("user", flat=True))
    )
    who = blake2b(students.encode(), digest_size=8).hexdigest()
    return {
        quiz: f"insight:{FORM}:{school_class.pk}:{quiz}:{quizzes[quiz]}:{who}:{stamps[name]}"
        for quiz, name in names.items()
    }


def stamp_name(school_class: int, quiz: int) -> str:
    return f"insight-stamp:{school_class}:{quiz}"


def written(found: Summary) -> str:
    concepts = {slug: [n, str(got), str(most)] for slug, (n, got, most) in found.concepts.items()}
    return json.dumps(
        {
            "scores": [str(score) for score in found.scores],
            "concepts": concepts,
            "check": found.check,
        }
    )


def read(kept: str) -> Summary:
    data = json.loads(kept)
    concepts = {
        slug: (n, Decimal(got), Decimal(most)) for slug, (n, got, most) in data["concepts"].items()
    }
    return Summary(
        scores=[Decimal(score) for score in data["scores"]], concepts=concepts, check=data["check"]
    )


def mark_changed(sender: Any, attempts: Iterable[Attempt], **kwargs: Any) -> None:
    """Inside the transaction that changed them: once that is committed, what was kept counts no
    more.
    """
    for place in {
        (one.school_class_id, one.quiz_id) for one in attempts if one.school_class_id is not None
    }:
        transaction.on_commit(partial(replace_stamp, *place), robust=True)


def replace_stamp(school_class: int, quiz: int) -> None:
    cache.set(stamp_name(school_class, quiz), uuid.uuid4().hex, KEPT_S)
