"""A student's designs as results of their homework."""

from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from msgspec.structs import replace

from academy.quizzes.homework import copies, jobs
from academy.quizzes.homework.results import Result, judge_answer
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import read
from labs.studio.editions import get_start_percent
from lessons.content.route_lines import Line
from lessons.item_bank import question_store
from lessons.item_bank.task_quizzes import name_quiz
from lessons.models import QuestionVersion, Quiz
from lessons.questions.briefs import brief_of


def select_judged(quiz: Quiz) -> QuerySet[Judgement]:
    return Judgement.objects.filter(
        kind=Judgement.Kind.DESIGN,
        design__slug=quiz.line.name,
        design__brief={},
        verdict__has_key="mark_percent",
    ).order_by()


def select_users(quiz: Quiz) -> QuerySet[Any, Any]:
    passed = FirstPass.objects.filter(slug=quiz.line.name).order_by().values("user")
    return passed.union(select_judged(quiz).values("user"))


def list_designs(quiz: Quiz, user_id: int, wanted: Collection[QuestionVersion]) -> Iterator[Result]:
    for passed in FirstPass.objects.filter(user=user_id, slug=quiz.line.name):
        yield from mark_design(wanted, passed, passed.verdict, passed.passed_at)
    for judged in select_judged(quiz).filter(user=user_id):
        yield from mark_design(wanted, judged, judged.verdict, judged.created_at)


def record_verdict(judgement: Judgement, verdict: Mapping[str, Any], **signal: Any) -> None:
    """Receives `judged`. The next verdict discards this one, so it cannot wait for a job."""
    design = judgement.design
    if design is None or design.brief or "mark_percent" not in verdict:
        return
    for schedule in jobs.list_homework(judgement.user_id, name_quiz(Line("brief", design.slug))):
        versions = question_store.load_versions(schedule.uids, {}).values()
        results = mark_design(versions, judgement, verdict, judgement.created_at)
        copies.record_results(schedule, judgement.user_id, results)


def mark_design(
    versions: Collection[QuestionVersion],
    judged: Judgement | FirstPass,
    verdict: Mapping[str, Any],
    at: datetime,
) -> Iterator[Result]:
    for version in versions if judged.brief else ():
        brief = brief_of(version)
        if not has_gained_demand(read(judged.brief, Brief), brief):
            start = {"start_percent": percent} if (percent := get_start_percent(brief)) else {}
            yield judge_answer(version, judged.drawing, at, verdict={**verdict, **start})


def has_gained_demand(old: Brief, new: Brief) -> bool:
    """Only other words, fewer scenarios and a larger budget are sure to be none."""
    old, new = old.without_words(), new.without_words()
    is_same = replace(old, days=new.days, budget_dollars=new.budget_dollars) == new
    has_new_day = any(day not in old.days for day in new.days)
    return not is_same or has_new_day or new.budget_dollars < old.budget_dollars
