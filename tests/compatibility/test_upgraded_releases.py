"""The site of each numbered release is upgraded, and keeps what was new in it."""

import hashlib
import json
import zipfile
from pathlib import Path

import psycopg
import pytest

from academy.operations.archive import keys
from academy.runtime.paths import ROOT
from tests.compatibility.kept_rows import count_kept_rows
from tests.compatibility.restored_site import ask

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent


def check_survey(site, made, module):
    expected = json.loads((made / "expected.json").read_text(encoding="utf-8"))
    assert ask(site, ROOT, module, found="survey()")["found"] == expected


@pytest.mark.parametrize(
    ("release", "module"),
    [
        ("0.4.0", "upgraded_exam"),
        ("0.5.0", "upgraded_room"),
        ("0.6.0", "upgraded_course"),
        ("0.7.0", "upgraded_slides"),
        ("0.8.0", "upgraded_shop"),
    ],
)
def test_a_site_keeps_what_was_new_in_its_release(release, module, site, empty_database):
    made = HERE / f"made_with_{release}"
    site(ROOT, "restore", made / "site.backup")
    count_kept_rows(made / "site.backup", empty_database)
    with (
        zipfile.ZipFile(made / "site.backup") as archive,
        psycopg.connect(empty_database) as server,
    ):
        seeds = server.execute("SELECT value FROM academy_seedkey WHERE purpose = 'printed quiz'")
        own = hashlib.sha256(b"printed quiz" + archive.read("secret_key")).digest()
        assert seeds.fetchone() == (own,), "this machine has another SECRET_KEY"
        unindexed = "SELECT uid FROM lessons_question WHERE fingerprint = '' OR pages = '[]'"
        assert not server.execute(f"{unindexed} AND lesson_id IS NOT NULL").fetchall()
    check_survey(site, made, module)


@pytest.mark.parametrize(
    ("release", "module"), [("0.9.0", "upgraded_night"), ("0.10.0", "upgraded_homework")]
)
def test_a_site_with_encrypted_secrets_keeps_what_was_new_in_its_release(
    release, module, site, empty_database
):
    """The restored site runs with the tests' SECRET_KEY, so its seeds need their stored keys."""
    made = HERE / f"made_with_{release}"
    site(ROOT, "restore", made / "site.backup", "--secret-key", made / "secret_key")
    with zipfile.ZipFile(made / "site.backup") as archive:
        _, secrets = keys.unlock_with(archive, made / "secret_key")
    count_kept_rows(made / "site.backup", empty_database, encrypted=secrets.columns)
    check_survey(site, made, module)
