"""How a web request asks for runs and waits for them (`lessons.questions.workers`)."""

import json
import time
from collections.abc import Sequence
from contextlib import suppress
from hashlib import sha256
from typing import Any

from django.core.cache import cache
from django.db import transaction
from kombu.exceptions import OperationalError

from academy.quizzes.models import QuizSchedule
from academy.quizzes.preparation import tasks
from academy.web import page_queue
from labs.runs.workers import QUEUES, delegate_to
from lessons.item_bank import dealing, variant_stock
from lessons.models import Quiz
from lessons.questions import workers
from lessons.questions.trials import SURVEY_RUNS

REPEAT_S = 10  # so that a whole class sends one message
EXPIRES_S = 300


class CeleryWorkers(workers.Workers):
    def ask_to_compute(self, key: str, name: str, arguments: Sequence[Any]) -> None:
        send_once(tasks.compute, key, name, arguments, queue=QUEUES[name])

    def ask_to_make_ready(self, version_id: int, purpose: str) -> None:
        send_once(tasks.make_ready, version_id, purpose, queue="live")

    def ask_to_stock(self, version_ids: Sequence[int], runs: int) -> None:
        transaction.on_commit(lambda: send_once(tasks.stock_questions, version_ids, runs))

    def pause(self, seconds: float) -> None:
        # Two long loops that kept their places would only pass the slot to each other.
        with page_queue.step_aside(keeps_place=seconds > 0):
            time.sleep(seconds)


def send_once(task: Any, *arguments: Any, queue: str = "default") -> None:
    digest = sha256(json.dumps([task.name, arguments]).encode()).hexdigest()
    if cache.add(f"sent:{digest}", True, REPEAT_S):
        with suppress(OperationalError):
            task.apply_async(arguments, queue=queue, expires=EXPIRES_S)


class SimulateOnWorkers:
    """An ASGI wrapper."""

    def __init__(self, app: Any) -> None:
        self.app = app

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        with delegate_to(CeleryWorkers()):
            await self.app(scope, receive, send)


def prepare_quiz(quiz: Quiz | QuizSchedule, runs: int = SURVEY_RUNS) -> None:
    dealing.prepare(variant_stock.select_simulated().filter(question__uid__in=quiz.uids), runs)


def prepare_schedule(instance: QuizSchedule, created: bool, **kwargs: Any) -> None:
    """Receives `post_save`."""
    if created and workers.current.get():
        prepare_quiz(instance, variant_stock.RUNS_MAX)
