"""The imports that the workers of `manage.py up` share (`runtime.preloader`).

Importing any of it must not open a connection, start a thread or choose a process's identity,
because every process inherits the result. Nor may it read the manifest of the static files, which
`prepare` writes at the same time. A module that is missing here still works, but each process that
needs it then pays for its own copy.
"""

from importlib import import_module

import django
from django.utils.module_loading import autodiscover_modules

from academy.celery import app
lazy from labs.budget.steps import stop_watchdog

MODULES = (
    "academy.runtime.autoscaler",
    "academy.jobs.beat",
    "billiard.popen_fork",
    "billiard.synchronize",
    "celery.app.amqp",
    "celery.app.control",
    "celery.apps.worker",
    "celery.beat",
    "celery.bin.celery",
    "celery.concurrency.prefork",
    "celery.events.dispatcher",
    "celery.events.state",
    "celery.worker.strategy",
    "celery.worker.components",
    "celery.worker.consumer",
    "cffi.cparser",  # with which each process of a pool calls prctl
    "kombu.transport.redis",
    "labs.live.real_clusters",
    "labs.live.sandbox_workers",
    "labs.live.worker_loop",
)


def load() -> None:
    django.setup()
    autodiscover_modules("tasks")
    app.finalize()
    for name in MODULES:
        import_module(name)
    stop_watchdog()  # which importing a lab starts
