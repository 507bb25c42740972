"""A site backs itself up, and another one is restored from that file and its key."""

import json
import stat
import subprocess
from datetime import UTC, datetime, timedelta

import msgspec
import psycopg
import pytest
import redis

from academy.backups.status import KEY, Status
from academy.operations.launch.data_directory import DataDirectory
from academy.runtime.paths import command_line
from academy.runtime.redis_addresses import in_database
from tests.launch.database_contents import everything
from tests.launch.running_site import environment, manage, query, up

pytestmark = pytest.mark.full

WORK = """
from academy.accounts.models import User
from lessons.media import store
User.objects.create_user("alice", password="a long password")
store.attachment(b"%PDF-" + bytes(range(256)), "slides.pdf")
"""
# What the site's clock would do within a minute.
POLL = """
from academy.celery import app
entry = app.conf.beat_schedule["back-up"]
assert entry["schedule"] <= 60
app.send_task(entry["task"])
"""
INSPECT = """
import json, os
from academy.accounts.models import User
from tests.launch.database_contents import everything
assert User.objects.get(username="alice").check_password("a long password")
print(json.dumps(everything(os.environ["DATABASE_URL"])))
"""
SCRATCH_DATABASES = "SELECT count(*) FROM pg_database WHERE datname LIKE 'backup_check%'"


def test_a_site_is_restored_whole_from_a_backup_that_it_made_by_itself(data, eventually):
    folder = data.backups / "nightly"
    with up(data):
        assert manage(data, "shell", "-c", WORK).returncode == 0
        assert not folder.exists()
        skip_warm_up(data)
        assert manage(data, "shell", "-c", POLL).returncode == 0
        eventually("a backup", lambda: list(folder.glob("*.academy")), 400)
        before = everything(data.running()["DATABASE_URL"])
        (backup,) = eventually("its check", lambda: list(folder.glob("*[0-9].academy")), 400)
        assert stat.S_IMODE(backup.stat().st_mode) == 0o600
        assert query(data, SCRATCH_DATABASES) == 0
        log = data.logs / "worker-background.log"
        eventually("a tick of the site's clock", lambda: "Sending due task" in log.read_text(), 60)
        assert_a_stopped_check_cleans_up(data, eventually)
        assert_an_unrestorable_backup_fails(data)
        unchecked = sorted(folder.glob("nightly-*-unchecked.academy"))
        assert unchecked and sorted(folder.iterdir()) == [backup, *unchecked]

    other = DataDirectory(data.path.with_name("other"))
    restore = command_line("restore", str(backup), "--secret-key", str(data.secret_key_file))
    subprocess.check_call(restore, env=environment(other))
    assert other.secret_key() == data.secret_key()
    inspected = manage(other, "shell", "-v0", "-c", INSPECT)
    assert inspected.returncode == 0, inspected.stderr
    after = json.loads(inspected.stdout)
    del before["quizzes_heartbeat"], before["quizzes_webhost"]  # rewritten every few seconds
    assert [table for table in before if after[table] != before[table]] == []


def skip_warm_up(data):
    now = datetime.now(UTC)
    awake = Status(updated_at=now, awake_since=now - timedelta(hours=1))
    with redis.Redis.from_url(in_database(data.running()["REDIS_URL"], 1)) as client:
        client.set(KEY, msgspec.json.encode(awake))


def assert_a_stopped_check_cleans_up(data, eventually):
    with subprocess.Popen(command_line("backup", "--nightly"), env=environment(data)) as child:
        eventually("a scratch database", lambda: query(data, SCRATCH_DATABASES), 120)
        child.terminate()
    assert query(data, SCRATCH_DATABASES) == 0


def assert_an_unrestorable_backup_fails(data):
    with psycopg.connect(data.running()["DATABASE_URL"]) as database:
        database.execute("UPDATE django_migrations SET name = 'unknown' WHERE app = 'sessions'")
    ended = manage(data, "backup", "--nightly", BACKUP_KEEP="1")
    assert (ended.returncode, "sessions.unknown" in ended.stderr) == (1, True), ended.stderr
    assert query(data, SCRATCH_DATABASES) == 0
