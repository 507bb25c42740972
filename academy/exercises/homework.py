"""A student's programs as results of their homework."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from typing import Any

from django.db.models import Q, QuerySet

from academy.exercises.models import Achievement, Submission
from academy.exercises.workspaces import ON_TRACK
from academy.judging.models import OPEN
from academy.quizzes.homework.results import Result, judge_answer, seal_run
from academy.quizzes.marking.judges import Pending
from academy.quizzes.models.attempts import has_result_out
from labs.exercises import registry
from labs.replay.challenges import Unavailable
from lessons.models import QuestionVersion, Quiz

Kind = Submission.Kind


def select_submissions(quiz: Quiz) -> QuerySet[Submission]:
    is_known = (ON_TRACK & ~Q(kind=Kind.MARK)) | has_result_out("item__attempt")
    own = Submission.objects.filter(is_known, slug=quiz.line.name)
    return own.exclude(kind__in=(Kind.ONCE, Kind.CHANGE))


def list_programs(
    quiz: Quiz, user_id: int, wanted: Collection[QuestionVersion]
) -> Iterator[Result]:
    """The first pass of today's tests. A planted bug earns half as soon as it is broken."""
    own = select_submissions(quiz).filter(user=user_id).order_by("created_at").defer("story")
    is_pending = own.filter(state__in=OPEN).exists()  # first, or a verdict could slip through
    [version], exercise = wanted, registry.find(quiz.line.name)
    answer: dict[str, Any] = {}
    dealt = None
    broken = own.filter(verdict__outcome=Achievement.Kind.BROKEN).exclude(run=None).first()
    with suppress(Unavailable):
        if broken and broken.run:
            challenge = registry.bugs()[exercise.slug].lab.challenges[0].name
            played, schedule = seal_run(broken.run, challenge, broken.created_at)
            played |= {"program": exercise.slug}
            yield judge_answer(version, schedule, broken.created_at, dealt=played)
            dealt, answer = played, schedule
    holding = own.filter(verdict__outcome=Achievement.Kind.HOLDS, verdict__version=exercise.version)
    if passed := holding.first():
        at = max(passed.created_at, broken.created_at) if broken else passed.created_at
        answer = answer | {"source": passed.source}
        yield judge_answer(version, answer, at, verdict=passed.verdict, dealt=dealt)
    if is_pending:
        raise Pending("A submission waits for the judge.")
