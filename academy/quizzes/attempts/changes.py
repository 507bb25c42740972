"""Signals to the open pages of attempts that their clock or their notices have changed.

A signal carries no data, because the news is in the database. It may be lost, so pages also get
regular updates. It goes into one Redis stream, which every web process with such pages follows.
"""

import logging
import uuid
from collections.abc import Iterable
from typing import Any

from django.db import transaction
from redis.exceptions import RedisError

from academy.quizzes.models import Attempt, Notice, QuizSchedule
from labs.live import redis_client

logger = logging.getLogger(__name__)
STREAM = "attempts:changes"
ENTRIES_KEPT = 1000
KEEP_S = 3600


def name_sitting(source: Attempt | QuizSchedule) -> str:
    """The topic that all attempts of a class at one quiz share."""
    return f"{source.school_class_id}:{source.quiz_id}"


def announce_attempts(pks: Iterable[uuid.UUID]) -> None:
    if topics := " ".join(map(str, pks)):
        transaction.on_commit(lambda: publish(topics))


def announce_notice(instance: Notice, **kwargs: Any) -> None:
    """Receives `post_save`."""
    transaction.on_commit(lambda: publish(name_sitting(instance.schedule)))


def publish(topics: str) -> None:
    try:
        with redis_client.connection().pipeline(transaction=False) as pipeline:
            pipeline.xadd(STREAM, {"topics": topics}, maxlen=ENTRIES_KEPT)
            pipeline.expire(STREAM, KEEP_S)
            pipeline.execute()
    except RedisError as error:
        logger.warning("Cannot signal a change to open attempts: %s", error)
