"""A run that a user waits for is a plain task, as they ask again. One job does all the rest, so
it occupies at most one worker process, and lets other jobs go first after each turn.
"""

import logging
import time
from importlib import import_module
from typing import Any

from celery import shared_task

from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.quizzes.models import QuizSchedule
from academy.quizzes.preparation import paper_stock
from academy.quizzes.schedules.running_classes import select_running
from academy.quizzes.signals import exams_coming
from labs import clock
from labs.engine.errors import LabError
from labs.live import crashes
from labs.runs import workers
from lessons.content.quiz_display import Display
from lessons.item_bank import variant_stock
from lessons.item_bank.purposes import Purpose
from lessons.models import QuestionVersion, Quiz
from lessons.questions.trials import SURVEY_RUNS

logger = logging.getLogger(__name__)
TASK_S_MAX = 120
TURN_S = 0.5
FIRST_RUNS = 14  # give enough variants for practice 97 times in 100, if they all differ
# These register their functions.
MODULES = ("labs.runs.posters", "labs.replay.puzzles", "lessons.authoring.recorder")


@job_kind("variants", queue="default")
def fill_stocks(job: Job) -> Again | None:
    if (stock := variant_stock.find_neediest()) is None:
        return None
    until_s = time.monotonic() + TURN_S
    while variant_stock.is_short(stock) and time.monotonic() < until_s:
        variant_stock.add_run(stock)
    return Again()


@job_kind("papers", queue="default")
def deal_papers(job: Job) -> Again | None:
    try:
        return Again() if paper_stock.take_turn(int(job.key)) else None
    except (LookupError, LabError) as error:  # Begin reports the same fault
        logger.warning("Cannot deal the papers of schedule %s: %s", job.key, error)
        return None


@shared_task
def order_papers() -> None:
    """Periodic, so it follows edits, enrolments, dates and upgrades alike."""
    upcoming = list(paper_stock.select_upcoming())
    paper_stock.sweep(upcoming)
    queued = set(deal_papers.jobs.values_list("key", flat=True))
    for schedule in upcoming:
        if str(schedule.pk) not in queued and paper_stock.count_missing(schedule):
            deal_papers.enqueue(schedule.pk, sender=f"class:{schedule.school_class_id}")
    exams_coming.send(QuizSchedule, schedules=upcoming)


def start_filling() -> None:
    if variant_stock.find_neediest():
        fill_stocks.enqueue("all", sender="site")


@shared_task(time_limit=TASK_S_MAX)
def compute(key: str, name: str, arguments: list[Any]) -> None:
    for module in MODULES:
        import_module(module)
    with crashes.try_to_lock(key) as is_locked:  # a request that waits long asks again
        if is_locked:
            workers.store_result(key, name, arguments)


@shared_task(time_limit=TASK_S_MAX)
def make_ready(version_id: int, purpose: str) -> None:
    """Takes turns with the labs. At the low priority of `default`, the requests of a class that
    waits for these runs would starve it.
    """
    version = QuestionVersion.objects.filter(pk=version_id).first()
    if version and not variant_stock.make_ready(version, Purpose(purpose), TURN_S):
        make_ready.apply_async((version_id, purpose), queue="live")


@shared_task
def stock_questions(version_ids: list[int], runs: int) -> None:
    versions = QuestionVersion.objects.filter(pk__in=version_ids).select_related("question")
    variant_stock.order_runs(versions, runs, clock.now())
    start_filling()


@shared_task
def stock_bank() -> None:
    """Periodic. It catches up with imports, corrections, upgrades and lost messages. The quizzes of
    lessons are left until somebody opens them.
    """
    variant_stock.forget_failures()
    alone = variant_stock.select_simulated().filter(question__stands_alone=True)
    variant_stock.order_runs(alone, SURVEY_RUNS)
    stock_pages()
    stock_set_quizzes()


def stock_pages() -> None:
    """Only what a page needs to show its questions, because it never waits for runs."""
    quizzes = Quiz.objects.filter(display=Display.INLINE, is_asked=True, lesson__withdrawn=None)
    uids = {uid for quiz in quizzes for uid in quiz.uids}
    for version in variant_stock.select_simulated().filter(question__uid__in=uids):
        stock = variant_stock.open_stock(version)
        if not variant_stock.is_ready(stock, Purpose.PRACTICE):
            runs = FIRST_RUNS if stock.runs < FIRST_RUNS else SURVEY_RUNS
            variant_stock.order_runs([version], runs)


def stock_set_quizzes() -> None:
    """Also runs at each start, because an upgrade can outdate every prepared run."""
    versions = variant_stock.select_simulated()
    schedules = QuizSchedule.objects.filter(school_class__in=select_running()).select_related(
        "quiz"
    )
    uids = {uid for one in schedules for uid in one.uids}
    variant_stock.order_runs(versions.filter(question__uid__in=uids), variant_stock.RUNS_MAX)
    kept = QuestionVersion.objects.filter(
        pk__in={pk for one in schedules for pk in one.kept_versions.values()},
        question__in=versions.values("question"),
    )
    variant_stock.order_runs(kept.select_related("question"), variant_stock.RUNS_MAX)
    start_filling()
