"""The health checks of workers, as `up`, Compose and Kubernetes ask them."""

import os
import secrets
from dataclasses import replace

import pytest

from academy.operations.launch import readiness, site_programs
from academy.operations.launch.ports import free_port
from tests.tiers import sample

# Celery's command line, after a line that breaks something in the worker
CELERY = "import academy.celery, time; {}; from celery.__main__ import main; main()"
HANG = "academy.celery.collect_seldom = lambda: time.sleep(600)"
NO_LOOP = "import threading; threading.Thread.start = lambda self: None"
NO_LANDLOCK = "from labs.sandbox.jail import landlock; landlock.abi = lambda: 0"


@pytest.fixture
def start(data, children, eventually, django_db_setup):
    """Starts a worker, and gives its name once it answers."""
    data.create(None)

    def worker(queue, fault="pass"):
        name = f"health-{secrets.token_hex(4)}"
        arguments = site_programs.celery_arguments(name, queue, 1)
        command = ["-c", CELERY.format(fault), *arguments]
        program = site_programs.program(name, command, data, os.environ)
        children.start(replace(program, grace_s=0))
        eventually("its answer", lambda: "no answer" not in problem(name), 90)
        return name

    return worker


def problem(name):
    return readiness.workers(os.environ, [name])


@pytest.mark.slow
def test_a_worker_that_computes_is_ready_while_postgresql_answers(
    start, eventually, monkeypatch, capsys
):
    name = start("live")
    eventually("its health", lambda: readiness.main([name]) == 0)
    monkeypatch.setenv("DATABASE_URL", f"postgresql://academy@127.0.0.1:{free_port()}/academy")
    assert readiness.main([name]) == 1
    assert capsys.readouterr().err.endswith("PostgreSQL does not answer\n")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("queue", "fault", "reason"),
    sample(
        [
            ("live", NO_LOOP, "none of its processes computes live runs"),
            ("nothing-is-sent-here", HANG, "none of its processes has started"),
            ("sandbox", NO_LANDLOCK, "the jail does not work here"),
        ]
    ),
    ids=["no loop", "no process", "no sandbox"],
)
def test_a_worker_that_answers_but_cannot_compute_is_not_ready(
    start, eventually, queue, fault, reason
):
    name = start(queue, fault)
    eventually("its reason", lambda: reason in problem(name))
    assert readiness.main([name]) == 1


def test_a_worker_that_does_not_run_is_named():
    assert problem("absent").startswith("no answer from absent@")
