"""A backup and an exported run of commit 6c0907c can be taken in, and nothing of them is lost."""

import json
import subprocess
import sys

import pytest

from academy.runtime.paths import ROOT
from tests.compatibility.kept_rows import count_kept_rows

pytestmark = pytest.mark.slow

DIGEST = "bcb0c24d4e4304582c25f37fe4acbdd1"  # of the first 20 seconds of the exported run
VISIT = """
from django.conf import settings
from django.test import Client
settings.ALLOWED_HOSTS = ["*"]
plain = "django.contrib.staticfiles.storage.StaticFilesStorage"
settings.STORAGES["staticfiles"] = {"BACKEND": plain}
def pages(name, *addresses):
    client = Client()
    assert client.login(username=name, password="a window seat on the night train"), name
    for address in addresses:
        print("page", client.get(address).status_code, address)
pages("ines", "/classes/", "/classes/1/", "/classes/1/gradebook/", "/classes/1/quizzes/1/attempts/",
      "/classes/1/insight/1/", "/classes/2/gradebook/", "/admin/lessons/lesson/1/change/",
      "/quizzes/check-9-2/")  # private, because the first class is still taking it
pages("alice", "/lessons/9.2/", "/classes/2/marks/", "/runs/", "/accounts/data/")
"""


def test_a_restored_site_has_every_row_and_shows_its_pages(made, manage, empty_database, tmp_path):
    (tmp_path / "local").mkdir()
    site = {"DATABASE_URL": empty_database, "ACADEMY_LOCAL": str(tmp_path / "local")}
    code, said = manage("restore", made / "site.backup", **site)
    assert code == 0, said

    assert count_kept_rows(made / "site.backup", empty_database) == 316

    code, said = manage("shell", "-v0", "-c", VISIT, **site)
    assert code == 0, said
    shown = [line for line in said.splitlines() if line.startswith("page ")]
    assert len(shown) == 12
    assert [line for line in shown if not line.startswith("page 200 ")] == []


def test_an_exported_run_is_imported_and_gives_the_same_digest(
    made, client, django_user_model, tmp_path
):
    client.force_login(django_user_model.objects.create_user("nora"))
    with (made / "run.json").open("rb") as file:
        answer = client.post("/runs/import/", {"file": file})
    assert answer.status_code == 302
    exported = client.get(f"{answer.url}export/").content
    assert json.loads(exported) == json.loads((made / "run.json").read_bytes())

    run, script = json.loads(exported), tmp_path / "script.json"
    lines = [{"at": f"{one.pop('at_us') / 1e6}s", **one} for one in run["commands"]]
    script.write_text(json.dumps(lines))
    command = [sys.executable, "-m", "labs.catalog", run["lab"], "--scenario", run["scenario"]]
    command += [f"--param={name}={json.dumps(value)}" for name, value in run["parameters"].items()]
    command += ["--seed", str(run["seed"]), "--script", str(script), "--until", "20s", "--digest"]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert done.stdout.strip() == DIGEST, done.stderr
