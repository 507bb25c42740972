"""A worker with jails ends while it is not needed, and is missed only if it does not come back."""

import os
import secrets
from dataclasses import replace

import pytest
from django.conf import settings
from django.core.cache import cache

from academy.jobs import broker
from academy.monitoring import workers
from academy.operations.launch import resting, site_programs
from academy.operations.launch.processes import Supervisor
from academy.runtime.child_process import MAY_REST, RESTS
from labs.live import sandbox_workers, stream
from labs.runs import real_queue
from labs.sandbox.jail import Availability


@pytest.fixture
def environment():
    return {name: getattr(settings, name) for name in ("REDIS_BROKER_URL", "REDIS_CHUNKS_URL")}


def test_only_workers_with_jails_rest(data):
    programs = map(resting.allow_rest, site_programs.all_programs(data, os.environ, 0))
    names = [one.name for one in programs if one.stand_in or MAY_REST in one.environment]
    assert names == ["worker-sandbox", "worker-real"]


def test_a_message_wakes_a_resting_worker_and_stays_in_its_queue(
    data, children, environment, eventually, capsys
):
    data.create(None)
    name, supervisor = secrets.token_hex(4), Supervisor(children)
    cache.set(f"{name}:ready", 1)
    program = site_programs.program(name, ["-ISc", f"raise SystemExit({RESTS})"], data, {})
    supervisor.start(replace(program, stand_in=lambda: resting.stand_in(name, environment)))
    (watched,) = supervisor.watched

    def has_heartbeat():
        supervisor.poll()
        return any(name.encode() in key for key in stream.connection().hkeys(workers.HEARTBEATS))

    eventually("its heartbeat", has_heartbeat)
    supervisor.poll()
    assert watched.child is None
    broker.client().lpush(name, "first", "second")
    eventually("its start", lambda: supervisor.poll() or watched.child)
    assert broker.client().rpop(name, 3) == [b"first", b"second"]
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("jail", [sandbox_workers, real_queue])
@pytest.mark.parametrize("found", [Availability("A"), Availability(None, "No Landlock.", "")])
def test_the_launcher_keeps_the_result_of_the_probes_and_wakes_a_worker_without_one(
    environment, jail, found
):
    name = jail.READY_KEY.partition(":")[0]
    cache.delete_many([jail.READY_KEY, jail.REFUSING_KEY])
    resting.stand_in(name, environment)  # returns at once
    jail.announce(found)
    key = cache.make_key(jail.READY_KEY if found else jail.REFUSING_KEY)
    stream.connection().expire(key, 30)
    assert resting.renew(name, stream.connection())
    assert stream.connection().ttl(key) > 30
    cache.delete_many([jail.READY_KEY, jail.REFUSING_KEY])


def test_resting_is_no_death_but_a_worker_that_does_not_wake_is_reported(monkeypatch):
    monkeypatch.setattr(resting.socket, "gethostname", lambda: "here")
    workers.forget_workers()
    for _ in range(workers.DEATHS_MIN):
        resting.renew("sandbox", stream.connection())
        workers.record_start("sandbox@here")
    resting.renew("sandbox", stream.connection())
    assert "sandbox" not in str(workers.list_problems())
    monkeypatch.setattr(workers, "SILENT_S", 0)
    assert "The worker “sandbox” has stopped responding." in workers.list_problems()
