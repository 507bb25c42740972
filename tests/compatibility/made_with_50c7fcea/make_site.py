"""Fills a site that has lesson 9.4 with a class in the middle of its term. It works at commit 50c7fcea.

- Alice has an accommodation. She has handed in two quizzes, and her essay and her file are marked.
- Bob has handed in the same quizzes, and his essay and his file wait for their marks.
- Cleo is still working on both.
- Dan's time ran out in the third quiz, and his last answer came too late.
- Erin has an open invitation, and Jane came from the LMS.

Dates are in 2099, so nothing expires.
"""

import io
import threading
import time
import uuid
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from urllib.parse import parse_qsl, urlsplit
from unittest import mock

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.utils import timezone
from PIL import Image

from academy.accounts.models import User
from academy.classes import members, sections
from academy.classes.models import Invitation, SchoolClass
from academy.gradebook import categories, cell_values, columns
from academy.gradebook.models import Category
from academy.jobs.models import Job
from academy.lti import enrolment, grades
from academy.lti.models import Course, Score
from academy.lti.protocol import keys
from academy.planning import section_dates
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt
from labs import runs
from labs.live import real_clusters
from labs.models import Recording
from labs.runs import real_queue, recordings
from labs.sandbox.server.self_check import availability
from lessons import revisions
from lessons.authoring import drafts
from lessons.models import Lesson, Quiz
from lessons.outlines import shape
from tests.compatibility.upgraded_term import LMS, move_lms
from tests.job_cases import work_off
from tests.lti_platform import running_lms

PASSWORD = "a window seat on the night train"  # of accounts that exist nowhere else
SCRIPT = {"X-Requested-With": "fetch"}
settings.ALLOWED_HOSTS = ["*"]
settings.LTI_PRIVATE_HOSTS = ["localhost"]


def post(user, address, fields, status=None, **options):
    client = Client()
    client.force_login(user)
    answer = client.post(address, fields, **options)
    assert answer.status_code == status or (not status and answer.status_code < 400), (address, answer.text)
    return answer


def in_2099(month):
    return datetime(2099, month, 1, 12, tzinfo=UTC)


ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo, dan = (User.objects.create_user(name, password=PASSWORD) for name in ("alice", "bob", "cleo", "dan"))


# The lesson gets its files, and then a draft with a picture that only the draft shows.
def stored(kind, name, data):
    return post(ines, "/lessons/media/upload/", {"kind": kind, "file": SimpleUploadedFile(name, data)}).json()["name"]


def picture(name, colour):
    image, file = Image.radial_gradient("L").resize((48, 32)), io.BytesIO()
    Image.merge("RGB", [image.point(lambda value: value * part // 255) for part in colour]).save(file, "JPEG" if name.endswith("jpg") else "PNG")
    return stored("picture", name, file.getvalue())


DRAWING = b'<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><circle cx="10" cy="10" r="8"/></svg>'
BINARY = bytes(range(256))
files = f"""![A whiteboard](media:{picture("board.jpg", (255, 128, 0))} "The first design")

![One server](media:{stored("picture", "server.svg", DRAWING)})

Download [the handout](media:{stored("attachment", "handout.pdf", b"%PDF-1.7 handout " + BINARY)})."""
lesson = Lesson.objects.get(number="9.4")
source = lesson.published.source.replace("The photograph and the handout are added in the editor.", files)
source = source.replace("Why can an election fail?", f"Why can this election fail?\n\n![Five servers](media:{picture('servers.png', (0, 128, 255))})")
published = revisions.edit(lesson, source, author=ines, base=lesson.published.n, note="Add the pictures")
unfinished = f"\n## Not ready yet\n\nGrüße, 2 < 3 & <b>more</b> to come.\n\n![A sketch](media:{picture('sketch.png', (0, 255, 0))})\n"
drafts.save(lesson, ines, source + unfinished, base=published.n, saves=0, note="A section for next week")

# The class
school = members.open_class(ines, SchoolClass(name="Autumn term", time_zone="Europe/Berlin"))
monday, tuesday = sections.add(school, "Monday"), sections.add(school, "Tuesday")
place = {}
for student, section in ((alice, monday), (bob, tuesday), (cleo, tuesday), (dan, monday)):
    place[student] = members.join_by_code(student, school.join_code)[0]
    sections.move(section, [place[student].pk], into=True)
post(ines, f"/classes/{school.pk}/accommodations/{place[alice].pk}/", {"time_factor": "1.5", "extra_attempts": 1})
roster = "name,email,student number,section\nErin Example,erin@school.example,007,Tuesday\n"
post(ines, f"/classes/{school.pk}/roster/", {"text": roster, "do": "apply"})
with mock.patch("academy.classes.codes.new_token", return_value="the-link-of-erin"):
    post(ines, f"/classes/{school.pk}/invitations/links/", {})
Invitation.objects.update(token_expires_at=in_2099(1))


def set_quiz(name, **rules):
    rules |= {"due_at": in_2099(2), "closes_at": in_2099(3)}
    return scheduling.set_quiz(school, Quiz.objects.get(name=name), rules=rules, points=Decimal(10), weight=Decimal(1))


in_order, shuffled = set_quiz("in-order", shuffle=False), set_quiz("shuffled", shuffle=True)
timed = set_quiz("timed", time_limit_s=1200)
section_dates.change(in_order, tuesday, {"opens_at": None, "due_at": in_2099(4), "closes_at": in_2099(5)})
talk = columns.add(school, title="Talk", points=Decimal(20), weight=Decimal(1))
quizzes = [one.pk for one in school.columns.exclude(schedule=None)]
categories.save(Category(school_class=school), name="Quizzes", weight=Decimal(70), drop_lowest=1, columns=quizzes)
categories.save(Category(school_class=school), name="Talks", weight=Decimal(30), drop_lowest=0, columns=[talk.pk])


# The attempts
def item_of(attempt, uid):
    return attempt.items.get(question_version__question__uid=uid)


def save(attempt, uid, status=200, **fields):
    item = item_of(attempt, uid)
    fields = {f"q{item.slot}-{name}": value for name, value in (fields | {"rev": item.draft_rev}).items()}
    post(attempt.user, f"/attempts/{attempt.pk}/{item.slot}/draft/", fields | {"event": uuid.uuid4()}, status)


def take(student, schedule, votes, which, essay=""):
    attempt = lifecycle.begin(student, schedule.quiz, school)
    save(attempt, f"q-{schedule.quiz.name}-votes", choice=votes)
    save(attempt, f"q-{schedule.quiz.name}-which", choice=list(which))
    if essay:
        save(attempt, "q-essay", text=essay)
        file = SimpleUploadedFile(f"Wahl für {student}.pdf", f"%PDF-1.7 {student} ".encode() + BINARY)
        post(student, f"/attempts/{attempt.pk}/{item_of(attempt, 'q-upload').slot}/upload/", {"file": file}, headers=SCRIPT)
    else:
        save(attempt, "q-pairs", **{"pair-raft": "log", "pair-ring": "none"})
    return attempt


def hand_in(attempt):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    work_off("grading")
    return attempt


def mark(attempt, uid, fields):
    post(ines, f"/classes/{school.pk}/quizzes/{in_order.pk}/questions/{uid}/{item_of(attempt, uid).pk}/", fields)


marked = hand_in(take(alice, in_order, "b", "abe", "The vote is <b>split</b>, 2*2*1.\n\nA new term begins – später."))
mark(marked, "q-essay", {"score-cause": "3", "score-fix": "0.5", "comment": "Say <why> timeouts are random."})
mark(marked, "q-upload", {"score-votes": "2", "score-terms": "0", "comment": "The terms are missing."})
hand_in(take(alice, shuffled, "e", "ab"))
hand_in(take(bob, in_order, "a", "ac", "Nobody gets a majority."))
hand_in(take(bob, shuffled, "b", "abe"))
take(cleo, in_order, "b", "ae", "I have not finished this sen")
take(cleo, shuffled, "c", "bd")
late = lifecycle.begin(dan, timed.quiz, school)
save(late, "q-timed", choice="a")
Attempt.objects.filter(pk=late.pk).update(started_at=timezone.now() - timedelta(seconds=1260), deadline_at=timezone.now() - timedelta(seconds=60))
save(late, "q-timed", status=410, choice="b")
work_off("grading")

# The LMS
with running_lms() as lms:
    lms.register_by_hand("http://testserver", keys.keyset())
    lms.add("u-jane", "Jane Doe", email="jane@school.example")
    lms.add_link({"title": "Lesson", "custom": {"page": "/lessons/9.4/"}})

    def launch():
        browser = Client()
        asked = urlsplit(browser.get(lms.login_url("u-jane", "Lesson")).url).query
        browser.post("/lti/launch/", lms.launch_form(dict(parse_qsl(asked))))
        assert browser.post("/lti/enter/", {"account": "new"}).url == "/lessons/9.4/"

    launch()
    enrolment.connect(Course.objects.get(), school)
    launch()
    for student, points in ((alice, "18"), (bob, "11"), (User.objects.get(username="jane"), "15.5")):
        cell_values.decide(talk, student, "override", actor=ines, reason="The talk was given.", points=Decimal(points))
    grades.start(Course.objects.get(), talk)
    work_off("default")
    assert Score.objects.get().state == "accepted"
move_lms(lms.url, LMS)

# Alice has read a part of the lesson, and has played the lab.
lesson.refresh_from_db()
read = {"sections": ["pictures"], "guides": [key for key, _ in shape(lesson).guides]}
post(alice, "/progress/read/", {"lessons": {"9.4": read}, "at": {"lesson": "9.4", "section": "capacity"}}, content_type="application/json")


def act(run, at_us, action, **args):
    run.refresh_from_db()
    runs.append(alice, run.pk, client_id=uuid.uuid4(), revision=run.revision, at_us=at_us, action=action, args=args, branch=False)


act(runs.create(alice, "ferry", place="9.4#ferry"), 1_000_000, "set_seats", value=6)

# She types into the console of a real Valkey server.
real_queue.announce(availability())
real = runs.create(alice, "valkey-cache", place="lab:valkey-cache")
worker = threading.Thread(target=lambda: (real_clusters.record_next(), connection.close()))
worker.start()


def wait_for(words):
    while not any(words in frame for frame in recordings.frames(real.pk)):
        assert worker.is_alive(), Recording.objects.get().ending
        time.sleep(0.05)


wait_for(b"product:")
act(real, Recording.objects.get().until_us, "console", node="cache", line="PING")
wait_for(b"PONG")
recordings.end(real.pk, recordings.COMPLETE)
worker.join()
assert not Job.objects.exists(), list(Job.objects.all())
