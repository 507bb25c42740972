"""Every change of version makes one backup, and an older version refuses the data."""

import io
from pathlib import Path
from unittest.mock import Mock

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError

from academy.management.commands import prepare
from academy.models import Preparation
from academy.operations.archive import load, versions
from academy.operations.archive.file import ArchiveError
from academy.operations.upgrade import attempt
from academy.site import health
from lessons.publishing import revisions
from tests.web.learning.small_course import write_lesson

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def site(data, own_environment, monkeypatch):
    """`start` runs `prepare` as that version, without the course."""
    site = Mock()

    def become(version):
        for module in (prepare, versions, health, load):
            monkeypatch.setattr(module, "VERSION", version)

    def start(version, *options):
        become(version)
        call_command("prepare", "--without-static", *options, stdout=io.StringIO())

    site.become, site.start = become, start
    site.list_backups = lambda: sorted(data.backups.glob("before-upgrade-*"))
    names = (f"before-upgrade-{number}.academy" for number in range(9))
    monkeypatch.setattr(attempt, "stamped", lambda what: next(names))
    monkeypatch.setattr(prepare.Command, "import_course", lambda *_: site.import_course())
    return site


def test_each_version_backs_up_once_and_an_older_one_names_its_own_backup(site):
    for version, backups in (("0.9.0", 0), ("0.9.0", 0), ("0.9.1", 1), ("0.9.1", 1), ("0.10.0", 2)):
        site.start(version)
        assert len(site.list_backups()) == backups
    first, second = site.list_backups()
    site.import_course.reset_mock()
    for version, backup in (("0.9.0", first), ("0.9.1", second)):
        with pytest.raises(CommandError, match=f"it has 0.10.0, .* restore {backup} --replace"):
            site.start(version)
        assert health.migrations() == "ok", "its running processes carry on"
    assert not site.import_course.called and len(site.list_backups()) == 2
    second.unlink()
    with pytest.raises(CommandError, match=f"{second}, which is not on this machine"):
        site.start("0.9.1")
    site.become("0.11.0")
    assert "run manage.py prepare" in health.migrations()


def test_a_site_that_was_migrated_by_hand_is_backed_up_too(site):
    revisions.take_file(write_lesson("9.1"))
    site.start("0.9.0")
    assert [Path(row.backup) for row in Preparation.objects.all()] == site.list_backups() != []


def test_an_upgrade_without_a_migration_has_the_same_way_back_when_it_fails(site, monkeypatch):
    site.start("0.9.0")
    with monkeypatch.context() as patch, pytest.raises(CommandError, match="failed in the backup"):
        patch.setattr(attempt, "backup", Mock(side_effect=OSError("No space left")))
        site.start("0.9.1")
    assert versions.read_prepared_version() == "0.9.0"
    site.import_course.side_effect = [ValueError("a bad lesson"), None]
    with pytest.raises(CommandError, match=r"restore \S+before-upgrade-0.academy --replace"):
        site.start("0.9.1", "--retry")
    site.start("0.9.1", "--retry")
    assert len(site.list_backups()) == 1


def test_a_backup_of_a_newer_version_is_not_restored(site, monkeypatch):
    """The rows that a restore would load into its own database are already here."""
    site.start("0.9.0")
    site.start("0.9.1")
    site.become("0.9.0")
    monkeypatch.setattr(load, "tables", list)
    for step in ("migrate_to", "fill"):
        monkeypatch.setattr(load, step, Mock())
    with pytest.raises(ArchiveError, match=r"made by Academy 0\.9\.1, and this is 0\.9\.0"):
        load.load(site.list_backups()[0])
