"""A worker has spare processes only while its tasks or the site's players need them."""

import os
import subprocess
import sys

import pytest
from celery.worker import state

from academy.runtime import autoscaler
from academy.runtime.autoscaler import CHECK_S, KEEP_S, WAIT_S
from academy.runtime.child_process import MAY_REST, RESTS
from labs.live import admission, redis_client, worker_loop


class Pool:
    """Stands for Celery's pool, its queue of tasks and the clock."""

    def __init__(self, monkeypatch, idle):
        self.num_processes, self.now, self.tasks, self.ended = idle, 0, 0, 0
        monkeypatch.setattr(autoscaler, "monotonic", lambda: self.now)
        monkeypatch.setattr(autoscaler.Autoscaler, "qty", property(lambda _: self.tasks))
        self.scaler = autoscaler.Autoscaler(self, 2, idle)

    def grow(self, count):
        self.num_processes += count

    def shrink(self, count):
        self.num_processes -= count
        self.ended += count

    def maintain_pool(self):
        pass

    def run(self, tasks, seconds=CHECK_S):
        self.tasks = tasks
        for _ in range(round(seconds / CHECK_S)):
            self.now += CHECK_S
            self.scaler.maybe_scale()
        return self.num_processes


def test_a_worker_without_processes_forks_at_once_and_ends_none_beside_a_task(monkeypatch):
    pool = Pool(monkeypatch, idle=0)
    assert [pool.run(tasks) for tasks in (0, 1, 5)] == [0, 1, 2]
    assert pool.run(0, KEEP_S - 1) == 2
    assert pool.run(1, 2 * KEEP_S) == 2
    assert pool.run(0) == 0


def test_short_tasks_that_meet_neither_get_nor_keep_a_second_process(monkeypatch):
    pool = Pool(monkeypatch, idle=1)
    assert (pool.run(3), pool.run(0), pool.run(2, CHECK_S + WAIT_S)) == (1, 1, 2)
    for _ in range(KEEP_S // 10 + 1):
        pool.run(3)
        pool.run(0, 10)
    assert (pool.num_processes, pool.ended) == (1, 2), "a new one has replaced both"


def test_a_worker_that_may_rest_exits_long_after_its_last_task(monkeypatch):
    monkeypatch.setenv(MAY_REST, "1")
    monkeypatch.setattr(state, "should_stop", None)
    pool = Pool(monkeypatch, idle=0)
    pool.run(1, 2 * KEEP_S)
    pool.run(0, KEEP_S)
    with pytest.raises(SystemExit) as ending:
        pool.run(0)
    assert ending.value.code == RESTS


def test_only_a_worker_of_live_runs_grows_for_a_player_who_is_still_there(monkeypatch):
    pool, redis = Pool(monkeypatch, idle=0), redis_client.connection()
    monkeypatch.setattr(admission, "SEEN", "test:seen")
    now_ms = 1000 * redis.time()[0]
    sizes = []
    for worker, seen_ms in (("live", now_ms - 60_000), ("", now_ms), ("live", now_ms)):
        monkeypatch.setenv(worker_loop.WORKER_ID, worker)
        redis.zadd(admission.SEEN, {"alice": seen_ms})
        sizes.append(pool.run(0))
    assert sizes == [0, 0, 2]


RESTS_AT_ONCE = """
from celery.__main__ import main
from academy import preload_worker
preload_worker.load()
from academy.runtime import autoscaler
autoscaler.KEEP_S, autoscaler.CHECK_S = 0, 0.01
main()
"""


@pytest.mark.slow
def test_a_real_worker_rests_without_a_traceback():
    options = [
        "--app",
        "academy",
        "worker",
        "--queues",
        "idle",
        "--autoscale=1,0",
        "--without-mingle",
    ]
    environment = {**os.environ, "REDIS_BROKER_URL": os.environ["REDIS_SPARE_URL"], MAY_REST: "1"}
    command = [sys.executable, "-c", RESTS_AT_ONCE, *options]
    worker = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120)
    assert worker.returncode == RESTS, worker.stderr
    assert "Traceback" not in worker.stdout + worker.stderr, worker.stdout + worker.stderr
