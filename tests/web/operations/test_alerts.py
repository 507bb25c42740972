"""Warnings on the home page, by mail and at /statusz, and the site on a full disk."""

import errno
import os
import shutil
import time
from datetime import timedelta
from unittest.mock import Mock

import psycopg
import pytest
from django.contrib.sessions.models import Session
from django.db import OperationalError, connection
from django.test import Client
from django.utils import timezone
from redis.exceptions import RedisError

from academy.accounts.tasks import expire_sessions
from academy.jobs import broker, worker
from academy.jobs.models import Job
from academy.jobs.queue import KINDS
from academy.monitoring import snapshots, tasks, workers
from academy.monitoring.alerts import mail, state, watcher
from academy.monitoring.alerts.watcher import check_site
from academy.monitoring.templatetags.alerts import list_warnings
from academy.operations.launch.ports import free_port
from academy.runtime.disk_space import GB
from academy.site import health
from academy.site.database.base import DatabaseWrapper
from academy.web import page_queue
from labs.live import stream
from labs.models import Poster
from labs.tasks import expire_posters
from tests.clock import travel
from tests.web.operations.mail_server import PASSWORD, reconfigure

LOW, LOW_ENDED = "Warning: Disk space is low", "Resolved: Disk space is low"


class Server:
    """A disk and workers that the test controls."""

    def __init__(self, inbox):
        self.inbox, self.redis = inbox, stream.connection()
        self.free, self.total = 50 * GB, 100 * GB
        self.workers, self.has_beat = {"all@a": list(workers.REQUIRED_QUEUES)}, True

    def run(self, minutes=1):
        """Returns the subjects of the mail that was sent meanwhile."""
        self.inbox.mails.clear()
        for _ in range(minutes):
            travel(timedelta(minutes=1), tick=False)
            for hostname, queues in self.workers.items():
                workers.record_heartbeat(hostname, queues)
            self.redis.delete(snapshots.JOBS)
            if self.has_beat:
                self.redis.set(snapshots.JOBS, "{}")
            check_site()
        return [sent["Subject"].removeprefix("[Academy] ") for sent in self.inbox.mails]

    def restart(self):
        state.memory.clear()
        self.redis.flushdb()


@pytest.fixture
def server(administrator, inbox, settings, tmp_path, monkeypatch):
    server, settings.BACKUP_KEEP, settings.LOCAL_DIR = Server(inbox), 0, tmp_path
    administrator.email = "root@example.org"
    administrator.save()
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    travel(timezone.now(), tick=False)
    monkeypatch.setattr(shutil, "disk_usage", lambda path: server)
    monkeypatch.setattr(health, "database", Mock(return_value="ok"))
    return server


def ask_status():
    response = Client().get("/statusz")
    return response.status_code, response.text


def refuse_writes(execute, sql, *arguments):
    if sql.lstrip().startswith(("INSERT", "UPDATE", "DELETE")):
        raise OperationalError from psycopg.errors.DiskFull()
    return execute(sql, *arguments)


@pytest.mark.quick
@pytest.mark.django_db(transaction=True)
def test_page_mail_and_status_agree_without_a_write(server, as_user, administrator, person):
    operator, student = as_user(administrator), as_user(person("sam", email="sam@example.org"))
    person("former", email="former@example.org", is_superuser=True, is_active=False)
    with connection.execute_wrapper(refuse_writes):
        assert (server.run(), ask_status()) == ([], (200, "ok\n"))
        server.free = 9 * GB
        assert (server.run(3), ask_status()) == ([LOW], (503, "warning\n"))
        assert "The site's disk is nearly full" in server.inbox.mails[0].get_content()
        page = operator.get("/monitoring/").text
        assert "nearly full" in page and "mailed to root@example.org." in page
    assert "nearly full" in operator.get("/").text
    assert "nearly full" not in student.get("/").text
    server.free = 0
    assert server.run(2) == ["Warning: The disk is full"]
    assert Client().get("/readyz").status_code == 200
    server.free = 11 * GB
    assert server.run(3) == ["Resolved: The disk is full"]
    server.free = 13 * GB
    assert (server.run(4), ask_status()) == ([LOW_ENDED], (200, "ok\n"))
    assert "9.0\xa0GB free" in server.inbox.mails[0].get_content()
    travel(timedelta(minutes=5), tick=False)
    assert ask_status() == (503, "warning\n")


def test_a_process_whose_slots_are_stuck_shows(server, monkeypatch):
    slots = page_queue.Slots(pages_max=2)
    slots.granted = {n: page_queue.Holder(n, time.monotonic() - 70 * n) for n in (0, 1)}
    assert not slots.is_stuck()
    slots.granted[2] = page_queue.Holder(2, time.monotonic() - 70)
    monkeypatch.setattr(watcher, "close_old_connections", lambda: None)
    watcher.try_to_check(slots.is_stuck())
    assert ask_status() == (503, "warning\n")
    assert f"process {os.getpid()} on" in server.inbox.mails[0].get_content()
    watcher.try_to_check(is_stuck=False)
    assert (server.run(2), ask_status()) == (["Resolved: A web process is stuck"], (200, "ok\n"))


def test_a_queue_that_does_not_move_shows_and_a_long_one_does_not(server):
    def pass_minutes(count, each_minute=lambda: None):
        for _ in range(count):
            each_minute()
            tasks.sample()
            server.run()
        return ask_status()[0]

    kind = next(kind for kind in KINDS.values() if kind.queue == "default")
    kind.enqueue_all([Job(key=str(n), sender="class:1") for n in range(20)])
    assert pass_minutes(8, lambda: worker.due([kind]).first().delete()) == 200
    assert pass_minutes(6, lambda: worker.due([kind]).last().delete()) == 503
    assert "“default” has stopped moving" in state.load_state().active["queues"].text
    Job.objects.all().delete()
    assert pass_minutes(2) == 200
    broker.client().lpush("live", "a message that no worker takes")
    assert pass_minutes(6) == 503


def test_a_restart_repeats_no_mail_and_the_file_needs_no_new_space(server):
    server.run()
    before, server.free = state.get_path().stat(), GB
    assert server.run() == [LOW]
    after = state.get_path().stat()
    assert (after.st_ino, after.st_size) == (before.st_ino, before.st_size)
    server.restart()
    assert server.run(2) == []
    server.restart()
    server.free = 50 * GB
    assert server.run(3) == [LOW_ENDED]


def test_web_processes_on_two_machines_send_one_mail(server, settings, tmp_path_factory):
    server.free = GB
    with state.try_to_lock():
        settings.LOCAL_DIR = tmp_path_factory.mktemp("second")
        assert server.run() == []
    assert server.run() == [LOW]
    settings.LOCAL_DIR = tmp_path_factory.mktemp("third")
    state.get_path().write_text('{"version": 9')
    state.memory.clear()
    assert server.run() == []


def test_one_mail_each_goes_out_while_both_servers_are_down(server, monkeypatch):
    server.run()
    health.database.side_effect = psycopg.OperationalError
    monkeypatch.setattr(health, "ping", Mock(side_effect=RedisError))
    monkeypatch.setattr(stream, "connection", Mock(side_effect=RedisError))
    with connection.execute_wrapper(Mock(side_effect=OperationalError)):
        with state.try_to_lock():
            assert server.run(2) == []
        assert server.run(4) == ["Warning: PostgreSQL is down", "Warning: Redis is down"]
        assert ask_status() == (503, "warning\n")


def test_an_address_that_cannot_be_written_stops_no_other_mail(server, person):
    person("ali", email="al\N{LATIN SMALL LETTER DOTLESS I}@example.org", is_superuser=True)
    server.free = GB
    assert (server.run(3), server.inbox.mails[0]["To"]) == ([LOW], "root@example.org")
    assert state.load_state().mail_error == "The address is not valid."


def test_only_mail_that_failed_is_sent_again(server, person, settings):
    person("ada", email="ada@example.org", is_superuser=True)
    server.free, server.inbox.refusals = GB, {"ada@example.org": "450 Try later"}
    assert server.run(3) == [LOW]
    assert "Try later" in state.load_state().mail_error
    server.inbox.refusals = {}
    assert (server.run(3), server.inbox.mails[0]["To"]) == ([LOW], "ada@example.org")
    reconfigure(settings, password="wrong")
    server.free = 50 * GB
    assert server.run(3) == []
    reconfigure(settings, password=PASSWORD)
    assert server.run(3) == [LOW_ENDED] * 2
    assert state.load_state().ended == []


@pytest.mark.parametrize(
    ("password", "hangs_up"), [(None, False), ("wrong", False), ("wrong", True)]
)
def test_a_permanent_refusal_is_tried_again_only_once_a_day(
    server, settings, monkeypatch, password, hangs_up
):
    server.inbox.hangs_up = hangs_up
    monkeypatch.setattr(mail, "deliver", deliver := Mock(wraps=mail.deliver))
    server.free, server.inbox.refusals = GB, {"root@example.org": "550 No such user"}
    reconfigure(settings, password=password or PASSWORD)
    assert (server.run(10), deliver.call_count) == ([], 1)
    assert ("535" if password else "550") in state.load_state().mail_error
    travel(timedelta(days=1), tick=False)
    assert (server.run(6), deliver.call_count) == ([], 2)


def test_a_pod_does_not_warn_about_the_disk_of_its_node(server, monkeypatch, tmp_path):
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "kubernetes")
    server.free = GB
    assert server.run(2) == []
    (tmp_path / "backups").mkdir()
    assert server.run(2) == [LOW]


def test_a_worker_that_keeps_dying_is_reported_but_one_that_is_stopped_is_not(server):
    for _ in range(4):
        workers.record_start("sandbox@a")
        workers.record_stop("sandbox@a")
    assert server.run(4) == []
    for _ in range(3):
        workers.record_start("all@a")
    assert server.run(4) == ["Warning: A worker is failing"]
    assert "“all” died 3 times" in list_warnings()[0]
    workers.forget_workers()
    assert server.run(4) == []
    assert server.run(4) == ["Resolved: A worker is failing"]


def test_silent_workers_and_a_dead_beat_are_reported_but_a_replaced_pod_is_not(server):
    workers.record_start("all@gone")
    assert server.run(4) == []
    server.has_beat = False
    assert (server.run(2), server.run()) == ([], ["Warning: A worker is failing"])
    assert "Periodic tasks" in list_warnings()[0]
    server.workers = {}
    assert server.run() == []
    assert "“all” has stopped responding. No worker serves the queue “acts”" in list_warnings()[0]


@pytest.mark.parametrize(
    ("error", "free", "status"),
    [
        (psycopg.errors.DiskFull(), GB, 507),
        (OSError(errno.ENOSPC, "No space left on device"), GB, 507),
        (OperationalError("connection refused"), 0, 507),
        (OperationalError("connection refused"), GB, 503),
        (KeyError(), 0, 500),
    ],
)
def test_a_save_blames_the_disk_only_if_that_is_the_cause(server, error, free, status):
    server.free = free
    for accept in ("text/html", "application/json"):
        with connection.execute_wrapper(Mock(side_effect=error)):
            client = Client(raise_request_exception=False, headers={"Accept": accept})
            response = client.post("/accounts/guest/")
        assert (response.status_code, "disk is full" in response.text) == (status, status == 507)


def test_nothing_waits_for_a_server_that_a_full_disk_has_stopped(server):
    pool = {"min_size": 1, "timeout": 0.01}
    given = connection.settings_dict | {"PORT": free_port(), "OPTIONS": {"pool": pool}}
    stopped = DatabaseWrapper(given, alias="stopped")
    try:
        for server.free, words in ((GB, "couldn't get a connection"), (0, "the disk is full")):
            with pytest.raises(psycopg.OperationalError, match=words):
                stopped.get_new_connection(stopped.get_connection_params())
    finally:
        stopped.close_pool()


def test_expired_sessions_and_the_oldest_posters_are_deleted(db, monkeypatch):
    monkeypatch.setattr("labs.runs.expiry.POSTERS_MAX", 1)
    for key, days in (("old", -1), ("new", 1)):
        Poster.objects.create(key=key)
        Session.objects.create(pk=key, expire_date=timezone.now() + timedelta(days=days))
    expire_posters()
    expire_sessions()
    assert (Poster.objects.get().key, Session.objects.get().pk) == ("new", "new")
