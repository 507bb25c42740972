import contextlib
import os
import secrets
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest.mock import patch
from urllib.parse import urlsplit

import psycopg
import pytest

from academy.operations.archive.restore import drop
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.processes import processes
from academy.runtime.paths import ROOT


@pytest.fixture
def data(eventually):
    """A data directory that the servers' account can enter. It is not under pytest's temporary
    directory, because every pytest of this user closes that one to other accounts when it starts.
    """
    with tempfile.TemporaryDirectory(prefix="academy-launch-") as folder:
        Path(folder).chmod(0o711)
        data = DataDirectory(Path(folder) / "local")
        yield data
        eventually("the end of its servers", lambda: not data.locked(), 60)


@pytest.fixture
def own_environment(data):
    """For code that changes the environment of its process."""
    data.create(None)
    with patch.dict(os.environ, ACADEMY_LOCAL=str(data.path)):
        yield


@pytest.fixture
def children():
    with processes() as ours:
        yield ours


@pytest.fixture(scope="session")
def manage():
    """Run manage.py as a person does; gives exit code and all it printed."""

    def run(*arguments, **environment):
        command = [sys.executable, str(ROOT / "manage.py"), *map(str, arguments)]
        ended = subprocess.run(
            command, env={**os.environ, **environment}, capture_output=True, text=True, timeout=300
        )
        return ended.returncode, ended.stdout + ended.stderr

    return run


@contextlib.contextmanager
def new_database(template="template0"):
    """The address of a database that nobody else uses."""
    url = os.environ["DATABASE_URL"]
    name = f"test_empty_{secrets.token_hex(4)}"
    with psycopg.connect(url, autocommit=True) as server:
        server.execute(f'CREATE DATABASE "{name}" TEMPLATE "{template}"')
        yield urlsplit(url)._replace(path=f"/{name}").geturl()
        drop(server, name)


@pytest.fixture
def empty_database():
    with new_database() as url:
        yield url
