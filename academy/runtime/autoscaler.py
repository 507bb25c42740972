"""Gives a Celery worker with `--autoscale` only the processes that its tasks and runs need.

Celery's own policy forks whenever two tasks meet, and never shrinks while periodic tasks arrive, so
an idle site would keep all its processes. Each one costs 15 to 35 MB.
"""

from time import monotonic
from typing import Any

from celery.worker import autoscale

from labs.live import worker_loop

CHECK_S = 0.5
WAIT_S = 1  # for one of the permanent processes, before a task gets another
KEEP_S = 300  # after all processes were last needed


class Autoscaler(autoscale.Autoscaler):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs, keepalive=CHECK_S)
        self.sufficed_at = self.had_spare_at = self.needed_at = monotonic()

    def maybe_scale(self, req: Any = None) -> None:
        """Celery calls this for each new task, and every `CHECK_S`."""
        now, wanted = monotonic(), min(self.qty, self.max_concurrency)
        if worker_loop.needs_all_processes():
            wanted = self.max_concurrency
        wait_s = WAIT_S if self.min_concurrency else 0
        if wanted <= self.processes:
            self.sufficed_at = now
        if wanted < self.processes:
            self.had_spare_at = now
        elif now - self.had_spare_at >= wait_s:
            self.needed_at = now
        if wanted > self.processes and now - self.sufficed_at >= wait_s:
            self.pool.grow(wanted - self.processes)
            self.pool.maintain_pool()
        # Only without any task, because a process that has just been sent one still looks idle.
        elif not wanted and self.processes > self.min_concurrency and now - self.needed_at > KEEP_S:
            self._shrink(self.processes - self.min_concurrency)
            self.pool.maintain_pool()
