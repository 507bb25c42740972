"""What `manage.py up` imports once for all web processes and workers (`runtime.preloader`).

Importing any of it must not open a connection, start a thread or choose a process's identity,
because every process inherits the result. Nor may it read the manifest of the static files, which
`prepare` writes at the same time. A module that is missing here still works, but each process that
needs it then pays for its own copy.
"""

from importlib import import_module

import django
from django.conf import settings
from django.utils.module_loading import autodiscover_modules, import_string

MODULES = (
    "academy.urls",
    "celery.app.amqp",
    "celery.app.control",
    "celery.apps.worker",
    "celery.beat",
    "celery.bin.celery",
    "celery.concurrency.prefork",
    "celery.worker.components",
    "celery.worker.consumer",
    "kombu.transport.redis",
    "labs.live.real_clusters",
    "labs.live.sandbox_workers",
    "labs.live.worker_loop",
    "uvicorn",
)
# Functions that load something once, and that web processes and workers all come to call.
LOADERS = (
    "labs.runs.known_labs.slugs",
    "labs.live.checkpoints.code_digest",
    "labs.runs.faults.digest_installed_labs",
    "labs.budget.steps.stop_watchdog",  # which importing the labs has started
    "academy.runtime.struct_types.analyse_all",
)


def load() -> None:
    django.setup()
    autodiscover_modules("tasks")
    for name in MODULES:
        import_module(name)
    for name in settings.MIDDLEWARE:
        import_string(name)
    for name in LOADERS:
        import_string(name)()
