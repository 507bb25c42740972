"""The imports that the web processes share with the workers without jails. They add the pages and
the labs to `preload_worker`, whose rules apply here too.
"""

from importlib import import_module

from django.conf import settings
from django.urls import reverse
from django.utils.module_loading import import_string

from academy import preload_worker
from academy.celery import load_labs
from academy.runtime import struct_types
lazy from academy.site.health import known_migrations
lazy from lessons.routes.steps import load_cards

MODULES = (
    "academy.accounts.websocket_user",
    "academy.monitoring.alerts.watcher",
    "academy.urls",
    "academy.web.handler",
    "academy.web.page_queue",
    "academy.web.static_server",
    "academy.web.websocket_deflate",
    "channels.auth",
    "channels.routing",
    "uvicorn",
    "uvicorn.protocols.http.auto",
    "uvicorn.loops.auto",
    "whitenoise.middleware",
)


def load() -> None:
    preload_worker.load()
    for name in MODULES:
        import_module(name)
    for name in settings.MIDDLEWARE:
        import_string(name)
    known_migrations()
    reverse("account_login")  # which compiles the patterns of all addresses
    load_cards()
    load_labs()
    struct_types.analyse_all()
