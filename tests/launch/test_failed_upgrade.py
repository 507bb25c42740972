"""The rules of a failed upgrade. `test_archive.py` has one with real migrations and a real `up`."""

import os
import subprocess
from itertools import count
from unittest.mock import Mock

import psycopg
import pytest
from django.core.management.base import CommandError
from django.db import OperationalError, connection

from academy.operations.archive import schema
from academy.operations.upgrade import attempt, checkout, report
from academy.operations.upgrade.record import Record


@pytest.fixture
def site(data, monkeypatch):
    site, numbers = Mock(schema="old", code="first", content="Monday"), count()

    def migrate(on_step, then):
        on_step("the migration shop.0002")
        site.migration()
        site.schema = "new"

    def prepare(retry=False, has_migrations=False):
        upgrade = attempt.Upgrade(data, print, retry)
        if site.schema == "old" or has_migrations:
            upgrade.migrate()
        with upgrade.finish():
            site.import_course()

    monkeypatch.setattr(attempt, "migrate_atomically", migrate)
    monkeypatch.setattr(attempt, "backup", lambda path, say: path.write_text(site.content))
    monkeypatch.setattr(attempt, "stamped", lambda name: f"{name}-{next(numbers)}")
    monkeypatch.setattr(attempt, "hash_schema", lambda: site.schema)
    monkeypatch.setattr(attempt, "hash_code", lambda: site.code)
    site.prepare = prepare
    site.read_backups = lambda: [path.read_text() for path in data.backups.iterdir()]
    return site


def fail(site, **options):
    with pytest.raises(CommandError) as failure:
        site.prepare(**options)
    return str(failure.value)


def test_only_a_request_or_new_code_tries_again_and_replaces_the_backup(site, data):
    site.migration.side_effect = ValueError("a bad row")
    first = fail(site)
    assert "shop.0002" in first and "a bad row" in first and "--replace" not in first
    assert "sqlmigrate shop 0002" in first
    assert fail(site) == first and site.migration.call_count == 1
    fail(site, retry=True)
    assert site.migration.call_count == 2
    site.code, site.content, site.migration.side_effect = "fixed", "Friday", None
    site.prepare()
    assert site.read_backups() == ["Friday"] and not data.upgrade_file.exists()


def test_a_lost_connection_is_tried_again_but_not_for_ever(site):
    site.migration.side_effect = lost = OperationalError()
    lost.__cause__ = psycopg.errors.AdminShutdown()
    for _ in range(3):
        assert "the next start tries again" in fail(site)
    assert "shop.0002:\n     It was interrupted 3 times" in fail(site)
    assert site.migration.call_count == 3 and site.read_backups() == ["Monday"]
    assert not attempt.is_transient(psycopg.errors.DiskFull())


def test_nothing_is_migrated_without_a_backup(site, monkeypatch):
    monkeypatch.setattr(attempt, "backup", Mock(side_effect=OSError("No space left")))
    assert "failed in the backup" in fail(site)
    assert not site.migration.called


def test_after_the_migrations_the_way_back_restores_the_backup(site, data):
    site.import_course.side_effect = OSError("No space left")
    for _ in range(2):
        assert f"restore {data.backups}/before-upgrade-0 --replace" in fail(site)
    assert site.import_course.call_count == 1
    site.content, site.import_course.side_effect = "migrated", None
    site.prepare(retry=True)
    assert site.read_backups() == ["Monday"] and not data.upgrade_file.exists()


def test_a_second_failure_leads_back_to_before_the_first(site, data, monkeypatch):
    monkeypatch.setattr(attempt, "find_old_revision", Mock(side_effect=["worked", "failed"]))
    site.migration.side_effect = [None, ValueError, ValueError]
    site.import_course.side_effect = ValueError
    fail(site)
    site.code, site.content = "second", "migrated"
    for _ in range(2):
        words = fail(site, has_migrations=True, retry=True)
        assert f"restore {data.backups}/before-upgrade-0 --replace" in words
        assert "nothing needs to be restored" not in words
        assert attempt.read_record(data).old_revision == "worked"
        assert sorted(site.read_backups()) == ["Monday", "migrated"]
    assert f"only in {data.backups}/before-upgrade-2" in words


def test_a_failure_is_forgotten_once_the_site_has_run_again(site, data):
    site.import_course.side_effect = ValueError
    fail(site)
    os.utime(data.upgrade_file, (0, 0))
    data.last_start_file.write_text("{}")
    site.migration.side_effect = ValueError
    assert "nothing needs to be restored" in fail(site, has_migrations=True)


@pytest.mark.slow
def test_a_migration_gives_way_to_a_reader_and_tries_again(db, monkeypatch):
    def alter(*arguments, **options):
        connection.cursor().execute("ALTER TABLE django_session ADD COLUMN extra integer")

    with psycopg.connect(**connection.get_connection_params()) as reader:
        reader.execute("SELECT FROM django_session")
        monkeypatch.setattr(schema, "call_command", alter)
        monkeypatch.setattr(schema, "LOCK_TIMEOUT_MS", 20)
        monkeypatch.setattr(schema, "time", clock := Mock())
        with pytest.raises(OperationalError) as failure:
            schema.migrate_atomically()
        assert attempt.is_transient(failure.value)
        clock.sleep.side_effect = lambda seconds: reader.rollback()
        schema.migrate_atomically()
    connection.cursor().execute("SELECT extra FROM django_session")
    assert clock.sleep.call_count == schema.TRIES_MAX


def test_a_migration_that_loses_a_deadlock_tries_again(monkeypatch):
    deadlock = OperationalError()
    deadlock.__cause__ = psycopg.errors.DeadlockDetected()
    monkeypatch.setattr(schema, "try_to_migrate", migrate := Mock(side_effect=[deadlock, None]))
    monkeypatch.setattr(schema, "PAUSE_S", 0)
    schema.migrate_atomically()
    assert migrate.call_count == 2


def test_older_backups_are_rotated_only_after_a_success(site, monkeypatch):
    monkeypatch.setattr(attempt, "rotate_upgrade_backups", site.rotate)
    site.import_course.side_effect = [ValueError, None]
    fail(site)
    assert not site.rotate.called
    site.prepare(retry=True)
    assert site.rotate.called


def test_migrating_by_hand_ends_the_failure(site, data):
    site.migration.side_effect = ValueError
    fail(site)
    site.schema = "new"
    site.prepare()
    assert not data.upgrade_file.exists()


@pytest.mark.parametrize(
    ("variables", "command"),
    [
        ({}, "python3 manage.py up --data {data} --port 81"),
        ({"ACADEMY_COMMAND": "sudo academyctl"}, "manage.py install --yes --restore /b --replace"),
        ({"ACADEMY_COMMAND": "/t/usr/local/bin/academyctl"}, "--prefix /t --restore /b --replace"),
        ({"ACADEMY_PYTHON": "system"}, "checkout --detach abc\n     docker compose build prepare"),
        ({"ACADEMY_PYTHON": "system", "KUBERNETES_SERVICE_HOST": "h"}, "delete job prepare"),
    ],
)
def test_the_commands_fit_the_setup(data, monkeypatch, variables, command):
    monkeypatch.setattr(report, "os", Mock(environ=variables))
    record = Record(old_schema="", old_revision="abc", backup="/b", up_options="--port 81")
    assert f"{command.format(data=data.path)}\n" in report.describe_failure(record, data, True)


def test_the_way_back_leads_to_the_commit_that_last_ran(data, tmp_path, monkeypatch):
    monkeypatch.setattr(checkout, "ROOT", tmp_path)
    data.create(None)
    data.last_start_file.touch()
    os.utime(data.last_start_file, (1_700_000_025, 1_700_000_025))
    assert checkout.find_old_revision(data) == "HEAD@{2023-11-14 22:13:45 +0000}"
    git = ["git", "-C", tmp_path, "-c", "user.name=A", "-c", "user.email=a@example.org"]
    subprocess.run([*git, "init", "-q"], check=True)
    for second in (10, 20, 30, 40):
        monkeypatch.setenv("GIT_COMMITTER_DATE", f"{1_700_000_000 + second} +0100")
        subprocess.run([*git, "commit", "-qm", str(second), "--allow-empty"], check=True)
    assert checkout.ask_git("log", "-1", "--format=%s", checkout.find_old_revision(data)) == "20"
