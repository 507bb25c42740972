"""What every test may use: a site that is really served, with a real worker, and a browser.

`live_site` is `academy.asgi:application` behind uvicorn in a thread of this process, on a socket
bound here (no race for a port), on the test database; its worker is a Celery process on the same
database. Nothing is eager or faked. `tests/isolation.py` keeps the tests apart.
"""

import os
import socket
import sys
import threading
import time
import uuid
from contextlib import contextmanager, nullcontext
from functools import partial
from pathlib import Path
from random import Random
from urllib.parse import urlsplit

import pytest
import redis
import uvicorn
from celery import Celery
from django.db.models.signals import pre_init
from django.middleware import csrf
from django.test import Client
from django.utils.crypto import get_random_string
from playwright.sync_api import expect

from academy.operations.launch.processes import Program, last_lines, processes
from academy.operations.launch.servers.private_postgresql import build_jail_url
from academy.operations.launch.site_programs import WITH_JAILS, withhold_secrets
from academy.operations.testing.browser import find_chromium
from academy.operations.testing.pytest_site import list_needs
from academy.runtime.paths import ROOT
from academy.site.database.roles import grant_jail_rights
from labs.engine.garbage import collect_seldom
from tests import clock, grade_reviews, isolation
from tests.worker_orders import FOLDER_VARIABLE, Orders

QUEUES = ["acts", "live", "default", "grading", "sandbox", "real"]
ANSWER_S = 20
PLUG_IN = "academy.operations.testing.pytest_site"
DATABASE = pytest.StashKey[str]()  # the address of the test database, while it exists


def pytest_configure(config):
    # settings would fall back on a running site's servers, and tests empty the Redis they use
    if not config.pluginmanager.has_plugin(PLUG_IN):
        raise pytest.UsageError(f"These tests need the options in pyproject.toml: -p {PLUG_IN}")
    expect.set_options(timeout=ANSWER_S * 1000)  # the default of 5 s is too short on a busy machine
    config.addinivalue_line("markers", "clock(at): the test begins then; see tests/clock.py")
    clock.reset()


def pytest_collection_finish(session):
    """pytest-django makes the database only if some test asks for access to it. The worker and the
    served site need it even if none does, as when such a test is run alone.
    """
    users = [item for item in session.items if "django_db_setup" in item.fixturenames]
    if users and not any(map(accesses_database, session.items)):
        users[0].add_marker(pytest.mark.django_db)
    collect_seldom()


def accesses_database(item):
    return item.get_closest_marker("django_db") or {"db", "transactional_db"} & {*item.fixturenames}


def wait_for(what, condition, seconds=ANSWER_S):
    """The first true value of `condition()`; a failure with the name of what did not come."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"{what} did not come within {seconds} s")
        time.sleep(0.02)
    return value


@pytest.fixture(scope="session")
def eventually():
    return wait_for


@pytest.fixture(autouse=True)
def isolate(request):
    """A test begins with empty queues, keys and caches, and only shares them with the workers if it
    asks for those.
    """
    isolation.empty_memory()
    with isolation.use_workers_redis() if "worker" in request.fixturenames else nullcontext():
        if "servers" in list_needs(request.node):
            isolation.empty_redis()
        yield


@pytest.fixture(autouse=True)
def set_clock(request):
    if marker := request.node.get_closest_marker("clock"):
        clock.travel(*marker.args, **marker.kwargs)
    yield
    clock.reset()


@pytest.fixture(scope="session", autouse=True)
def keep_words_out_of_csrf_tokens():
    """A token of all characters sometimes spells what a page must not show, such as "bob"."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(csrf, "_get_new_csrf_string", lambda: get_random_string(32, "xz"))
        yield


@pytest.fixture(scope="session", autouse=True)
def confirm_grade_reviews():
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Client, "post", grade_reviews.post)
        yield


@pytest.fixture(autouse=True)
def repeat_draws(request):
    """A test draws the same drafts, papers and variants in every run."""
    rng = Random(request.node.nodeid)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("lessons.item_bank.selection.token_hex", lambda n: rng.randbytes(n).hex())
        yield


@pytest.fixture(scope="session", autouse=True)
def repeat_question_secrets():
    """A question's secret decides which of its variants are dealt for marks."""

    def derive_secret(kwargs, **_):
        if "uid" in kwargs:
            kwargs.setdefault("secret", uuid.uuid5(uuid.NAMESPACE_OID, kwargs["uid"]))

    pre_init.connect(derive_secret, sender="lessons.Question", weak=False)


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup, django_db_blocker, pytestconfig):
    """After a test with real transactions, the database is again as the migrations left it. Django
    would make the content types anew, under other ids than those that the worker remembers.
    """
    from django.db import connection
    from django.test import TransactionTestCase

    from tests.course import as_it_is

    site = urlsplit(os.environ["DATABASE_URL"])
    pytestconfig.stash[DATABASE] = site._replace(
        path=f"/{connection.settings_dict['NAME']}"
    ).geturl()
    with django_db_blocker.unblock():
        grant_jail_rights()
        restore = as_it_is()
    with (
        pytest.MonkeyPatch.context() as patch,
        clock.share(clock.DatabaseClock(pytestconfig.stash[DATABASE]).set),
    ):
        patch.setattr(TransactionTestCase, "_fixture_teardown", staticmethod(restore))
        yield
    del pytestconfig.stash[DATABASE]


@pytest.fixture(scope="module", autouse=True)
def vacuum_after_file(pytestconfig):
    """The tests' PostgreSQL has no autovacuum; `throwaway_servers.TUNING` says why."""
    yield
    if DATABASE in pytestconfig.stash:
        from tests.course import vacuum

        vacuum(pytestconfig.stash[DATABASE])


@pytest.fixture(scope="session")
def served(django_db_setup):
    """The address of the site, served from this process."""
    from academy import asgi

    # A test's module may have imported the site before the static files were collected.
    asgi.files_and_pages.list_files()
    held = socket.create_server(("127.0.0.1", 0))
    options = {
        "ws_max_size": 262_144,
        "ws_per_message_deflate": True,
        "lifespan": "off",
        "timeout_graceful_shutdown": 5,
    }
    server = uvicorn.Server(uvicorn.Config("academy.asgi:application", log_config=None, **options))
    thread = threading.Thread(
        target=server.run, kwargs={"sockets": [held]}, name="site", daemon=True
    )
    thread.start()
    wait_for("the web server", lambda: server.started or not thread.is_alive())
    assert server.started
    yield f"http://127.0.0.1:{held.getsockname()[1]}"
    server.should_exit = True
    thread.join(ANSWER_S)
    assert not thread.is_alive(), "the web server did not stop"


@pytest.fixture(scope="session")
def worker_orders(tmp_path_factory):
    made = Orders(tmp_path_factory.mktemp("orders"))
    made.begin_test("")
    with clock.share(made.set_clock):
        yield made


@pytest.fixture(scope="session")
def workers_of_the_run(django_db_setup, worker_orders, tmp_path_factory, pytestconfig):
    """Celery workers for all queues, on the test database. Gives a function to ask them. As on a
    real site, the one that holds jails has its own database role and no secrets.
    """
    url = pytestconfig.stash[DATABASE]
    environment = {**os.environ, "DATABASE_URL": url, "LTI_PRIVATE_HOSTS": "localhost"}
    environment |= isolation.locate_workers_redis() | {FOLDER_VARIABLE: str(worker_orders.folder)}
    restricted = withhold_secrets(environment | {"JAIL_DATABASE_URL": build_jail_url(url)})
    others, logs = (
        [one for one in QUEUES if one not in WITH_JAILS],
        tmp_path_factory.mktemp("worker"),
    )
    with (
        run_worker(others, environment, logs / "tests.log") as ask_site,
        run_worker(WITH_JAILS, restricted, logs / "jails.log") as ask_jails,
    ):
        # Both have been started, so they load side by side.
        for ask_one in (ask_site, ask_jails):
            wait_for("the worker", partial(ask_one, "ping"), 90)

        def ask(question):
            answers = ask_site(question), ask_jails(question)
            return None if None in answers else [*answers[0], *answers[1]]

        yield ask


@contextmanager
def run_worker(queues, environment, log):
    app = Celery(broker=environment["REDIS_BROKER_URL"], set_as_current=False)
    name = f"{log.stem}-{os.getpid()}@here"
    command = [
        sys.executable,
        "-m",
        "celery",
        "--app",
        "tests.worker_app",
        "worker",
        "--hostname",
        name,
        "--queues",
        ",".join(queues),
    ]
    command += ["--concurrency", "2", "--without-gossip", "--without-mingle", "--loglevel", "INFO"]
    program = Program(
        name="worker",
        command=command,
        environment=environment,
        log=log,
        directory=ROOT,
    )
    over = threading.Event()

    def keep_running():
        """As the launcher does. Celery ends itself when it connects to its broker anew at the very
        moment in which one of its processes was killed.
        """
        child = ours.start(program)
        while not over.wait(0.2):
            if child.poll() is not None:
                ours.clear(child)
                child = ours.start(program)

    def ask(question):
        """The answer to a method of Celery's `inspect`, or None: then ask again."""
        try:
            answers = getattr(app.control.inspect(destination=[name], timeout=2), question)()
        except redis.ConnectionError:  # an earlier test cut this connection of the pool
            return None
        return answers[name] if answers else None

    with processes() as ours:
        keeper = threading.Thread(target=keep_running, name="keeper", daemon=True)
        keeper.start()
        try:
            yield ask
        except AssertionError as error:
            raise AssertionError(f"{error}; its log says:\n  {last_lines(log, 20)}") from None
        finally:
            over.set()
            keeper.join()


@pytest.fixture
def worker(workers_of_the_run, worker_orders, transactional_db, isolate, request):
    """The workers take this test's tasks, and are left idle when it ends. Gives a function that
    asks them with a method of Celery's `inspect`.
    """
    from django.db.models import F

    from labs.live import sandbox_workers
    from labs.models import Recording, Run
    from labs.sandbox.jail import availability
    from lessons.models import VariantStock

    worker_orders.begin_test(request.node.nodeid)
    sandbox_workers.announce(availability())  # Redis was emptied since their last heartbeat
    yield workers_of_the_run
    Recording.objects.filter(run__host="real", ending="").update(ending="The test is over.")

    def is_idle():
        broker.delete(*QUEUES)
        VariantStock.objects.update(runs_wanted=0)
        # A task that was handed to a killed process stays reserved until Celery replaces that.
        has_no_task = all(workers_of_the_run(state) == [] for state in ("reserved", "active"))
        return has_no_task and not broker.exists(*QUEUES)

    with redis.Redis.from_url(os.environ["REDIS_WORKER_BROKER_URL"]) as broker:
        wait_for("an idle worker", is_idle)
    with redis.Redis.from_url(os.environ["REDIS_WORKER_CHUNKS_URL"]) as chunks:
        chunks.flushdb()  # with the schedule of slices
    # A slice may still be under way. One that is overtaken records no progress, so it cannot
    # deadlock with the emptying of the tables.
    Run.objects.update(revision=F("revision") + 1)


@pytest.fixture
def live_site(served, worker, request, monkeypatch):
    """The address of a site with the course in it. Only a test with the marker `searches` can rely
    on the search.
    """
    from tests.course import put_course

    # A real site has its posters from `prepare`, so its pages come with them.
    monkeypatch.setattr("labs.runs.posters.PAGE_WAIT_S", ANSWER_S)
    put_course(searchable=bool(request.node.get_closest_marker("searches")))
    return served


@pytest.fixture(scope="session")
def browser_type_launch_args(browser_type_launch_args):
    """The machine's Chromium, quiet: it talks to nobody but the site."""
    quiet = [
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--no-first-run",
        "--disable-quic",
        "--no-proxy-server",
        # A name that is no localhost: the browser grants pages there no more than those of a site
        # without TLS.
        "--host-resolver-rules=MAP player.test 127.0.0.1",
    ]
    root = ["--no-sandbox"] if os.geteuid() == 0 else []  # Chromium refuses its own sandbox to root
    return browser_type_launch_args | {"args": [*quiet, *root], "executable_path": find_chromium()}


@pytest.fixture(scope="session")
def checkout():
    return Path(ROOT)


@pytest.fixture(scope="session")
def visitor(browser, browser_context_args):
    """One browser context for all tests: it keeps the modules, over a hundred for each page."""
    context = browser.new_context(**browser_context_args)
    yield context
    context.close()


@pytest.fixture(scope="session")
def origin(served):
    """The address whose cookies and storage are cleared before each test."""
    return served


@pytest.fixture
def page(visitor, origin):
    """A page of a visitor who was never here."""
    page = visitor.new_page()
    forget = {"origin": origin, "storageTypes": "cookies,local_storage,indexeddb"}
    visitor.new_cdp_session(page).send("Storage.clearDataForOrigin", forget)
    yield page
    for one in visitor.pages:
        one.close()
