"""Fills a site that has the course with the kinds of data that are new in release 0.7.0.

Ines teaches Alice and Bob. Cleo has read Essentials without a class, and now revises a topic.
"""

import json
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.lectures.models import Lecture
from academy.quiz_management import scheduling
from academy.quizzes.models import Attempt
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from labs import catalog, runs
from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.models import Audience, Draft, Lesson, Quiz
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes.files import list_routes
from tests.compatibility.upgraded_site import client_of
from tests.login_cases import PASSWORD

PREVIOUS = Path("../made_with_0.6.0")
PROSE = """
## Renewing a lease {#renewing}

The holder asks for more time before its lease ends.

- It renews after half of the time.
- It stops working if no answer comes.

## Who may do what {#rights}

| Party | May |
|---|---|
| the holder | read<br>write |
| everybody else | wait |
"""


def post(user, address, fields=None):
    response = client_of(user).post(address, fields)
    assert response.status_code < 400, (address, response.text)


revisions.take_file(Path("../made_with_0.5.0/checkout/lessons/9.6.md").read_text())
ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo = (
    User.objects.create_user(name, password=PASSWORD)
    for name in ("alice", "bob", "cleo")
)
school = members.open_class(
    ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin")
)
for student in (alice, bob):
    members.join_by_code(student, school.join_code)
home = f"/classes/{school.pk}/"

# A lesson from slides, with a page of prose in a group of its own
slides = SimpleUploadedFile("leases.pdf", Path("leases.pdf").read_bytes())
post(
    ines, "/lessons/slides/new/upload/", {"file": slides, "audience": Audience.EVERYONE}
)
draft = Draft.objects.get()
source = (
    draft.source.replace(
        "---\n",
        "---\npages: {rights: Who may do what}\ngroups: {rights: In practice}\n",
        1,
    )
    + PROSE
)
post(
    ines,
    reverse("admin:lessons_lesson_change", args=[draft.lesson_id]),
    {"action": "publish", "source": source, "base": 0},
)
leases = Lesson.objects.get(title="Leases")
assert leases.published

# A lecture at the slide with the table
post(ines, f"{home}lecture/page/", {"page": f"{leases.number}/rights"})
while "everybody else" not in client_of(alice).get(f"{home}lecture/").text:
    before = Lecture.objects.get()
    post(ines, f"{home}lecture/step/", {"lecture": before.pk, "to": "next"})
    assert Lecture.objects.get().slide != before.slide

# A paper exam, from which Bob is exempt
slots, end = (
    Quiz.objects.get(name="check-9-6").slots,
    timezone.now() - timedelta(days=1),
)
quiz = Quiz.objects.create(
    name="midterm", title="Midterm", slots=slots, is_exam=True, is_asked=False
)
rules = {
    "mode": "paper",
    "holds_results": True,
    "attempts_max": 1,
    "opens_at": end - timedelta(hours=2),
    "due_at": end,
    "closes_at": end,
}
paper = scheduling.set_quiz(
    school, quiz, rules=rules, points=Decimal(100), weight=Decimal(1)
)
sheet = f"{home}quizzes/{paper.pk}/questions/"
totals = {
    f"score-{student.memberships.get().pk}": total
    for student, total in ((alice, "1"), (bob, "EX"))
}
post(
    ines,
    sheet,
    totals
    | {"last_event": client_of(ines).get(sheet).context["form"].initial["last_event"]},
)

# Every page of this release's Essentials, read, and the review of a topic
names = {name for kind, name in list_routes()["essentials"].lines if kind == "page"}
for lesson in Lesson.objects.filter(number__startswith="8."):
    pages = [
        page
        for page in divide(parse(lesson.published.source))
        if f"{lesson.number}/{page.id}" in names
    ]
    tracking.record_reading(
        cleo, lesson, sections={section for page in pages for section in page.sections}
    )
post(cleo, "/topics/caching/review/")
assert Attempt.objects.get(user=cleo).is_review

# A run of each new lab version
versions = json.loads((PREVIOUS / "lists/lab_versions.json").read_text())
for slug in catalog.slugs():
    lab = catalog.find(slug)
    if not any(line.startswith(f"{slug} {lab.version} ") for line in versions):
        runs.create(alice, slug, lab.scenarios[-1].name, seed=9001)
