"""Backup and restore: the whole site, in another database, exactly; and nothing of it from a file
that is not whole.
"""

import json
import os
import re
import shutil
import stat
import subprocess
import zipfile
from functools import partial
from unittest.mock import Mock
from urllib.parse import urlencode

import psycopg
import pytest
import requests
from django.core.management.base import CommandError
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from psycopg.conninfo import conninfo_to_dict

from academy.management.commands.prepare import Command
from academy.operations.archive import file
from academy.operations.archive.file import ArchiveError
from academy.operations.archive.restore import drop, keep_secret_key, list_unknown_tables
from academy.operations.upgrade.attempt import Upgrade
from academy.runtime.paths import command_line
from tests.launch.conftest import new_database
from tests.launch.database_contents import everything

pytestmark = pytest.mark.slow

FILL = """
from django.contrib.auth import get_user_model
from django.core.management import call_command
call_command("prepare", "--without-static", "--quick")
zoe = get_user_model().objects.create_user("zoe", password="a tab\\t, a break\\n and \\\\N")
get_user_model().objects.create_user("gone").delete()
from lessons.media import store
store.attachment(b"%%PDF-" + bytes(range(256)), "slides.pdf")
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import AnswerFile
from lessons.models import Quiz
attempt = lifecycle.begin(zoe, Quiz.objects.get(name="part-8-1-path"))
AnswerFile.objects.create(item=attempt.items.first(), data=bytes(range(256)))
from academy.calendars.models import Feed
Feed.objects.create(user=zoe, token="a secret")
call_command("backup", %r)
"""
KEY = "the key of the first site" * 3


@pytest.fixture(scope="module")
def prepared(manage, tmp_path_factory):
    """A site with a course and an account: the name of its database, and its backup."""
    local = tmp_path_factory.mktemp("prepared")
    backup = local / "site.academy"
    with new_database() as url:
        variables = {"DATABASE_URL": url, "ACADEMY_LOCAL": str(local), "SECRET_KEY": KEY}
        code, said = manage("shell", "-v0", "-c", FILL % str(backup), **variables)
        assert code == 0, said
        yield url.rpartition("/")[2], backup


@pytest.fixture
def backup(prepared):
    return prepared[1]


@pytest.fixture
def database(prepared):
    with new_database(template=prepared[0]) as url:
        yield url


@pytest.fixture
def site(database, manage, data):
    """manage.py on a copy of that site, which has another secret key."""
    data.create(None)
    variables = {"ACADEMY_LOCAL": str(data.path), "SECRET_KEY": data.secret_key()}
    return partial(manage, DATABASE_URL=database, **variables)


def test_a_restored_site_is_the_one_that_was_backed_up(site, database, data, backup):
    assert stat.S_IMODE(backup.stat().st_mode) == 0o600
    before = everything(database)
    assert any("zoe" in row for row in before["accounts_user"])
    assert any("slides" in row for row in before["lessons_mediafile"])
    assert any(bytes(range(256)).hex() in row for row in before["quizzes_answerfile"])
    with psycopg.connect(database) as server:
        server.execute("DELETE FROM quizzes_answerfile")
        server.execute("UPDATE accounts_user SET username = 'changed' WHERE username = 'zoe'")

    code, said = site("restore", backup)
    assert code == 1
    assert "--replace" in said
    (key_file := data.path / "brought").write_text(KEY)
    code, said = site("restore", backup, "--replace", "--secret-key", key_file)
    assert code == 0, said
    assert everything(database) == before
    assert data.secret_key() == KEY
    assert len(list(data.backups.glob("replaced-*.academy"))) == 1

    with psycopg.connect(database) as server:
        # Sequences go on where they were, so the id of the deleted account is not given again.
        gap = "SELECT nextval('accounts_user_id_seq') - max(id) FROM accounts_user"
        assert server.execute(gap).fetchone() == (2,)
        # No temporary database is left.
        name = database.rpartition("/")[2]
        similar = "SELECT datname FROM pg_database WHERE datname LIKE %s"
        assert server.execute(similar, [f"{name}%"]).fetchall() == [(name,)]


@pytest.mark.full
def test_a_restore_without_the_key_says_what_is_lost_and_brings_no_deleted_account_back(
    site, database, data, backup
):
    own_key = data.secret_key()
    assert site("delete_account", "zoe", "--yes")[0] == 0
    code, said = site("restore", backup, "--replace")
    assert code == 0 and "subscribe to their calendars again" in said, said
    after = everything(database)
    assert after["lessons_mediafile"] and data.secret_key() == own_key
    assert "zoe" not in str(after["accounts_user"]) and "have been deleted again: 1" in said


@pytest.mark.full
@pytest.mark.parametrize("is_damaged", [False, True])
def test_a_database_that_no_backup_can_bring_back_is_kept(site, database, tmp_path, is_damaged):
    before, backup = everything(database), tmp_path / "with-notes.academy"
    with psycopg.connect(database, autocommit=True) as server:
        server.execute("CREATE TABLE notes (id serial); INSERT INTO notes DEFAULT VALUES")
        assert site("backup", backup)[0] == 0
        if is_damaged:
            server.execute("DROP TABLE notes, django_migrations")
    replaced = everything(database)

    code, said = site("restore", backup, "--replace")
    assert code == 0, said
    assert everything(database) == before
    assert "The table notes is not Academy's" in said
    assert ("could not be backed up" in said) == is_damaged
    kept = re.search(r"is kept as (\w+)", said)[1]
    assert everything(f"{database.rpartition('/')[0]}/{kept}") == replaced
    with psycopg.connect(database, autocommit=True) as server:
        drop(server, kept)


def test_a_nightly_backup_with_an_address_without_a_host_and_an_unreadable_table(
    site, database, data, tmp_path
):
    with psycopg.connect(database) as server:
        server.execute("CREATE TABLE theirs (id serial)")
        server.execute("REVOKE ALL ON theirs, theirs_id_seq FROM CURRENT_USER")
    (tmp_path / "9.1.md").write_text("Mine.")
    data.settings_file.write_text(f"LESSONS_DIR={tmp_path}\nALLOW_SIGNUP=0")
    parts = conninfo_to_dict(database)
    url = f"postgresql:///{parts.pop('dbname')}?{urlencode(parts)}"
    code, said = site("backup", "--nightly", DATABASE_URL=url)
    assert code == 0, said
    assert "The table theirs belongs to another role" in said
    assert not data.restored_lessons.exists()

    data.settings_file.unlink()
    (nightly,) = (data.backups / "nightly").iterdir()
    code, said = site("restore", nightly, "--replace", DATABASE_URL=url)
    assert code == 0 and "login_link --administrator" in said, said
    assert (data.restored_lessons / "9.1.md").read_text() == "Mine."
    assert "\nALLOW_SIGNUP=0\n" in data.settings_file.read_text()
    with psycopg.connect(database, autocommit=True) as server:
        drop(server, re.search(r"is kept as (\w+)", said)[1])


def test_a_file_of_another_account_gets_a_plain_message(archive, monkeypatch):
    monkeypatch.setattr(zipfile, "ZipFile", Mock(side_effect=PermissionError))
    with pytest.raises(ArchiveError, match=r"may not read .* chown"):
        read(archive)


def test_unknown_tables_are_found_in_every_schema(db):
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE notes (); CREATE SCHEMA own; CREATE TABLE own.auth_group ()")
    unknown = set(list_unknown_tables())
    assert {"own.auth_group", "public.notes"} <= unknown
    assert unknown.isdisjoint({"public.auth_group", "public.django_migrations"})


@pytest.mark.quick
def test_a_secret_key_that_the_environment_sets_is_not_replaced(data, monkeypatch):
    monkeypatch.setenv("ACADEMY_LOCAL", str(data.path))
    data.create(None)
    stored, said = data.secret_key(), []
    keep_secret_key(KEY, said.append)
    assert data.secret_key() == stored
    assert said[0].startswith("The SECRET_KEY in the environment differs")
    assert "personal tokens" in said[0]


def test_a_failure_in_the_middle_leaves_the_site_as_it_was(site, database, backup, tmp_path):
    bad = tmp_path / "bad.academy"
    with zipfile.ZipFile(backup) as good, zipfile.ZipFile(bad, "w") as worse:
        for name in good.namelist():
            content = good.read(name)
            worse.writestr(
                name,
                content.replace(b"zoe", b"zo\te")
                if name == "tables/accounts_user.copy"
                else content,
            )
    before = everything(database)
    code, said = site("restore", bad, "--replace")
    assert code == 1
    assert "could not be loaded, and the site was not changed" in said
    assert everything(database) == before


@pytest.mark.full
def test_an_upgrade_backs_up_first_and_names_the_file(site, database, data):
    with psycopg.connect(database) as server:
        server.execute("DELETE FROM django_migrations WHERE app = 'sessions'")
        server.execute("DROP TABLE django_session")
    code, said = site("prepare", "--without-static")
    assert code == 0, said
    (kept,) = data.backups.glob("before-upgrade-*.academy")
    assert f"The backup from before the upgrade is in {kept}" in said
    with file.reading(kept) as (_, manifest):
        assert "accounts_user" in manifest.tables
        assert ["sessions", "0001_initial"] not in manifest.migrations


def test_a_failed_migration_changes_nothing_and_visitors_get_a_page(site, database, data):
    with psycopg.connect(database) as server:  # admin migrates first, and sessions then fails
        server.execute("DELETE FROM django_migrations WHERE app IN ('admin', 'sessions')")
        server.execute("DROP TABLE django_admin_log")
    before, said = everything(database), ""
    command, variables = command_line("up", "--port", "0"), os.environ | site.keywords
    with subprocess.Popen(command, env=variables, stdout=subprocess.PIPE, text=True) as launcher:
        try:
            while not (port := re.search(r"maintenance page on port (\d+)", said)):
                line = launcher.stdout.readline()
                assert line and "Academy is at" not in line, said
                said += line
            page = requests.get(f"http://127.0.0.1:{port[1]}/readyz", timeout=30)
            form = requests.post(page.url, bytes(3_000_000), timeout=30)
        finally:
            launcher.terminate()
            launcher.communicate(timeout=60)  # or its last lines would meet a closed pipe
    assert (page.status_code, form.status_code, launcher.returncode) == (503, 503, 1)
    assert "down for maintenance" in page.text and "Refresh" not in form.headers
    (kept,) = data.backups.iterdir()
    assert "failed in the migration sessions.0001_initial" in said and str(kept) in said
    assert everything(database) == before


@pytest.fixture
def archive(tmp_path):
    path = tmp_path / "made.academy"
    manifest = file.Manifest(
        made_at="now",
        postgresql=15,
        migrations=[],
        tables={"t": {"columns": ["a"], "rows": 1}},
        sequences={},
    )
    with file.writing(path) as made:
        with file.write_table(made, "t") as member:
            member.write(b"1\n" * 500)
        made.writestr(file.ENCRYPTED, "")
        file.finish(made, manifest)
    return path


def read(path):
    with file.reading(path) as (_, manifest):
        return manifest


def rewrite(path, member, content):
    other = path.with_name("other.academy")
    with zipfile.ZipFile(path) as old, zipfile.ZipFile(other, "w") as new:
        for name in old.namelist():
            if name != member:
                new.writestr(name, old.read(name))
        if content is not None:
            new.writestr(member, content)
    return other


@pytest.mark.quick
def test_a_whole_archive_is_read(archive):
    assert read(archive).rows == 1


@pytest.mark.quick
@pytest.mark.parametrize(
    "content", [b"", b"PGDMP garbage", os.urandom(4000)], ids=["empty", "another format", "noise"]
)
def test_garbage_is_refused(tmp_path, content):
    path = tmp_path / "garbage"
    path.write_bytes(content)
    with pytest.raises(ArchiveError, match=r"is not a backup made by `manage.py backup`"):
        read(path)


@pytest.mark.quick
def test_a_truncated_archive_is_refused_at_every_length(archive, tmp_path):
    whole = archive.read_bytes()
    short = tmp_path / "short.academy"
    for length in range(0, len(whole), 7):
        short.write_bytes(whole[:length])
        with pytest.raises(ArchiveError):
            read(short)


def test_a_damaged_table_is_refused(archive):
    content = bytearray(archive.read_bytes())
    content[content.index(b"tables/t.copy") + 40] ^= 0xFF
    archive.write_bytes(content)
    with pytest.raises(ArchiveError, match=r"is damaged"):
        read(archive)


@pytest.mark.parametrize(
    ("member", "content", "complaint"),
    [
        ("manifest.json", None, "it has no manifest"),
        ("manifest.json", b"[1]", "its manifest does not describe one"),
        (
            "manifest.json",
            json.dumps({"format": "academy-backup", "version": 99}),
            "format version 99, and this version of Academy reads versions up to 2",
        ),
        (
            "manifest.json",
            json.dumps({"format": "academy-backup", "version": 1}),
            "a manifest that cannot be read",
        ),
        ("tables/t.copy", None, "lacks the tables t"),
        (file.ENCRYPTED, None, "lacks its secrets"),
    ],
)
def test_an_archive_of_the_wrong_kind_is_refused(archive, member, content, complaint):
    with pytest.raises(ArchiveError, match=complaint):
        read(rewrite(archive, member, content))


def test_a_missing_file_is_refused(tmp_path):
    with pytest.raises(ArchiveError, match=r"There is no file"):
        read(tmp_path / "none")


def test_an_archive_appears_under_its_name_only_when_it_is_whole(tmp_path):
    path = tmp_path / "half.academy"
    with pytest.raises(RuntimeError), file.writing(path) as made:
        made.writestr("tables/t.copy", b"1\n")
        raise RuntimeError
    assert list(tmp_path.iterdir()) == []


def test_an_archive_of_a_newer_version_is_refused_by_name(archive, db):
    from academy.operations.archive.load import check_known

    manifest = file.Manifest(
        made_at="",
        postgresql=15,
        migrations=[["labs", "0999_from_the_future"]],
        tables={},
        sequences={},
    )
    with pytest.raises(
        ArchiveError,
        match=r"another version of Academy: this one does not know labs.0999_from_the_future",
    ):
        check_known(manifest)


def test_a_backup_never_overwrites(archive, db):
    from academy.operations.archive.backup import backup

    copy = shutil.copy(archive, archive.with_name("copy"))
    with pytest.raises(ArchiveError, match=r"already exists"):
        backup(archive)
    assert archive.read_bytes() == copy.read_bytes()


@pytest.mark.django_db
def test_a_current_database_needs_no_backup_and_a_newer_one_is_left_alone(data, monkeypatch):
    monkeypatch.setenv("ACADEMY_LOCAL", str(data.path))
    recorder = MigrationRecorder(connection)
    recorder.record_applied("an_app_that_is_gone", "0001_initial")
    Command().migrate(Upgrade(data, print, retry=False))
    assert not data.backups.exists()
    recorder.record_applied("accounts", "9999_from_the_future")
    with pytest.raises(
        CommandError,
        match=r"newer version of Academy: .* accounts\.9999_from_the_future\. Nothing was changed",
    ):
        Command().migrate(Upgrade(data, print, retry=False))
