"""Waking workers. A message names no job, so any message may be lost or delivered twice."""

from functools import cache
from typing import Any

import redis
from celery import current_app
from django.conf import settings

TASK = "academy.jobs.tasks.work"
WAKE_UPS_MAX = 2  # in one Celery queue, because more would only hold up its other tasks
LOOKED_AT = 100  # of the newest messages
# Jobs have their own limits. These end a worker that hangs.
TIME_LIMITS_S = {"default": 300, "grading": 300, "live": 300, "sandbox": 1800}


def client() -> redis.Redis:
    return connect(settings.REDIS_BROKER_URL)


@cache
def connect(url: str) -> redis.Redis:
    return redis.Redis.from_url(url, socket_timeout=2, socket_connect_timeout=2)


def count_waiting(task: str, queue: str) -> int:
    messages: Any = client().lrange(queue, 0, LOOKED_AT - 1)
    return sum(f'"{task}"'.encode() in message for message in messages)


def wake(queue: str) -> None:
    if count_waiting(TASK, queue) < WAKE_UPS_MAX:
        current_app.send_task(TASK, [queue], queue=queue, time_limit=TIME_LIMITS_S[queue])
