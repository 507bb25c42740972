"""`manage.py up` as a person runs it. A start is expensive, so one test follows one site through
its whole life. `test_platforms.py` runs `up --check`.
"""

import re
import urllib.request

import pytest

from tests.launch.running_site import manage, query, up


def status(address):
    with urllib.request.urlopen(address, timeout=30) as answer:
        return answer.status


@pytest.mark.slow
def test_a_site_starts_loses_nothing_when_its_launcher_is_killed_and_stops(data):
    with up(data) as first:
        assert status(f"{first.address}/readyz") == 200
        assert status(re.search(r"this link, which works once: (\S+)", first.said)[1]) == 200
        assert query(data, "SELECT count(*) FROM labs_poster") > 0
        assert_a_second_launcher_is_refused(data, first)
        assert_other_commands_use_its_servers(data, first)
        query(data, "UPDATE accounts_user SET first_name = 'Kept' RETURNING id")
        first.launcher.kill()
    with up(data) as second:  # at once, as a service manager would
        assert first.left_running() == []
        assert status(f"{second.address}/readyz") == 200
        assert query(data, "SELECT first_name FROM accounts_user") == "Kept"
        second.launcher.terminate()
        assert second.launcher.wait(60) == 0
        assert second.left_running() == []
    assert not data.env_file.exists()
    assert not data.locked()


def assert_a_second_launcher_is_refused(data, site):
    ended = manage(data, "up", "--port", "0")
    assert ended.returncode == 1
    assert f"process {site.launcher.pid}, at {site.address}" in ended.stderr
    assert ended.stderr.count("\n") == 1


def assert_other_commands_use_its_servers(data, site):
    link = manage(data, "reset_link", "instructor").stdout.strip()
    assert link.startswith(f"{site.address}/accounts/reset/")
    assert status(link) == 200
    ended = manage(data, "restore", "anything")
    assert ended.returncode == 1
    assert "Stop `manage.py up` first" in ended.stderr


def test_a_start_that_fails_leaves_nothing_behind(data):
    absent = f"unix://{data.path}/absent"
    ended = manage(data, "up", "--port", "0", REDIS_URL=absent)
    assert ended.returncode == 1
    assert ended.stderr.startswith(f"manage.py up: REDIS_URL names {absent}, which cannot be used")
    assert not data.env_file.exists()
    assert not data.locked()


@pytest.mark.full
def test_a_command_before_the_first_start_gets_servers_and_tables(data):
    count = "print(Lesson.objects.count(), 'lessons')"
    ended = manage(data, "shell", "-v0", "-c", f"from lessons.models import Lesson; {count}")
    assert (ended.returncode, ended.stdout) == (0, "0 lessons\n"), ended.stderr
    assert not data.locked()
