"""The Celery application of the tests' workers: the site's own, with the clock and the draws of the
test that is running.
"""

import os
import signal
from pathlib import Path

from celery.signals import celeryd_after_setup, task_prerun, task_received

from academy.celery import app
from tests import clock
from tests.worker_orders import FOLDER_VARIABLE, Orders

__all__ = ["app"]
orders = Orders(Path(os.environ[FOLDER_VARIABLE]))
clock.reset()


@task_received.connect  # in the main process, which times the tasks that have a countdown
@task_prerun.connect
def follow_the_clock(**kwargs):
    clock.apply(orders.read_clock())


@celeryd_after_setup.connect
def install(**kwargs):
    from labs.live import stream
    from lessons.item_bank import selection

    append = stream.append

    def append_or_stop(run_id, top, revision, chunk, *more):
        if orders.take_stop(chunk.to_us):
            os.kill(os.getpid(), signal.SIGSTOP)
        return append(run_id, top, revision, chunk, *more)

    selection.token_hex, stream.append = orders.draw_hex, append_or_stop
