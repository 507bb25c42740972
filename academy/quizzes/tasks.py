"""Tasks that need no durable job, because the clock or the student's page asks for them again."""

from contextlib import suppress
from typing import Any

from celery import shared_task
from kombu.exceptions import OperationalError

from academy.quizzes.attempts import challenges, deadlines
from academy.quizzes.marking import own_work
from academy.quizzes.models import AttemptItem
from labs.models import Run
from labs.runs.faults import LabFaulty

REPLAY_S = 300
ENDING_S = 3.0  # of the 5 between two calls, so that commands have their turn


@shared_task(has_work=staticmethod(deadlines.find_due))
def end_attempts() -> None:
    deadlines.end_due(ENDING_S)


@shared_task(has_work=staticmethod(lambda: own_work.find_waiting().exists()))
def hand_over_work() -> None:
    own_work.hand_over_waiting()


@shared_task(time_limit=REPLAY_S)
def verify(item: int, run: str) -> None:
    """Tell a waiting student whether a run meets its challenge."""
    found = AttemptItem.objects.select_related("attempt").filter(pk=item).first()
    played = Run.objects.filter(pk=run).first()
    if found is not None and played is not None:
        with suppress(LabFaulty):  # it is recorded, and marking takes it into account
            challenges.verify(found, played)


def ask_to_verify(sender: Any, item: int, run: str, **kwargs: Any) -> None:
    """Receives `signals.verdict_wanted`."""
    with suppress(OperationalError):
        verify.delay(item, run)
