"""Servers of our own: from every source on this machine, closed to strangers, and never on the
wrong data.
"""

import json
import subprocess
from contextlib import contextmanager, nullcontext
from pathlib import Path
from unittest.mock import Mock
from urllib.parse import urlsplit

import psycopg
import pytest
import redis
from psycopg.conninfo import make_conninfo

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Supervisor
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import executables, services
from academy.operations.launch.servers.executables import PostgreSQL
from academy.operations.launch.servers.private_postgresql import PrivatePostgreSQL, choose
from academy.operations.launch.servers.private_redis import PrivateRedis
from academy.site.database.roles import check_roles

pytestmark = pytest.mark.slow


@pytest.fixture
def postgresql(data, children, monkeypatch):
    """Runs a private PostgreSQL for the length of a block, on a machine that has to fetch it."""
    monkeypatch.setattr(executables, "postgresqls", list)
    account = server_account()
    data.create(account)

    @contextmanager
    def running():
        supervisor = Supervisor(children)
        yield PrivatePostgreSQL(data, account, supervisor, throwaway=True).start()
        (watched,) = supervisor.watched
        watched.child.send_signal(watched.program.stop_signal)
        watched.child.wait()
        children.clear(watched.child)

    return running


def test_postgresql_starts_again_on_its_data_even_without_its_passwords(postgresql, data):
    with postgresql() as url, psycopg.connect(url) as server:
        server.execute("CREATE TABLE kept AS SELECT 42 AS answer")
        assert server.execute("SELECT upper('é'), 'B' < 'a'").fetchone() == ("É", True)
    (data.path / "postgresql/passwords.json").unlink()
    with postgresql() as url, psycopg.connect(url) as server:
        assert server.execute("SELECT answer FROM kept").fetchone() == (42,)


@pytest.mark.full
@pytest.mark.parametrize("user", ["postgres", "manager"])
def test_the_scripts_of_compose_create_two_ordinary_roles(postgresql, data, monkeypatch, user):
    with postgresql() as url:
        owner = json.loads((data.path / "postgresql/passwords.json").read_text())["postgres"]
        superuser = make_conninfo(url, user="postgres", password=owner, dbname="postgres")
        with psycopg.connect(superuser, autocommit=True) as server:
            (folder,) = server.execute(
                "SELECT setting FROM pg_config WHERE name = 'BINDIR'"
            ).fetchone()
            server.execute("DROP DATABASE academy")
            server.execute("DROP ROLE academy, academy_jail")
            server.execute(f"CREATE ROLE manager LOGIN CREATEROLE CREATEDB PASSWORD '{owner}'")

        def run_script(name, user=user, **passwords):
            address = make_conninfo(superuser, user=user)
            command = [f"{folder}/psql", "-f", f"deploy/postgresql/{name}.sql", address]
            subprocess.run(command, env=passwords, check=True)

        def list_findings(address):
            monkeypatch.setenv("DATABASE_URL", address)
            return [message.id for message in check_roles()]

        site = make_conninfo(url, password="it's")
        assert "roles.I001" in list_findings(superuser)
        run_script("1-roles", POSTGRES_PASSWORD="it's")
        assert list_findings(site) == ["roles.I002"]
        with psycopg.connect(site) as server:
            server.execute("REVOKE CONNECT ON DATABASE academy FROM PUBLIC")
        run_script("1-roles", POSTGRES_PASSWORD="it's", JAIL_PASSWORD="other")
        assert list_findings(site) == []
        psycopg.connect(url, user="academy_jail", password="other").close()
        run_script("2-lock-superuser", "postgres")
        assert list_findings(superuser) == ["roles.I003"]


def test_nobody_gets_in_without_the_password_and_the_site_is_not_the_servers_owner(
    postgresql, data
):
    with postgresql() as url:
        owner = json.loads((data.path / "postgresql/passwords.json").read_text())["postgres"]
        with psycopg.connect(url, user="postgres", password=owner) as server:
            assert server.execute("SHOW unix_socket_directories").fetchone() == ("",)
            assert not server.execute(
                "SELECT 1 FROM pg_hba_file_rules WHERE auth_method <> 'scram-sha-256'"
            ).fetchall()
        with pytest.raises(psycopg.OperationalError, match="no password supplied"):
            psycopg.connect(url, password="")
        with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
            psycopg.connect(url, user="postgres", password="guess")
        with psycopg.connect(url) as server:
            assert server.execute(
                "SELECT rolsuper, rolcreatedb FROM pg_roles WHERE rolname = current_user"
            ).fetchone() == (False, True)


def test_redis_asks_for_the_password_and_never_evicts_a_queue(data, children, monkeypatch):
    monkeypatch.setattr(executables, "redis_servers", list)  # a machine without: it is fetched
    account = server_account()
    data.create(account)
    url = PrivateRedis(data, account, Supervisor(children)).start()
    with redis.Redis.from_url(url) as client:
        assert client.config_get("maxmemory-policy")["maxmemory-policy"] == "volatile-lru"
        assert int(client.config_get("maxmemory")["maxmemory"]) > 0
        assert client.config_get("save")["save"] == ""
    with pytest.raises(redis.AuthenticationError), redis.Redis(port=urlsplit(url).port) as stranger:
        stranger.ping()


class Offline:
    """A fetcher that reaches nothing."""

    def postgresql(self, major=executables.POSTGRESQL_MAJOR):
        raise LaunchError(f"no network for {major}")


class Online:
    def postgresql(self, major=executables.POSTGRESQL_MAJOR):
        return PostgreSQL(bin=Path("/fetched"), major=major)


@pytest.fixture
def machine(monkeypatch, tmp_path):
    """A machine with these versions of PostgreSQL, and a home with data of these."""

    def build(servers, data):
        found = [PostgreSQL(bin=tmp_path / f"bin{major}", major=major) for major in servers]
        monkeypatch.setattr(executables, "postgresqls", lambda: found)
        for major in data:
            (tmp_path / str(major)).mkdir()
            (tmp_path / str(major) / "PG_VERSION").write_text(f"{major}\n")
        return tmp_path

    return build


def test_without_data_the_best_program_chooses(machine):
    server, data = choose(machine([17, 18], []), Offline())
    assert (server.major, data.name) == (17, "17")


def test_data_chooses_the_program(machine):
    server, data = choose(machine([18, 16, 15], [15]), Offline())
    assert (server.major, data.name) == (15, "15")


def test_what_a_machine_lacks_is_fetched(machine):
    server, data = choose(machine([18], [15]), Online())
    assert (server.major, data.name) == (15, "15")


def test_a_machine_without_any_gets_the_newest(machine):
    server, data = choose(machine([], []), Online())
    assert (server.major, data.name) == (18, "18")


def test_data_without_its_program_stops_with_instructions(machine):
    with pytest.raises(
        LaunchError,
        match=r"(?s)no network for 15.*made by PostgreSQL 15.*postgresql-15.*restore FILE",
    ):
        choose(machine([18], [15]), Offline())


def test_data_of_a_version_that_django_refuses_stops_with_instructions(machine):
    with pytest.raises(LaunchError, match=r"PostgreSQL 14.*backup FILE.*previous.*restore FILE"):
        choose(machine([18], [14]), Online())


def test_data_of_two_versions_stops(machine):
    with pytest.raises(LaunchError, match=r"several versions"):
        choose(machine([18, 15], [15, 18]), Online())


def test_a_machine_without_postgresql_is_told_what_to_install(machine):
    with pytest.raises(
        LaunchError,
        match=r"(?s)no network.*PostgreSQL 15 or newer.*apt-get install postgresql.*DATABASE_URL",
    ):
        choose(machine([], []), Offline())


def test_a_machine_without_redis_is_told_what_to_install(data, children, monkeypatch, tmp_path):
    data.create(None)
    monkeypatch.setattr(executables, "redis_servers", list)
    monkeypatch.setattr(executables.sys, "prefix", str(tmp_path))
    monkeypatch.setattr(executables, "VALKEY_MAJOR", 2)  # there was none
    with pytest.raises(
        LaunchError,
        match=r"(?s)no valkey-server 2.*failed: .*valkey-server 2.*apt-get install redis-server"
        r".*REDIS_URL",
    ):
        PrivateRedis(data, None, Supervisor(children)).start()


@pytest.mark.full
def test_servers_start_in_a_folder_of_any_name(data, children):
    """Spaces, quotes, other letters, and longer than the path of a socket may be."""
    odd = DataDirectory(data.path.parent / """it's "100%" \\ %20 ünï $HOME""" / ("long" * 30))
    found = services.start(odd, Supervisor(children), throwaway=True)
    with (
        psycopg.connect(found["DATABASE_URL"]) as server,
        redis.Redis.from_url(found["REDIS_URL"]) as client,
    ):
        assert server.execute("SELECT 1").fetchone() == (1,)
        assert client.ping()
    assert list(odd.path.glob("postgresql/*/PG_VERSION"))


def test_a_redis_that_is_too_old_is_passed_over(tmp_path, monkeypatch):
    for name, version in (("redis-server", "6.0.16"), ("valkey-server", "7.2.5")):
        (tmp_path / name).write_text(
            f"#!/bin/sh\necho Redis server v={version} sha=0 malloc=libc bits=64\n"
        )
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:/bin:/usr/bin")
    monkeypatch.setattr(executables, "REDIS_PLACES", ())
    assert executables.redis_servers()[0] == tmp_path / "valkey-server"


@pytest.mark.parametrize("minutes", [10, 40])
def test_a_slow_server_gets_half_an_hour(minutes, tmp_path, monkeypatch, capsys):
    processes = Mock(start=lambda program: Mock(poll=lambda: None))
    clock = Mock(monotonic=lambda: processes.pause.call_count * 60)
    monkeypatch.setattr("academy.operations.launch.processes.supervisor.time", clock)
    with pytest.raises(LaunchError, match="did not answer") if minutes > 30 else nullcontext():
        Supervisor(processes).start_server(
            "PostgreSQL", Mock(log=tmp_path / "log"), lambda: processes.pause.call_count == minutes
        )
    assert "PostgreSQL is still starting" in capsys.readouterr().err


def test_damaged_data_is_one_sentence_with_the_servers_words(postgresql, data):
    major = executables.POSTGRESQL_MAJOR
    pgdata = data.path / "postgresql" / str(major)
    pgdata.mkdir(parents=True)
    (pgdata / "PG_VERSION").write_text(f"{major}\n")
    (pgdata.parent / "passwords.json").write_text('{"postgres": "a", "academy": "b"}')
    ended = r"(?s)PostgreSQL ended while starting.*postgresql.log says:\n.*postgres"
    with pytest.raises(LaunchError, match=ended), postgresql():
        pass
