"""Keeps tests from disturbing each other through Redis, Celery or this process's memory.

Workers take seconds to start, so they last for the whole run. They have Redis databases of their
own, and a test process uses those only during a test that asks for `worker`. No other test can
reach the workers, in whatever way it sends a task.
"""

import os
from contextlib import contextmanager

import pytest
from django.conf import settings
from django.core.cache.backends import locmem
from django.test import override_settings

from academy.brand.memory import brand_memory
from academy.celery import app
from academy.models import Brand
from academy.monitoring.alerts import state as alert_state
from labs import clock
from labs.live import redis_client, rush

URLS = ("REDIS_BROKER_URL", "REDIS_CHUNKS_URL")


def locate_workers_redis():
    """The variables that name the workers' databases."""
    return {name: os.environ[name.replace("REDIS_", "REDIS_WORKER_")] for name in URLS}


@contextmanager
def use_workers_redis():
    """For the site in this process, and for the programs that it starts."""
    urls = locate_workers_redis()
    caches = {"default": settings.CACHES["default"] | {"LOCATION": [urls["REDIS_CHUNKS_URL"]]}}
    with (
        override_settings(**urls, CACHES=settings.CACHES | caches),
        use_broker(urls["REDIS_BROKER_URL"]),
        pytest.MonkeyPatch.context() as patch,
    ):
        for name, url in urls.items():
            patch.setenv(name, url)
        yield


@contextmanager
def use_broker(url):
    """Celery reads its address once, and keeps connections to it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(app.conf, "broker_write_url", url)
        patch.setattr(app.conf, "broker_read_url", url)
        patch.setattr(app, "_pool", None)
        patch.setattr(app.amqp, "_producer_pool", None)
        yield


def empty_redis():
    """Empties the broker, the chunks and the cache that the site uses at this moment, and the
    database for a worker that a test starts itself.
    """
    for url in (*(getattr(settings, name) for name in URLS), os.environ["REDIS_SPARE_URL"]):
        redis_client.connect(url).flushdb()


def empty_memory():
    """Drops what this process remembers of the database and of Redis. A cached function of the code
    or of its arguments gives every test the same answer, so those stay.
    """
    for name in list(locmem._caches):
        locmem.LocMemCache(name, {}).clear()
    alert_state.memory.clear()
    rush.ends_at_s = clock.offset_s = 0
    # It never expires by itself, so the number of a page's queries does not depend on the time.
    brand_memory.last, brand_memory.loaded_s = Brand(), float("inf")
