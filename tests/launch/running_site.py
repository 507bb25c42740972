"""Starts a site with `manage.py up`, and runs commands and queries on it."""

import os
import re
import subprocess
from contextlib import contextmanager
from types import SimpleNamespace

import psutil
import psycopg

from academy.operations.launch.data_directory import alive
from academy.runtime.paths import command_line

SERVERS = ("DATABASE_URL", "REDIS_", "SECRET_KEY")


def environment(data):
    kept = {name: value for name, value in os.environ.items() if not name.startswith(SERVERS)}
    return kept | {"ACADEMY_LOCAL": str(data.path)}


@contextmanager
def up(data):
    with subprocess.Popen(
        command_line("up", "--port", "0"),
        env=environment(data),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as launcher:
        try:
            said = ""
            while "Ctrl-C stops everything" not in said:
                line = launcher.stdout.readline()
                assert line, said
                said += line
            family = psutil.Process(launcher.pid).children(recursive=True)
            yield SimpleNamespace(
                launcher=launcher,
                said=said,
                address=re.search(r"Academy is at (\S+)/", said)[1],
                left_running=lambda: [one for one in family if alive(str(one.pid))],
            )
        finally:
            launcher.kill()


def manage(data, *arguments, **variables):
    return subprocess.run(
        command_line(*arguments),
        env=environment(data) | variables,
        capture_output=True,
        text=True,
        timeout=120,
    )


def query(data, statement):
    with psycopg.connect(data.running()["DATABASE_URL"]) as database:
        return database.execute(statement).fetchone()[0]
