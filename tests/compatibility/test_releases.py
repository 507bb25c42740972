"""Freezing, releasing, and the version of the package."""

import io
import subprocess
import zipfile
from pathlib import Path

import pytest

from academy import version
from academy.accounts.models import User
from academy.operations import release
from academy.runtime.paths import command_line
from labs import catalog, releases
from labs.models import LabArchive, Run
from labs.releases import __main__ as command
from labs.releases import archive, freezing, installed
from labs.runs import versions


@pytest.fixture
def code(tmp_path, monkeypatch):
    """The files of a small checkout at version 1.9.0, which has no archives yet."""
    files = {"engine/a.py": b"a = 1", "engine/b.py": b"b = 1"}
    monkeypatch.setattr(releases, "ARCHIVES", tmp_path)
    monkeypatch.setattr(installed, "files", lambda: dict(files))
    monkeypatch.setattr(installed, "versions", lambda: {"raft": len(files)})
    monkeypatch.setattr(version, "VERSION", "1.9.0")
    monkeypatch.setattr(release, "VERSION_FILE", tmp_path / "version.py")
    release.VERSION_FILE.write_text('VERSION = "1.9.0"\n')
    yield files
    releases.shipped.cache_clear()


def list_archives():
    return sorted(path.name for path in releases.ARCHIVES.glob("*.zip"))


def test_the_shipped_archives_are_complete_and_hold_each_file_once():
    contents = {data for one in releases.shipped() for data in one.files().values()}
    members = [zipfile.ZipFile(io.BytesIO(one.data)).namelist() for one in releases.shipped()]
    assert sum(len(names) - 1 for names in members) == len(contents)


def test_freezes_replace_each_other_until_a_release_seals_the_last(code):
    first = dict(code)
    freezing.seal("1.9.0")
    for text in b"c = 1", b"c = 2":
        code["engine/c.py"] = text
        freezing.freeze()
    assert list_archives() == ["001-1.9.0.zip", "unreleased.zip"]
    assert freezing.find_unfrozen_labs() == []

    release.main(["1.10.0"])
    assert release.VERSION_FILE.read_text() == 'VERSION = "1.10.0"\n'
    assert list_archives() == ["001-1.9.0.zip", "002-1.10.0.zip"]
    assert [one.files() for one in releases.shipped()] == [first, code]
    assert len(zipfile.ZipFile(releases.ARCHIVES / "002-1.10.0.zip").namelist()) == 2  # c, manifest


def test_no_sealed_archive_has_changed():
    assert freezing.find_changed_archives() == []


@pytest.mark.parametrize("damage", [Path.unlink, lambda path: path.write_bytes(b"other")])
def test_the_check_fails_if_a_sealed_archive_is_lost_or_changed(code, damage, capsys):
    first = freezing.seal("1.9.0")
    code["engine/c.py"] = b"c = 1"
    freezing.seal("1.10.0")
    assert command.main([]) == 0
    damage(first)
    assert (command.main([]), command.main(["--freeze"])) == (1, 1)
    assert "Restore 001-1.9.0.zip from git" in capsys.readouterr().out


def test_a_freeze_after_the_change_was_undone_leaves_no_archive(code):
    freezing.seal("1.9.0")
    code["engine/c.py"] = b""
    assert freezing.find_unfrozen_labs() == ["raft"]
    freezing.freeze()
    del code["engine/c.py"]
    freezing.freeze()
    assert list_archives() == ["001-1.9.0.zip"]


@pytest.mark.parametrize(
    ("typed", "outside", "reason"),
    [
        ("1.9.0", [], "higher than 1.9.0"),
        ("v2", [], "three numbers"),
        ("2.0.0", ["/srv/labs"], "/srv/labs would be archived"),
    ],
)
def test_a_refused_release_changes_nothing(code, typed, outside, reason, monkeypatch, capsys):
    monkeypatch.setattr(catalog, "__path__", [*catalog.__path__, *outside])
    with pytest.raises(SystemExit):
        release.main([typed])
    assert reason in capsys.readouterr().err
    assert list_archives() == [] and "1.9.0" in release.VERSION_FILE.read_text()


def test_an_own_lab_stored_for_an_old_engine_is_not_replaced_by_newer_code(db, monkeypatch):
    monkeypatch.setattr(releases, "own_labs", lambda: {"shop": 1})
    owner = User.objects.create_user("nora")
    Run.objects.create(
        owner=owner, lab="shop", lab_version=1, engine_version=2, seed=1, parameters={}
    )
    stored = LabArchive.objects.create(engine_version=2, labs={"shop": 1}, data=b"as it was")
    versions.archive_own_labs()
    assert LabArchive.objects.get(engine_version=2) == stored


def test_archives_leave_out_pictures_and_cards(tmp_path):
    for name in "lab.py", "queue.js", "card.yaml", "card.svg":
        (tmp_path / name).touch()
    assert list(archive.read_folder(tmp_path, "catalog/shop")) == ["catalog/shop/lab.py"]


def test_the_command_shows_its_version():
    shown = subprocess.check_output(command_line("--version"), text=True)
    assert shown == f"Academy {version.VERSION}\n"
