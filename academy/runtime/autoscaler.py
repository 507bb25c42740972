"""Gives a Celery worker with `--autoscale` only the processes that its tasks and runs need.

Celery's own policy forks whenever two tasks meet, and never shrinks while periodic tasks arrive, so
an idle site would keep all its processes. Each one costs 15 to 35 MB, and more once it has worked.
"""

import os
from math import inf
from time import monotonic
from typing import Any

from celery.worker import autoscale, state

from academy.runtime.child_process import MAY_REST, RESTS
from labs.live import worker_loop

CHECK_S = 1
WAIT_S = 1  # for one of the permanent processes, before a task gets another
KEEP_S = 300  # after all processes were last needed


class Autoscaler(autoscale.Autoscaler):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs, keepalive=CHECK_S)
        self.needed_at = self.worked_at = monotonic()
        self.full_since = self.short_since = inf

    def maybe_scale(self, req: Any = None) -> None:
        """Celery calls this for each new task, and every `CHECK_S`, also while the worker stops."""
        if state.should_stop is not None:
            return
        now, wanted = monotonic(), min(self.qty, self.max_concurrency)
        if worker_loop.needs_all_processes():
            wanted = self.max_concurrency
        if wanted:
            self.worked_at = now
        elif os.environ.get(MAY_REST) and now - self.worked_at > KEEP_S:
            state.should_stop = RESTS
            state.maybe_shutdown()  # which raises, so that no task is taken any more
        wait_s = WAIT_S if self.min_concurrency else 0
        self.full_since = min(self.full_since, now) if wanted >= self.processes else inf
        self.short_since = min(self.short_since, now) if wanted > self.processes else inf
        if now - self.full_since >= wait_s:
            self.needed_at = now
        if now - self.short_since >= wait_s:
            self.pool.grow(wanted - self.processes)
            self.pool.maintain_pool()
        # Only without any task, because a process that has just been sent one still looks idle.
        elif not wanted and self.processes > self.min_concurrency and now - self.needed_at > KEEP_S:
            used = self.processes
            self.pool.grow(self.min_concurrency)
            self.pool.maintain_pool()
            self._shrink(used)  # the oldest go first
            self.pool.maintain_pool()
