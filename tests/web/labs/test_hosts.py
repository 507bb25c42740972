"""Who gets real processes, for how long, and which labs outside the catalogue the site shows."""

import json
import os
import signal
import time
import uuid
from pathlib import Path

import pytest

from labs import runs
from labs.exercises import registry
from labs.live import processes, quotas, sandbox_workers, stream, wall_clock, worker
from labs.models import Run
from labs.runs import copies, recordings
from labs.sandbox.jail import Availability

pytestmark = pytest.mark.django_db


@pytest.fixture
def people(django_user_model):
    return [django_user_model.objects.create_user(name) for name in ("alice", "bob", "charlie")]


def post(client, url, **body):
    return client.post(url, body, content_type="application/json")


def test_without_a_ready_worker_the_site_says_why(client, monkeypatch):
    monkeypatch.setattr(sandbox_workers, "status", lambda: Availability(None, "No Landlock."))
    assert "No Landlock." in client.get("/labs/raft/hosts/").json()["why_not"]
    for host in ("processes", "wall_clock"):
        assert "No Landlock." in post(client, "/labs/raft/runs/", host=host).json()["text"]
    for host in ("cloud", None, ["processes"]):
        assert post(client, "/labs/raft/runs/", host=host).status_code == 400
    assert not Run.objects.exists()


def test_slices_keep_their_processes_and_a_lost_one_is_replaced(people, monkeypatch, eventually):
    sandbox_workers.announce(Availability("A"))
    run = runs.create(people[0], "tickets", host=Run.Host.PROCESSES)

    def pid_after(until_us):
        worker.simulate(run.pk, until_us, stream.Cursor(), on_processes=True)
        frame = stream.frame_holding(run.pk, until_us - 1)
        return frame and json.loads(frame)["keyframe"]["processes"][0][2]

    first = pid_after(2_000_000)
    assert pid_after(4_000_000) == first
    os.kill(first, signal.SIGKILL)
    assert pid_after(8_000_000) is None
    with pytest.raises(runs.RunRequestRefused, match="lost a process"):
        processes.check_ready(run)
    monkeypatch.setattr(processes, "KEPT_S", 0)
    second = pid_after(8_000_000)
    assert second not in (None, first)
    eventually("the end of the idle process", lambda: not Path(f"/proc/{second}/cwd").exists())
    assert copies.share(people[0], run).host == Run.Host.SIMULATOR


def test_one_user_cannot_fill_the_sandbox_with_runs(people, monkeypatch):
    sandbox_workers.announce(Availability("A"))
    monkeypatch.setattr(quotas, "PROCESS_RUNS_MAX", 1)
    first, second = (runs.create(people[0], "raft", host=Run.Host.PROCESSES) for _ in range(2))
    processes.check_ready(first)
    with pytest.raises(runs.RunRequestRefused, match="the limit"):
        processes.check_ready(second)


def test_a_wall_clock_run_takes_real_time_obeys_commands_and_ends(people, monkeypatch):
    monkeypatch.setattr(wall_clock, "RUN_S", 1)
    run = wall_clock.create(people[0], "tickets")
    crash = {"at_us": 9_000_000, "action": "crash", "args": {"node": "s1"}, "branch": True}
    runs.append(people[0], run.pk, client_id=uuid.uuid4(), revision=0, **crash)
    began = time.monotonic()
    wall_clock.record(run.pk)
    assert time.monotonic() - began >= 1  # a busy machine only makes it longer
    recording = recordings.current(run.pk)
    assert (recording.until_us, recording.ending) == (1_000_000, wall_clock.TIME_IS_UP)
    assert [b"SIGKILL" in frame for frame in recordings.frames(run.pk)] == [False, True, True, True]
    with pytest.raises(runs.RunRequestRefused, match="is a recording"):
        runs.append(people[0], run.pk, client_id=uuid.uuid4(), revision=1, **crash)
    assert not copies.counts(run)


def test_wall_clock_runs_take_turns_and_only_the_owner_ends_one(client, people, monkeypatch):
    monkeypatch.setattr(wall_clock, "QUEUE_MAX", 2)
    alice, bob, charlie = people
    replaced, first, second = (wall_clock.create(user, "raft") for user in (bob, alice, bob))
    assert recordings.current(replaced.pk).ending == wall_clock.REPLACED
    with pytest.raises(runs.RunRequestRefused, match="the limit"):
        wall_clock.create(charlie, "raft")
    assert post(client, f"/runs/{first.pk}/end/").status_code == 302
    for user, status, waits in ((bob, 404, True), (alice, 200, False)):
        client.force_login(user)
        assert post(client, f"/runs/{first.pk}/end/").status_code == status
        assert wall_clock.must_wait(second.pk) is waits


def test_the_lab_of_an_exercise_is_only_for_recordings_and_has_no_source(client, people):
    lab = registry.find("echo").lab
    client.force_login(people[0])
    page = client.get(f"/runs/{recordings.create(people[0], lab, parameters={}, seed=1).pk}/")
    assert 'data-recorded="true"' in page.text
    assert "<table>" in page.text  # of its brief
    assert 'data-panel="source"' not in page.text
    assert post(client, f"/labs/{lab.slug}/runs/").status_code == 400
    for door in ("", "source/", "beginning/"):
        assert client.get(f"/labs/{lab.slug}/{door}").status_code == 404


def test_a_planted_bug_is_an_unlisted_lab_that_shows_its_node_alone(client):
    slug = next(iter(registry.bugs().values())).lab.slug
    run_id = uuid.UUID(post(client, f"/labs/{slug}/runs/").json()["run"])
    worker.simulate(run_id, 2_000_000, stream.Cursor())
    assert stream.top(run_id).index == 1
    assert client.get(f"/runs/{run_id}/").status_code == 200
    assert slug not in client.get("/practice/labs/").text
    files = client.get(f"/labs/{slug}/source/").json()["files"]
    assert [file["name"] for file in files] == ["node.py"]
