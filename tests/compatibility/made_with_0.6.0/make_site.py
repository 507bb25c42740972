"""Fills a site that has the course with the kinds of data that are new in release 0.6.0.

Ines teaches Alice in spring, and Bob in a copy of that class. Cleo has read Essentials without one.
"""

import json
from datetime import date
from decimal import Decimal
from pathlib import Path

from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.lectures.models import Lecture
from academy.planning import editing
from academy.quiz_management import releases, scheduling
from academy.quizzes.models import Disclosure
from labs import catalog, runs
from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.models import Diagram, Draft, Lesson, Quiz
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes.files import list_routes
from tests import documents
from tests.compatibility.upgraded_site import client_of
from tests.login_cases import PASSWORD
from tests.rule_cases import apply, begin, finish, plan_rule, store_key
from tests.web.exams.test_corrections import accept_answer, create_copy, preview_copy
from tests.web.marking.test_rules import Desk
from tests.web.site.test_brand import draw_png

PREVIOUS = Path("../made_with_0.5.0")


def post(user, address, fields=None):
    response = client_of(user).post(address, fields)
    assert response.status_code < 400, (address, response.text)


def publish(draft, source):
    editor = reverse("admin:lessons_lesson_change", args=[draft.lesson_id])
    post(ines, editor, {"action": "publish", "source": source, "base": 0})
    assert Lesson.objects.get(pk=draft.lesson_id).published


revisions.take_file((PREVIOUS / "checkout/lessons/9.6.md").read_text())
ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo = (User.objects.create_user(name, password=PASSWORD) for name in ("alice", "bob", "cleo"))
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
members.join_by_code(alice, school.join_code)
desk, home, square = Desk(client_of(ines)), f"/classes/{school.pk}/", draw_png((90, 90))

# The site's name and logo
post(User.objects.create_superuser("root"), "/admin/site/brand/upload/", {"name": "Zürich Systems", "logo": SimpleUploadedFile("logo.png", square)})

# Notes with formulas and a diagram, once published and once as a draft with its report
notes = documents.zipped({path.name: path.read_text() for path in Path("notes").iterdir()} | {"square.png": square})
for title in ("Notes", "Unfinished"):
    post(ines, reverse("admin:lessons_lesson_upload"), {"upload": 1, "file": SimpleUploadedFile(f"{title}.zip", notes)})
draft = Draft.objects.get(lesson__title="Notes")
publish(draft, draft.source)
assert Diagram.objects.exists() and Draft.objects.get().import_report

# A plan with a skipped page and an added one
term = editing.start(school, None, date(2024, 1, 8), 1)
editing.add(school, term.weeks[0].pk, [f"page:8.0/{page}" for page in ("stops", "sync", "talk")])
post(ines, f"{home}plan/skip-page/?page=8.0/sync", {"confirmed": ""})
post(ines, f"{home}plan/add-page/?page=8.0/stops")
draft = Draft.objects.latest("pk")
publish(draft, draft.source.replace("New page", "Our outage") + "\nThe library's only server stopped on the night before the exams.\n")

# Solutions that were shown and hidden again, and corrections that next term's class took over
quiz = scheduling.set_quiz(school, Quiz.objects.get(name="check-9-6"), rules={"shuffle": False, "holds_results": True}, points=Decimal(10), weight=Decimal(1))
finish(begin(quiz, alice), votes="b", word="quorum")
accept_answer(desk, quiz, "word")
apply(plan_rule(quiz, "votes", "new_key", to_version=store_key(quiz, "votes", {"right": "b"})))
apply(plan_rule(quiz, "term", "drop_item"))
for shown in (True, False):
    quiz.refresh_from_db()
    releases.release(quiz, shown=shown)
assert Disclosure.objects.exists()
assert create_copy(preview_copy(desk, school), bob, name="Autumn term").left_out

# A page that is still a draft, and a lecture that shows the diagram
post(ines, f"{home}plan/add-page/?page=8.0/talk")
post(ines, f"{home}lecture/page/", {"page": f"{Lesson.objects.get(title='Notes').number}/elections"})
post(ines, f"{home}lecture/step/", {"lecture": Lecture.objects.get().pk, "to": "next"})

# Every page of this release's Essentials, read
names = {name for kind, name in list_routes()["essentials"].lines if kind == "page"}
for lesson in Lesson.objects.filter(number__startswith="8."):
    pages = [page for page in divide(parse(lesson.published.source)) if f"{lesson.number}/{page.id}" in names]
    tracking.record_reading(cleo, lesson, sections={section for page in pages for section in page.sections})

# A run of each new lab version
versions = json.loads((PREVIOUS / "lists/lab_versions.json").read_text())
for slug in catalog.slugs():
    lab = catalog.find(slug)
    if not any(line.startswith(f"{slug} {lab.version} ") for line in versions):
        runs.create(alice, slug, lab.scenarios[-1].name, seed=9001)
