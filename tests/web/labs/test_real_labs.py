"""Real labs in the site: who gets a cluster, the queue, quizzes and lectures. No server starts."""

import json
import uuid
from datetime import timedelta

import pytest
from django.utils import timezone

from academy.lectures.models import Lecture
from academy.operations.launch import site_programs
from academy.operations.launch.errors import LaunchError
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import GradeEvent
from labs import runs
from labs.models import Recording, Run
from labs.real.journal import Journal
from labs.real.systems.etcd.lab import LAB
from labs.replay import challenges as verdicts
from labs.runs import real_queue, recordings
from labs.runs.rights import Rights, rights
from labs.sandbox.jail import Availability
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import quiz_of

pytestmark = pytest.mark.django_db
QUESTION = """\
:::{question} q-real
:type: challenge
:points: 2
:concepts: majority
:why: Because.
:lab: etcd
:challenge: read-the-past
Make it so.
:::
"""


@pytest.fixture(autouse=True)
def ready(site_settings, monkeypatch):
    monkeypatch.setattr(real_queue, "status", lambda: Availability("server"))


def start(client, slug="etcd", **asked):
    return client.post(f"/labs/{slug}/runs/", json.dumps(asked), content_type="application/json")


def record(run, missed=3, at_s=0):
    """A recording in which a read had missed so many writes."""
    journal = Journal(LAB, {})
    journal.began_ns -= at_s * 10**9
    journal.report("etcd-1", "stale_read", key="a", revision=1, latest=1 + missed)
    recordings.record(run, [journal.cut_chunk()])


def heal(user, run):
    run.refresh_from_db()
    given = {"revision": run.revision, "at_us": 0, "action": "heal", "args": {}, "branch": False}
    return runs.append(user, run.pk, client_id=uuid.uuid4(), **given)


@pytest.mark.quick
def test_guests_get_a_cluster_only_where_the_site_allows_it(client, settings, django_user_model):
    settings.REAL_LABS_FOR_GUESTS = False
    assert start(client).json()["text"] == real_queue.NOT_FOR_GUESTS
    assert real_queue.NOT_FOR_GUESTS in client.get("/labs/etcd/").text
    assert not django_user_model.objects.exists()
    assert start(client, "raft").status_code == 201
    assert start(client).json()["text"] == real_queue.NOT_FOR_GUESTS, "now as a guest"
    settings.REAL_LABS_FOR_GUESTS = True
    assert start(client).status_code == 201


@pytest.mark.quick
def test_without_a_jail_nothing_starts_and_the_page_has_the_reason(alice, as_user, monkeypatch):
    monkeypatch.setattr(real_queue, "status", lambda: Availability(None, "No namespaces."))
    assert start(as_user(alice)).json()["text"] == "No namespaces."
    with pytest.raises(runs.RunRequestRefused, match="No namespaces"):
        runs.create(alice, "etcd")
    assert not Run.objects.exists()
    assert 'data-why-not="No namespaces."' in as_user(alice).get("/labs/etcd/").text
    assert as_user(alice).get("/labs/etcd/recordings/quorum/").json()[0]["index"] == 1
    for path in (
        "etcd/recordings/other",
        "raft/recordings/quorum",
        "etcd/beginning",
        "etcd/source",
    ):
        assert as_user(alice).get(f"/labs/{path}/").status_code == 404


def test_a_real_lab_is_never_simulated_and_no_other_gets_a_cluster(alice, as_user):
    for slug, host in (("etcd", "simulator"), ("etcd", "wall_clock"), ("raft", "real")):
        assert start(as_user(alice), slug, host=host).status_code == 400
    run = runs.create(alice, "etcd")
    for path in ("share", "seeds"):
        answer = as_user(alice).post(
            f"/runs/{run.pk}/{path}/", "{}", content_type="application/json"
        )
        assert answer.status_code == 400
    assert as_user(alice).get(f"/runs/{run.pk}/export/").status_code == 302
    assert as_user(alice).get("/runs/").status_code == 200


def test_the_queue_is_in_order_has_one_place_for_each_user_and_is_bounded(person, monkeypatch):
    ana, ben, eva = map(person, ("ana", "ben", "eva"))
    first, second, third = (runs.create(one, "etcd") for one in (ana, ben, ana))
    assert [real_queue.keep_place(one.pk) for one in (first, second, third)] == [None, 1, 2]
    assert recordings.current(first.pk).ending == real_queue.REPLACED
    monkeypatch.setattr(real_queue, "WAITING_MAX", 2)
    with pytest.raises(runs.RunRequestRefused, match="already waiting"):
        runs.create(eva, "etcd")
    Recording.objects.filter(pk=second.pk).update(deadline=timezone.now())  # Ben has left
    assert [real_queue.keep_place(one.pk) for one in (second, third)] == [None, 1]


@pytest.mark.parametrize(
    ("age_s", "silence_s", "wait_s"),
    [(None, None, 10), (0, None, 300), (150, None, 30), (400, 10, 170), (880, 0, 20)],
    ids=["none runs", "just begun", "left", "in use", "nearly out of time"],
)
def test_the_wait_follows_the_cluster_that_is_running(person, age_s, silence_s, wait_s):
    now, ago = timezone.now(), lambda seconds: now - timedelta(seconds=seconds)
    if age_s is not None:
        run = runs.create(person("ana"), "etcd")
        Recording.objects.filter(pk=run.pk).update(begun=True, begun_at=ago(age_s))
    if silence_s is not None:
        run.commands.create(seq=1, at_us=0, action="kill")
        run.commands.update(created_at=ago(silence_s))
    first, second = map(real_queue.estimate_wait_s, (1, 2))
    assert (first, second) == pytest.approx((wait_s, wait_s + 300), abs=9)


def test_the_owner_alone_acts_for_15_minutes_and_staff_watch(
    alice, bob, instructor, taught, as_user
):
    taught(alice, bob)
    run = runs.create(alice, "etcd")
    Recording.objects.filter(pk=run.pk).update(until_us=890_000_000)
    assert heal(alice, run).at_us == 890_000_000
    for other in (bob, instructor):
        with pytest.raises(runs.RunRequestRefused, match="not yours"):
            heal(other, run)
        assert as_user(other).post(f"/runs/{run.pk}/end/").status_code == 404
    assert as_user(bob).get(f"/runs/{run.pk}/").status_code == 404
    assert as_user(instructor).get(f"/runs/{run.pk}/").status_code == 200
    as_user(alice).post(f"/runs/{run.pk}/end/")
    with pytest.raises(runs.RunRequestRefused, match="recording"):
        heal(alice, run)


@pytest.mark.parametrize(("missed", "at_s", "points"), [(3, 0, 2), (2, 0, 0), (3, 600, 0)])
def test_a_quiz_grades_the_recording_as_it_was_when_the_attempt_ended(
    alice, as_user, lesson_source, missed, at_s, points
):
    revisions.take_file(lesson_source(extra=quiz_of(QUESTION)))
    attempt = lifecycle.begin(alice, Quiz.objects.get(), None)
    item = attempt.items.get()
    run = challenges.begin(item, alice)
    assert verdicts.verify(run, "read-the-past").outcome == "unfinished"
    heal(alice, run)
    record(run, missed, at_s)
    assert str(run.pk) in as_user(alice).get(f"/attempts/{attempt.pk}/1/lab/").text
    registered, until = {run.pk}, timezone.now() + timedelta(seconds=60)
    kept = json.loads(json.dumps(verdicts.sealed(run.pk, registered, alice, item.dealt, until)))
    verdict = verdicts.verified(verdicts.unsealed(kept, item.dealt), "read-the-past")
    assert verdict.met == bool(points)
    if not at_s:
        lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
        run.delete()
        marks.grade(attempt.pk)
        assert GradeEvent.objects.get().points == points


def test_an_instructor_presents_a_cluster_or_a_copy_of_a_recording(
    instructor, alice, taught, as_user
):
    address = f"/classes/{taught(alice).pk}/lecture/"
    own = runs.create(instructor, "etcd")
    record(own)
    as_user(instructor).post(f"{address}begin/", {"what": own.pk})
    shown = Lecture.objects.get().run
    assert recordings.frames(shown.pk) == recordings.frames(own.pk) != []
    assert (rights(alice, shown), rights(alice, own)) == (Rights(view=True), Rights())
    copied = as_user(alice).post(f"/runs/{shown.pk}/copy/", "{}", content_type="application/json")
    assert copied.status_code == 400
    as_user(instructor).post(f"{address}begin/", {"what": "etcd/free"})
    assert real_queue.keep_place(Lecture.objects.get().run_id) == 1
    assert "player/real.js" in as_user(alice).get(address).text


def test_the_number_of_clusters_is_a_setting_of_up():
    assert "real" in site_programs.workers({})
    assert "real" not in site_programs.workers({"REAL_CLUSTERS": "0"})
    with pytest.raises(LaunchError, match="REAL_CLUSTERS must be a number"):
        site_programs.workers({"REAL_CLUSTERS": "many"})
