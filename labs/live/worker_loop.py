"""The loop in which a worker's process takes jobs from the schedule.

It is a thread in each process of a Celery worker that serves the queue `live`. Celery
starts, replaces and stops these processes. A slice is no Celery task: the message would cost more
than the slice, and could neither have a deadline nor find the process that remembers the run.
"""

import gc
import logging
import os
import secrets
import signal
import threading
import time

from celery import Celery
from django import db
from redis.exceptions import RedisError

from labs.budget import crash_notes, overruns, steps
from labs.live import admission, capacity, crashes, redis_client, schedule, worker
from labs.live.costs import Costs
from labs.live.schedule import Job
from labs.live.warm_runs import WarmRuns
from labs.runs import faults

log = logging.getLogger(__name__)

QUEUES = {"live"}  # not `acts`, so that no lab can hold up the end of an exam
TURN_SECONDS = 0.004  # then a job goes back to the queue, since another may be due earlier
ROUND_SECONDS = 0.05  # then the jobs that were not begun go back too
ANNOUNCE_SECONDS = 1
RETRY_SECONDS = 0.1
# Then the process is replaced. Even on an overloaded machine, a lab must use up its budget first.
STUCK_SECONDS = 300
OBJECTS_BETWEEN = 500_000  # two garbage collections: more than the simulations in memory have
AWAY = (RedisError, db.OperationalError, db.InterfaceError)
WORKER_ID = "ACADEMY_LIVE_WORKER"  # an environment variable; the names of its loops begin with it


def install(celery: Celery) -> None:
    """Called in a starting worker, before it makes its processes. It tells them through the
    environment, because on macOS they are spawned and inherit nothing else.
    """
    serves = QUEUES & set(celery.amqp.queues.consume_from)
    os.environ[WORKER_ID] = secrets.token_hex(4) if serves else ""


def start() -> None:
    """Called in each new process of a worker."""
    if worker_id := os.environ.get(WORKER_ID):
        gc.set_threshold(OBJECTS_BETWEEN, 2, 2)
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        loop = Loop()
        loop.name = worker_id + loop.name
        threading.Thread(target=loop.run, name="slices", daemon=True).start()


def why_not_running() -> str:
    """Asked in a worker's main process. Empty if one of its loops runs, or if it needs none."""
    if not (worker_id := os.environ.get(WORKER_ID)):
        return ""
    try:
        running = any(worker_id in name for name in capacity.announced())
    except RedisError:
        return "the Redis for chunks does not answer"
    return "" if running else "none of its processes computes live runs"


def needs_all_processes() -> bool:
    """Asked in a worker's main process. Even one player needs spare ones, in case a lab loops."""
    try:
        return bool(os.environ.get(WORKER_ID)) and admission.has_players()
    except RedisError:
        return False


class Loop:
    def __init__(self) -> None:
        self.name = secrets.token_hex(6)
        self.warm_runs = WarmRuns()
        self.costs, self.meter = Costs(), capacity.Meter()
        self.announce_at = 0.0
        self.reached_us: dict[Job, int] = {}  # for the jobs that it holds
        self.has_leaked = False

    def run(self) -> None:
        away = may_rest = False
        while True:
            signal.alarm(STUCK_SECONDS)
            try:
                may_rest = not self.step() and schedule.wait(self.name, may_rest)
                if self.has_leaked:
                    os._exit(1)  # Celery starts another process
                away = False
            except AWAY as error:
                if not away:
                    log.warning("A worker lost a server and tries again: %s", error)
                away, self.announce_at = True, 0
                db.close_old_connections()
                time.sleep(RETRY_SECONDS)
            except Exception:
                log.exception("A worker could not take jobs.")
                time.sleep(RETRY_SECONDS)

    def step(self) -> bool:
        """Compute a slice for each of the next jobs. False if there was none.

        Their chunks go to Redis together, so that Redis and the web processes wake up once. If
        Redis refuses a chunk, another worker has sent one as good, or the player asks again.
        """
        if time.monotonic() >= self.announce_at:
            self.warm_runs.trim()
            crashes.record_crashes()
            if not capacity.announce(self.meter.report(self.name, self.costs.charge())):
                self.warm_runs.restore()
            self.announce_at = time.monotonic() + ANNOUNCE_SECONDS
        steps.wait_for_turn()  # while a task of this process loops, others must get the jobs
        jobs = schedule.take(self.name, self.reached_us.items())
        self.reached_us, reached_us = dict.fromkeys(jobs, 0), {}
        enough = time.monotonic() + ROUND_SECONDS
        with redis_client.pipelined():
            for job in jobs:
                reached_us[job] = self._attempt(job)
                if time.monotonic() > enough:
                    break
        self.reached_us |= reached_us
        return bool(jobs)

    def _attempt(self, job: Job) -> int:
        """A fault in one run ends its job and no other."""
        try:
            with crashes.try_to_lock(f"{job.run} {job.revision}") as is_locked:
                return self._compute(job) if is_locked else worker.ALL_US
        except AWAY:
            raise
        except Exception:
            log.exception("A slice of run %s failed.", job.run)
            return worker.ALL_US

    def _compute(self, job: Job) -> int:
        position = job.position
        warm = self.warm_runs.take(job.run)
        newest = max(job.revision, position.top.revision if position.top else 0)
        if warm is None:
            if crash_notes.has_crash(crashes.find_folder(), str(job.run)):
                return worker.ALL_US
            warm = worker.read(job.run)
        elif warm.run.revision < newest:
            warm = worker.read_new_commands(warm)
        if warm is None or warm.run.revision < newest:  # deleted, or replaced by an older backup
            return worker.ALL_US
        began, before_us = time.thread_time(), warm.computed_us
        try:
            with faults.watch(warm.subject):
                reached_us = worker.append(warm, position, job.cursor, TURN_SECONDS)
        except faults.LabFaulty as fault:
            schedule.withhold(job.run)
            # The lab may keep that memory in a module's variable.
            self.has_leaked |= getattr(fault.__cause__, "reason", "") == overruns.MEMORY
            return worker.ALL_US
        self.costs.add(warm.run, time.thread_time() - began, warm.computed_us - before_us)
        self.warm_runs.put(warm)
        return reached_us
