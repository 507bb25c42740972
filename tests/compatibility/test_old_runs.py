"""Runs that an earlier release exported play as they did then: in a terminal and on the site."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.runtime.paths import ROOT
from labs import catalog, releases, runs
from labs.engine.commands import Command
from labs.live import stream, worker
from labs.live.stream import Cursor
from labs.models import Run
from labs.releases import installed, release, replay
from labs.runs import files
from labs.runs.spec import played
from tests.lab_page import log_in, player, scrub, show_panel, until
from tests.tiers import sample

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
EXPECTED = {
    f"{commit}/{slug}": expected
    for commit in ("6c0907c", "7ac5106", "50c7fcea", "ece786c4")
    for slug, expected in json.loads(
        (HERE / f"made_with_{commit}/runs/expected.json").read_text()
    ).items()
    if slug not in ("bakery", "ferry")  # not labs of the project; see test_upgraded_site.py
}


def file_of(name):
    commit, slug = name.split("/")
    return HERE / f"made_with_{commit}/runs/{slug}.json"


def replayed(capsys, file, *options):
    code = replay.main([str(file), "--until", "6s", *options], "replay")
    said = capsys.readouterr()
    return code, (said.out + said.err).splitlines()


@pytest.mark.parametrize("name", EXPECTED)
def test_replay_gives_the_digest_of_the_release(name, capsys):
    assert replayed(capsys, file_of(name), "--digest") == (0, [EXPECTED[name]["digest"]])


@pytest.mark.quick
@pytest.mark.parametrize("name", ["6c0907c/raft", "6c0907c/sharding", "7ac5106/locks"])
def test_replay_gives_the_verdicts_of_the_release(name, capsys):
    _, lines = replayed(capsys, file_of(name))
    verdicts = [line for line in lines if line.startswith(("holds ", "VIOLATED ", "unknown "))]
    assert verdicts == EXPECTED[name]["verdicts"] != []


def test_the_command_needs_no_site(tmp_path):
    command = [sys.executable, ROOT / "manage.py", "replay", file_of("6c0907c/raft")]
    done = subprocess.run(
        [*command, "--until", "6s", "--digest"],
        env={"ACADEMY_LOCAL": str(tmp_path / "none"), "ACADEMY_PYTHON": "system"},
        capture_output=True,
        text=True,
    )
    assert done.stdout == EXPECTED["6c0907c/raft"]["digest"] + "\n", done.stderr
    assert not (tmp_path / "none").exists()


@pytest.mark.quick
@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"lab_version": 3}, "needs version 3 of the lab 'raft'"),
        ({"lab": "nothing"}, "no installed release has"),
        ({"parameters": {"nodes": 400}}, "400"),
        ({"commands": [{"at_us": 1, "action": "dance"}]}, "Command 1: There is no action"),
        ({"format": "other"}, "This is not the file of a run"),
    ],
)
def test_replay_says_why_it_cannot_play_a_file(change, words, capsys, tmp_path):
    file = tmp_path / "run.json"
    file.write_text(json.dumps(json.loads(file_of("6c0907c/raft").read_text()) | change))
    code, (line,) = replayed(capsys, file)
    assert code == 2 and words in line


@pytest.mark.quick
def test_code_is_never_imported_from_a_folder_that_others_can_write_to(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    usual = release.make_private_folder()
    usual.chmod(0o777)
    assert release.make_private_folder() != usual


def digest_of(lab, scenario, script):
    engine = releases.begin(lab, scenario.parameters, scenario.seed)
    lines = sorted([*scenario.script, *script], key=lambda line: line[0])
    log = [Command(seq, *line) for seq, line in enumerate(lines, 1)]
    for _ in played(engine, log, 4_000_000):
        pass
    return engine.digest


@pytest.mark.slow
@pytest.mark.parametrize(
    "slug", [*catalog.slugs(), *(s for s in installed.versions() if "bug-" in s)]
)
def test_a_lab_that_keeps_its_version_computes_what_its_archive_does(slug):
    """If this fails, raise the lab's version and run `python -m labs.releases --freeze`."""
    lab = installed.lab(slug)
    archives = [one for one in releases.shipped() if one.labs.get(slug) == lab.version]
    for archive in archives[:1]:
        frozen = archive.lab(slug)
        assert frozen is not lab
        for scenario in frozen.scenarios[:3]:
            steps = [(1_000_000, step.action, step.args) for step in frozen.steps[:1]]
            assert digest_of(lab, scenario, steps) == digest_of(frozen, scenario, steps)


@pytest.fixture
def imported(db):
    user = User.objects.create_user("nora")
    return lambda name: files.read(user, file_of(name).read_bytes())


@pytest.mark.parametrize("name", ["6c0907c/caching", "7ac5106/balancing"])
def test_a_worker_resumes_an_old_run_from_its_checkpoints(name, imported):
    run = imported(name)
    for until_us in (2_000_000, 6_000_000):
        worker.simulate(run.pk, until_us, Cursor(), run.revision)
    assert json.loads(stream.frame_holding(run.pk, 5_999_999))["digest"] == EXPECTED[name]["digest"]


def test_the_source_beside_an_old_run_is_that_of_its_version(imported, client):
    run = imported("6c0907c/raft")
    client.force_login(run.owner)
    source = client.get(client.get(f"/runs/{run.pk}/").context["source_url"])
    assert source.json()["version"] == 2 and source.json()["handlers"]["server"]["messages"]
    assert releases.package_of(runs.lab_of(run)) not in source.text
    assert client.get("/labs/raft/source/?version=3&engine=2").status_code == 404
    assert client.get("/labs/exercise-echo/source/?version=1&engine=2").status_code == 404


def watched(page, live_site, run):
    """Opens the run, and gives the list that gathers the errors of its scripts."""
    errors = []
    page.on("pageerror", lambda error: errors.append(error.stack))
    log_in(page, live_site, run.owner)
    page.goto(f"{live_site}/runs/{run.pk}/")
    until(page, "p.session.greeted")
    return errors


WATCHED = [
    "7ac5106/studio",
    "7ac5106/autoscale",
    "6c0907c/raft",
    "6c0907c/caching",
    "6c0907c/sharding",
]


@pytest.mark.parametrize("name", sample(WATCHED))
def test_an_old_run_is_watched_and_scrubbed_with_all_its_panels(name, page, live_site, imported):
    frames = []
    page.on(
        "websocket", lambda socket: socket.on("framereceived", lambda text: frames.append(text))
    )
    errors = watched(page, live_site, imported(name))
    expect(page.get_by_text("an earlier version of the lab")).to_be_visible()
    player(page, "p.transport.pause()")
    for moment_s in (5.99, 1, 5.99):
        scrub(page, moment_s)
    assert EXPECTED[name]["digest"] in {json.loads(frame).get("digest") for frame in frames}
    for title in page.locator("lab-run [role=tab]").all_text_contents():
        show_panel(page, title)
        expect(page.get_by_role("tab", selected=True)).to_have_text(title)
    assert errors == []


def test_an_old_run_takes_commands_and_a_new_one_has_the_current_lab(page, live_site, imported):
    run = imported("6c0907c/raft")
    watched(page, live_site, run)
    act = "p.session.act({action: 'heal', args: {}, at_us: 90_000_000})"
    assert player(page, act)["ok"]
    assert Run.objects.get().revision == run.revision + 1
    with page.expect_event("load"):
        player(page, "p.runs.startAgain({})")
    until(page, f"p.lab.version === {catalog.find('raft').version} && p.session.greeted")
    expect(page.get_by_text("an earlier version of the lab")).to_be_hidden()
