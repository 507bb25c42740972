"""A worker takes student code only with a proven jail, and the web processes learn the result."""

import os
import sys

import pytest
from celery import Celery
from django.core.cache import cache

from academy.operations.launch.processes import Program, processes
from academy.runtime.paths import ROOT
from labs.live import sandbox_workers
from labs.sandbox.jail import Availability

WITHOUT_LANDLOCK = """
from celery.__main__ import main
from labs.sandbox.jail import landlock
landlock.abi = lambda: 0
main()
"""


def test_a_worker_with_a_jail_takes_the_queue_and_says_so_after_redis_is_emptied(
    worker, eventually
):
    cache.delete(sandbox_workers.READY_KEY)
    eventually("the announcement", sandbox_workers.status)
    queues = eventually("its queues", lambda: worker("active_queues"))
    assert "sandbox" in [queue["name"] for queue in queues]


@pytest.mark.slow
def test_a_worker_without_a_jail_stays_up_takes_nothing_and_says_why(tmp_path, eventually):
    options = "--app academy worker --hostname bare@here --queues sandbox --concurrency 1"
    program = Program(
        name="worker",
        command=[sys.executable, "-c", WITHOUT_LANDLOCK, *options.split(), "--without-mingle"],
        environment={**os.environ, "REDIS_BROKER_URL": os.environ["REDIS_SPARE_URL"]},
        log=tmp_path / "worker.log",
        directory=ROOT,
    )
    app = Celery(broker=os.environ["REDIS_SPARE_URL"], set_as_current=False)
    with app, processes() as children:
        children.start(program)
        inspect = app.control.inspect(destination=["bare@here"])
        assert eventually("its queues", inspect.active_queues, 120) == {"bare@here": []}
        said = eventually("its reason", lambda: cache.get(sandbox_workers.REFUSING_KEY))
    cache.delete(sandbox_workers.REFUSING_KEY)
    assert Availability(*said).reason == "The kernel does not offer Landlock."


def test_a_proof_that_crashes_leaves_the_worker_without_the_queue(monkeypatch):
    monkeypatch.setattr(sandbox_workers, "availability", lambda: 1 / 0)
    with Celery(set_as_current=False) as app:
        app.select_queues(["live", "sandbox"])
        with pytest.raises(ZeroDivisionError):
            sandbox_workers.admit(app)
        assert list(app.amqp.queues.consume_from) == ["live"]


def test_one_ready_worker_is_enough(settings):
    settings.CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}
    ready, refusing = Availability("A"), Availability(None, "No Landlock.", "Get it.")
    assert sandbox_workers.status() == sandbox_workers.NO_WORKER
    for announced, status in ((refusing, refusing), (ready, ready), (refusing, ready)):
        sandbox_workers.announce(announced)
        assert sandbox_workers.status() == status
