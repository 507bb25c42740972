"""What people see on the site of `made_with_ece786c4/`, and what happens when they carry on.

`test_upgraded_terms.py` runs `survey` in `manage.py shell`, and compares the result with what
the same functions reported on that commit.
"""

import json
import traceback
import uuid
from pathlib import Path

import icalendar
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from academy.classes.models import SchoolClass
from academy.exercises.models import Submission, Version
from academy.gradebook import consistency
from academy.learning import paths
from academy.oncall.models import Shift
from academy.planning.terms import load_term
from academy.quizzes.attempts import lifecycle
from labs import runs
from labs.live import sandbox_workers, stream, worker
from labs.live.stream import Cursor
from labs.models import Run
from labs.runs import recordings
from labs.sandbox.jail import availability
from lessons.models import Lesson
from lessons.progress import tracking
from tests.compatibility.upgraded_site import client_of
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import CLASS, attempts, get, page, points, table, user
from tests.job_cases import work_off

RUNS = Path(__file__).with_name("made_with_ece786c4") / "runs"
STUDENTS = ("alice", "bob", "cleo")


def plan():
    get("ines", f"{CLASS}plan/")
    get("alice", CLASS)
    return [
        {
            "days": [str(week.first_day), str(week.due_at), week.is_holiday],
            "entries": [
                f"{one.key} {'graded' if one.schedule else one.status} "
                f"from {one.opens_at} to {one.due_at} or {one.closes_at}"
                for one in week.entries
            ],
        }
        for week in load_term(SchoolClass.objects.get()).weeks
    ]


def calendar():
    """The time of each event by its UID, at the address to which Alice has subscribed."""
    feed = Client().get("/calendar/feed/the-calendar-of-alice/deadlines.ics")
    events = icalendar.Calendar.from_ical(feed.content).walk("VEVENT")
    return {str(event["uid"]): str(event["dtstart"].dt) for event in events}


def routes_and_progress():
    def look(name):
        get(name, "/path/")
        path = paths.Path(user(name))
        guides = tracking.load_reading(user(name), Lesson.objects.get()).guides
        return {
            "route": path.route.title,
            "steps": [f"{one.kind} {one.name}" + " done" * path.is_done(one) for one in path.steps],
            "guides": [one.title for one in guides if one.done],
        }

    get("ines", f"{CLASS}progress/")
    return {name: look(name) for name in STUDENTS}


def marks():
    """Bob's answers keep the marks that they got, whatever a later release would give them."""
    for attempt in attempts().values():
        get(attempt.user.username, f"/attempts/{attempt.pk}/")
    return {
        "points": {name: points(attempt) for name, attempt in attempts().items()},
        "table": table(f"{CLASS}gradebook/grades.csv"),
        "differences": consistency.check_class(SchoolClass.objects.get()).differences,
    }


def debrief():
    shift = Shift.objects.get(user__username="alice")
    shown = get("ines", shift.get_absolute_url())
    get("alice", shift.get_absolute_url())
    return {
        "has_explanation": shift.variant.incident.debrief.report in shown.text,
        "marks": {name: shift.verdict[name]["mark"] for name in ("restoration", "diagnosis")},
    }


def watch(run):
    """Its version, and the digest of a recording's end or of another run's sixth second."""
    get(run.owner.username, f"/runs/{run.pk}/")
    if run.recorded:
        frame = recordings.frames(run.pk)[-1]
    else:
        worker.simulate(run.pk, 6_000_000, Cursor(), run.revision)
        frame = stream.frame_holding(run.pk, 5_999_999)
    return [runs.lab_of(run).version, json.loads(frame)["digest"]]


def stored_runs():
    return {run.lab: watch(run) for run in Run.objects.all()}


# The functions from here on change the site.


def exported_runs():
    def send(file):
        fields = {"file": SimpleUploadedFile(file.name, file.read_bytes())}
        client_of(user("bob")).post("/runs/import/", fields)
        return Run.objects.filter(owner__username="bob").latest("created_at")

    files = (one for one in sorted(RUNS.iterdir()) if one.name != "expected.json")
    return {file.name: watch(send(file)) for file in files}


def open_attempt():
    """Cleo finds her drafts, and hands them in as they are."""
    attempt = attempts()["cleo/estimates"]
    fields = page("cleo", f"/attempts/{attempt.pk}/").select("input[name$='-value']")
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    work_off("grading")
    return {"drafts": sorted(one.get("value", "") for one in fields), "points": points(attempt)}


def open_night():
    """Bob waits for another turn."""
    address = Shift.objects.get(user__username="bob").get_absolute_url()
    before = get("bob", address).context["clock"]
    client_of(user("bob")).post(f"{address}act/", {"turn": 1, "what": "wait"})
    work_off("live")
    return [before, get("bob", address).context["clock"]]


def go_module():
    """Alice opens her version, and has its stored module judged again."""
    version = Version.objects.get(slug="echo", item=None)
    editor = page("alice", "/exercises/echo/?practice").select_one("textarea[name=source]")
    has_source = "cluster.Start()" in editor.text
    sandbox_workers.announce(availability())
    client_of(user("alice")).post("/exercises/echo/save/", {"source": version.source, "run": ""})
    work_off("sandbox")
    judged = Submission.objects.filter(slug="echo", item=None)
    return {"has_source": has_source, "outcomes": [one.verdict["outcome"] for one in judged]}


def token():
    def ask(secret):
        client = Client(headers={"Authorization": f"Bearer {secret}"}, enforce_csrf_checks=True)
        node = SimpleUploadedFile("node.py", b"import cluster")
        fields = {"to": "practice", "key": uuid.uuid4(), "files": node}
        return client.post("/exercises/echo/hand-in/upload/", fields).status_code

    return {"hers": ask("academy_the-token-of-alice"), "another": ask("academy_another")}


def survey():
    """A failure is reported in place of its result, so that it fails only its own test."""
    found = {}
    for look in (
        plan,
        calendar,
        routes_and_progress,
        marks,
        debrief,
        stored_runs,
        exported_runs,
        open_attempt,
        open_night,
        go_module,
        token,
    ):
        try:
            found[look.__name__] = look()
        except Exception:
            found[look.__name__] = traceback.format_exc()
    return found
