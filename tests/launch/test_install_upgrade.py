"""The order of an upgrade and its ways back. `test_interrupted_upgrades.py` runs them for real."""

import os
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
from django.core.management.base import CommandError

from academy.backups.files import UPGRADE_NAME
from academy.management.commands.rollback_plan import make_plan
from academy.models import Preparation
from academy.operations.install import main, releases, rollback, site_data
from academy.operations.install.layout import DATA, SITE, Layout
from academy.operations.install.options import load_choices
from academy.operations.install.trial import Trial
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.upgrade import checkout, previous
from academy.operations.upgrade.previous import Plan
from tests.launch.school_checkout import git


@pytest.fixture
def site(data, tmp_path, monkeypatch):
    """A service that runs the code "A". Its releases are real, and its programs are mocks."""
    site, root, prefix = Mock(), tmp_path / "checkout", data.path
    site.data, site.lab = DataDirectory(prefix / DATA), root / "labs/own/__init__.py"
    site.lab.parent.mkdir(parents=True)
    (root / "pyvenv.cfg").touch()
    monkeypatch.setattr(releases, "ROOT", root)
    monkeypatch.setattr(releases, "FILES", ())
    monkeypatch.setattr(releases, "sys", Mock(prefix=root))
    monkeypatch.setattr(releases, "compileall", Mock())
    monkeypatch.setattr(releases.environments, "CHECKOUT", root)
    monkeypatch.setattr(releases.environments, "is_complete", Mock())
    monkeypatch.setattr(os, "sync", Mock())
    monkeypatch.setattr(Trial, "prepare", Mock())
    monkeypatch.setattr(Trial, "require_room", Mock())
    monkeypatch.setattr(Trial, "find_account", lambda self: None)
    monkeypatch.setattr(Trial, "stop_site", site.stop)
    monkeypatch.setattr(main, "start", site.start)
    for name in ("check_release", "upgrade_database", "plan_rollback", "run_command"):
        monkeypatch.setattr(site_data, name, getattr(site, name))
    site.plan_rollback.return_value = Plan()

    def start(*_):
        site.data.last_start_file.touch()
        os.utime(site.data.last_start_file, (time.time(),) * 2)  # finer than a file's own clock

    def install(code):
        site.reset_mock()
        site.lab.write_text(code)
        main.main(["--prefix", str(prefix), "--domain", "a.example", "--yes"])

    def read_links():
        labs = (link / "labs/own/__init__.py" for link in (layout.previous, layout.current))
        return "".join(lab.read_text() for lab in labs if lab.exists())

    site.start.side_effect, site.install, site.read_links = start, install, read_links
    site.list_calls = lambda: [name for name, *_ in site.method_calls]
    install("A")
    site.layout = layout = Layout(load_choices(prefix), prefix)
    monkeypatch.setenv("ACADEMY_COMMAND", layout.typed)
    return site


@pytest.mark.quick
def test_a_release_is_checked_before_the_site_stops_and_current_only_after_its_migrations(site):
    site.upgrade_database.side_effect = lambda *_: site.read_links() == "AA"
    site.install("B")
    assert site.list_calls()[:3] == ["check_release", "stop", "upgrade_database"]
    assert site.read_links() == "AB"
    site.install("B")
    assert site.read_links() == "AB" and not site.upgrade_database.called
    site.upgrade_database.side_effect = None
    site.install("C")
    assert site.read_links() == "BC" and len(list(site.layout.releases.iterdir())) == 4


def test_a_refused_release_changes_nothing(site):
    site.check_release.side_effect = LaunchError("A lab is broken.")
    with pytest.raises(LaunchError, match="A lab is broken"):
        site.install("B")
    assert site.list_calls() == ["check_release"] and site.read_links() == "A"


@pytest.mark.parametrize("backup", ["", "before.academy"])
def test_a_failed_upgrade_starts_the_old_release_with_its_database(site, backup):
    site.upgrade_database.return_value, site.plan_rollback.return_value = False, Plan(backup=backup)
    with pytest.raises(LaunchError, match="was not upgraded"):
        site.install("B")
    assert site.list_calls()[-2:] == ["run_command" if backup else "plan_rollback", "start"]
    assert site.read_links() == "AA"


def test_the_way_back_stays_with_the_last_release_that_started(site):
    site.upgrade_database.side_effect = KeyboardInterrupt
    with pytest.raises(KeyboardInterrupt):
        site.install("B")
    began = site.layout.previous.lstat().st_mtime_ns
    os.utime(site.data.last_start_file, (1, 1))
    site.upgrade_database.side_effect = site.start.side_effect = None
    site.install("B")
    site.install("C")
    assert site.read_links() == "AC" and site.layout.previous.lstat().st_mtime_ns == began


def test_releases_are_forgotten_once_the_service_runs_from_elsewhere(site):
    (site.layout.units / SITE).unlink()
    site.install("B")
    assert site.read_links() == "B" and not site.upgrade_database.called


def test_two_installations_do_not_run_at_once(site):
    with releases.lock(site.layout), pytest.raises(LaunchError, match="Another `install`"):
        site.install("B")


def test_going_back_names_the_lost_work_and_asks_first(site, monkeypatch, capsys):
    with pytest.raises(LaunchError, match="No earlier version"):
        rollback.main(["--yes"])
    site.install("B")
    site.plan_rollback.return_value = Plan(backup="b", made_at="noon", lost={"answers": 7, "x": 0})
    monkeypatch.setattr("builtins.input", lambda prompt: "")
    with pytest.raises(LaunchError, match="Nothing was changed"):
        rollback.roll_back_service(is_confirmed=False)
    assert "since noon is lost, including answers: 7." in capsys.readouterr().out
    _, manage, *words = rollback.roll_back_service(is_confirmed=True)
    assert Path(manage).parent == site.layout.previous.resolve()
    assert words == ["install", "--yes", "--restore", f"{site.data.backups}/b", "--replace"]
    site.plan_rollback.return_value = Plan(was_restored=True)
    with pytest.raises(LaunchError, match="was restored since"):
        rollback.roll_back_service(is_confirmed=True)


def test_the_plan_has_the_first_backup_since_the_old_code_ran(
    db, data, own_environment, admin_user
):
    now = datetime.now(UTC)
    days = [now - timedelta(days=ago) for ago in range(7)]
    names = {ago: days[ago].strftime(UPGRADE_NAME) for ago in (5, 3, 2)}
    for name in names.values():
        Preparation.objects.create(version="0.1.0", backup=f"/elsewhere/{name}")
    assert make_plan(days[1]) == Plan()
    with pytest.raises(CommandError, match="no longer there"):
        make_plan(days[4])
    (data.backups / names[3]).touch()
    plan = make_plan(days[4])
    assert (plan.backup, plan.lost["new accounts"], plan.was_restored) == (names[3], 1, False)
    assert list(plan.lost.values()) == [0, 0, 0, 0, 0, 1]
    (data.backups / days[0].strftime("replaced-%Y%m%d-%H%M%S.academy")).touch()
    assert make_plan(days[1]).was_restored and not make_plan(days[4]).was_restored


def test_under_up_the_previous_commit_is_the_last_older_one_that_ran(data, tmp_path, monkeypatch):
    def at(second, *words):
        monkeypatch.setenv("GIT_COMMITTER_DATE", f"{1_700_000_000 + second} +0000")
        git(tmp_path, *words)
        return git(tmp_path, "rev-parse", "--short=12", "HEAD")

    def start(second):
        previous.remember_previous(data)
        data.last_start_file.touch()
        os.utime(data.last_start_file, (1_700_000_000 + second,) * 2)

    monkeypatch.setattr(checkout, "ROOT", tmp_path)
    data.create(None)
    git(tmp_path, "init")
    commit = ("commit", "--allow-empty", "--message=Next")
    first = at(0, *commit)
    start(1)
    assert previous.find_previous(data) is None
    second = at(2, *commit)
    start(3)
    assert previous.find_previous(data).revision == first
    at(4, *commit)
    assert previous.find_previous(data).revision == second
    start(5)
    at(6, "checkout", "--detach", second)
    start(7)
    assert previous.find_previous(data).revision == second


@pytest.mark.parametrize("is_running", [True, False])
def test_a_service_that_was_stopped_for_a_pull_is_told_its_way_back(site, monkeypatch, is_running):
    site.layout.current.unlink()
    monkeypatch.setattr(main, "find_old_revision", lambda data: "abc")
    monkeypatch.setattr(main, "is_running", lambda data: is_running)
    site.check_release.side_effect = LaunchError("A lab is broken.")
    with pytest.raises(LaunchError, match="A lab is broken") as refusal:
        site.install("B")
    assert ("git checkout --detach abc" in str(refusal.value)) != is_running
    assert not site.stop.called
