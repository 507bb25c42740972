"""The ASGI entry: Django for HTTP, Channels for the labs' websockets. Django is initialised before
any consumer is imported.
"""

import asyncio
import gc
import logging
import os
import sys
from importlib import import_module

import django

SWITCH_S = 0.001

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "academy.settings")
django.setup(set_prefix=False)

from channels.routing import ProtocolTypeRouter, URLRouter  # noqa: E402

from academy.accounts.websocket_user import with_user  # noqa: E402
from academy.exams.invigilation.socket_holds import HoldSockets  # noqa: E402
from academy.lectures.urls import websocket_urlpatterns as lectures  # noqa: E402
from academy.monitoring.alerts import watcher  # noqa: E402
from academy.quizzes.attempts import heartbeat  # noqa: E402
from academy.quizzes.pages.uploaders import may_upload  # noqa: E402
from academy.quizzes.preparation.demand import SimulateOnWorkers  # noqa: E402
from academy.quizzes.urls import websocket_urlpatterns as clocks  # noqa: E402
from academy.runtime import open_files, struct_types  # noqa: E402
from academy.web.conversions import WatchConversions  # noqa: E402
from academy.web.handler import Handler  # noqa: E402
from academy.web.lifespan import Lifespan  # noqa: E402
from academy.web.page_queue import PageQueue  # noqa: E402
from academy.web.request_limits import BodyLimit  # noqa: E402
from academy.web.static_server import StaticServer  # noqa: E402
from academy.web.websocket_origin import SameOrigin  # noqa: E402
from labs.live import crashes  # noqa: E402
from labs.runs import known_labs  # noqa: E402
from labs.urls import websocket_urlpatterns  # noqa: E402
from lessons.routes.steps import load_cards  # noqa: E402


async def watch_site() -> None:
    await asyncio.gather(heartbeat.keep_beating(), watcher.keep_watching(pages.slots.is_stuck))


http = Handler()
pages = PageQueue(WatchConversions(SimulateOnWorkers(http)))
files_and_pages = StaticServer(pages)
application = ProtocolTypeRouter(
    {
        "http": BodyLimit(files_and_pages, may_upload=may_upload),
        "lifespan": Lifespan(watch_site, crashes.begin_web_process),
        "websocket": SameOrigin(
            with_user(HoldSockets(URLRouter([*websocket_urlpatterns, *lectures, *clocks])))
        ),
    }
)

if (limit := open_files.raise_limit()) < open_files.LOW:
    logging.getLogger(__name__).warning(
        "This process may open only %d files, which is enough for about %d students. Raise the "
        "hard limit: `ulimit -Hn` in a shell, LimitNOFILE in a unit of systemd.",
        limit,
        limit // 2,
    )

# Pages are made by threads that compute; the loop that serves the sockets asks for the interpreter
# so often.
sys.setswitchinterval(SWITCH_S)

import_module("academy.urls")
known_labs.slugs()  # imports the labs
load_cards()
struct_types.analyse_all()

# What is loaded once stays: where the garbage collector looked through all of it, every socket
# would stand still for a frame or four.
gc.freeze()
gc.set_threshold(10_000)
