"""Fills a site that has lesson 9.5 with a class that follows a plan. It works at commit ece786c4.

- Alice has read two pages, answered a quiz, sent a Go module with her token and been on call.
- Bob's answers were not recognised, he is in the middle of a night, and he follows another route.
- Cleo is still working on the quiz.

The plan begins in 2099, so nothing expires.
"""

import tempfile
import uuid
from datetime import UTC, date, datetime
from pathlib import Path
from unittest import mock

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exercises.models import Submission
from academy.jobs.models import Job
from academy.oncall.models import Shift
from academy.operations.testing.go_toolchain import run_with_go
from academy.planning import editing
from academy.planning.terms import load_term
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt
from academy.runtime.paths import ROOT
from labs import runs
from labs.exercises import registry, starters
from labs.live import sandbox_workers
from labs.sandbox.jail import availability
from labs.studio.incidents import judge
from lessons.routes.files import list_routes
from tests.job_cases import work_off

PASSWORD = "a window seat on the night train"  # of accounts that exist nowhere else
settings.ALLOWED_HOSTS = ["*"]


def post(user, address, fields, **options):
    client = Client()
    client.force_login(user)
    answer = client.post(address, fields, **options)
    assert answer.status_code < 400 or answer.status_code == 422 and "/draft/" in address, (address, answer.text)
    return answer


def work():
    for queue in ("live", "grading", "sandbox", "default", "grading"):
        work_off(queue)
    sandbox_workers.announce(availability())


ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo = (User.objects.create_user(name, password=PASSWORD) for name in ("alice", "bob", "cleo"))
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
for student in (alice, bob, cleo):
    members.join_by_code(student, school.join_code)

# The plan, with a holiday in whose week the clocks change
plan = f"/classes/{school.pk}/plan/"
weeks = editing.start(school, list_routes()["short-term"], date(2099, 3, 16), 4).weeks
post(ines, plan, {"do": "graded", "keys": ["quiz:estimates", "quiz:final", "exercise:echo", "incident:first-night"]})
post(ines, plan, {"do": "optional", "keys": ["lab:balancing"]})
post(ines, f"{plan}add/?week={weeks[3].pk}", {"name": "Project report"})
editing.set_dates(school, "page:9.5/replicas", None, None, datetime(2099, 3, 19, 12, tzinfo=UTC))
post(ines, plan, {"do": "holiday", "week": weeks[1].pk})
assert sum(bool(entry.schedule) for entry in load_term(school).entries) == 4
with mock.patch("academy.classes.codes.new_token", return_value="the-calendar-of-alice"):
    post(alice, "/calendar/", {})
post(bob, "/path/routes/", {"route": "short-term"})

# Reading
for student, sections in ((alice, ["load", "replicas"]), (bob, ["load"])):
    read = {"9.5": {"sections": sections, "guides": ["slow-one-server"]}}
    post(student, "/progress/read/", {"lessons": read, "at": {"lesson": "9.5", "section": sections[-1]}}, content_type="application/json")


# The quiz
def take(student, **typed):
    post(student, "/quizzes/estimates/begin/", {"class": school.pk})
    attempt = Attempt.objects.get(user=student, quiz__name="estimates")
    for name, text in typed.items():
        item = attempt.items.get(question_version__question__uid=f"q-{name}")
        fields = {f"q{item.slot}-value": text, f"q{item.slot}-rev": item.draft_rev, "event": uuid.uuid4()}
        post(student, f"/attempts/{attempt.pk}/{item.slot}/draft/", fields)
    return attempt


for attempt in (
    take(alice, day="86400", timeout="1,5", availability="98,015", law="little's LAW", quorum="Quorum"),
    take(bob, day="86,400", timeout="3/2", availability="98", law="Little’s Law", quorum="Quorum."),
):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
take(cleo, day="86400 s", timeout="1,5", availability="98,015", law="Little's law")
work()

# A Go module, sent as `exercise submit` does
with mock.patch("academy.classes.codes.new_token", return_value="the-token-of-alice"):
    post(alice, "/accounts/tokens/", {"name": "Laptop"})
with tempfile.TemporaryDirectory() as name:
    folder = Path(name)
    sources = starters.files(registry.find("echo"), "go") | {"main.go": (ROOT / "tests/exercises/go/echo.go").read_text()}
    for path, text in sources.items():
        (folder / path).parent.mkdir(exist_ok=True)
        (folder / path).write_text(text)
    run_with_go(starters.LANGUAGES["go"].build, folder)
    laptop = Client(headers={"Authorization": "Bearer academy_the-token-of-alice"})
    for to in ("practice", f"class-{school.pk}"):
        files = [SimpleUploadedFile(one, (folder / one).read_bytes()) for one in ("node.wasm", "main.go")]
        answer = laptop.post(laptop.post("/exercises/echo/submit/", {"to": to}).json()["path"], {"files": files})
        assert answer.status_code == 200, answer.text
        work()
assert [one.verdict["outcome"] for one in Submission.objects.all()] == ["holds", "holds"]

# Alice's graded night with its post-mortem, and Bob's after its first turn
for student in (alice, bob):
    post(student, "/quizzes/incident_first-night/begin/", {"class": school.pk}, follow=True)
    work()
hers, his = (Shift.objects.get(user=one) for one in (alice, bob))
variant = hers.variant
amplifier = variant.incident.amplifier
post(alice, f"{hers.get_absolute_url()}act/", {"turn": 0, "what": "set", f"{amplifier.of}.attempts": "2"})
post(bob, f"{his.get_absolute_url()}act/", {"turn": 0, "what": "wait"})
work()
labels = {one: label for label, one in judge.list_amplifiers(variant.design).items()}
post(alice, f"{hers.get_absolute_url()}post-mortem/", {"trigger": variant.trigger, "amplifier": labels[amplifier], f"{amplifier.of}.attempts": "2"})
work()
hers.refresh_from_db()
assert hers.verdict["diagnosis"], hers.verdict

# Runs of the versions that are new in this release
for slug in ("balancing", "storage"):
    run = runs.create(alice, slug, place=f"lab:{slug}")
    node = next(id for id, one in runs.lab(slug).setup(run.parameters).nodes.items() if one.kind == "server")
    runs.append(alice, run.pk, client_id=uuid.uuid4(), revision=run.revision, at_us=2_000_000, action="crash", args={"node": node}, branch=False)
for slug in ("broadcast", "consumer"):
    exercise = registry.find(slug)
    post(alice, f"/exercises/{slug}/save/", {"source": exercise.reference.text, "run": exercise.tests[0].name})
    work()
    assert Submission.objects.get(slug=slug).verdict["outcome"] == "ran"
assert not Job.objects.exists(), list(Job.objects.all())
