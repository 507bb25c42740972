"""A drafted exam asks about a student's own program and about a shop, on a screen and on paper."""

import pytest
from django.db import transaction
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.exercises.models import ProgramQuestion, Submission
from academy.planning import editing
from academy.quiz_management import graded_items, releases
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.preparation import tasks
from labs.exercises import registry
from labs.exercises.changes.pools import find_alternative
from lessons.content.route_lines import Line
from lessons.questions.changes import read_change
from tests.browser.axe import check_page
from tests.browser.people import Person
from tests.browser.quiz_page import saved
from tests.conftest import wait_for
from tests.lab_page import log_in
from tests.web.learning.small_course import make_route

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
PROGRAM = find_alternative(registry.find("counter")).text.replace("pull", "catch_up")
HOMEWORK = ("brief shop-3", "exercise counter")


def open_class():
    school = members.open_class(User.objects.create_superuser("ines"), SchoolClass(name="Systems"))
    route = make_route(
        "short", "page 8.3/copies", "page 8.3/partition", "page 8.3/order", *HOMEWORK
    )
    editing.start(school, route, timezone.now().date(), 1)
    for line in HOMEWORK:
        graded_items.grade(school, Line(*line.split()), due_at=timezone.now())
    ann = User.objects.create_user("ann")
    members.enrol(school, ann, JoinMethod.CODE)
    passed = {"kind": "tests", "state": "done", "verdict": {"outcome": "holds", "version": 0}}
    Submission.objects.create(user=ann, slug="counter", source=PROGRAM, **passed)
    return school, ann


def test_both_kinds_are_drafted_taken_and_printed(new_context, live_site, worker):
    school, ann = open_class()
    ines, student = (Person(new_context().new_page(), set()) for _ in range(2))
    log_in(ines.page, live_site, school.created_by)
    ines.page.goto(f"{live_site}/classes/{school.pk}/plan/")
    ines.choose("New exam")
    ines.fill({"Minutes": "30"})
    ines.page.get_by_label("Week 1").check()
    ines.choose("Draft the exam")
    ines.sees("% ask about homework")
    ines.choose("Choose dates and publish")
    ines.page.get_by_role("radio", name="Take-home").check()
    year = timezone.now().year
    ines.fill({"Opens": f"{year - 1}-06-01T09:00", "Closes": f"{year + 1}-06-01T10:00"})
    ines.choose("Publish")
    tasks.order_papers()
    wait_for("her question", ProgramQuestion.objects.filter(is_done=True).exists, 300)
    ines.page.reload()
    ines.sees("1 of 1 passing program gave a question")
    ines.choose("Print", "Make the versions", "All papers")
    for text in ("A program for “Counter”", "def pull():", "First the change"):
        ines.sees(text)

    log_in(student.page, live_site, ann)
    student.page.goto(f"{live_site}/quizzes/{school.exams.get().quiz.name}/")
    student.choose("Start attempt 1")
    for text in ("Your program for “Counter”", "def catch_up():", "First the change"):
        student.sees(text)
    item = AttemptItem.objects.get(question_version__question__type="mutant")
    student.page.get_by_label(f"Line {read_change(item.dealt).key_line},").check()
    saved(student.page)
    check_page(student.page, "questions about homework")
    student.choose("Submit", "Submit anyway")
    student.sees("when your instructor releases them")
    with transaction.atomic():
        releases.release(school.exams.get().find_schedule(), shown=True)
    wait_for("her mark", Attempt.objects.filter(pk=item.attempt_id, state="graded").exists)
    student.page.reload()
    expect(student.page.locator(f"#q{item.slot}")).to_contain_text("3 of 3")
    student.choose("Watch the run")
    student.sees("Rewind the run")
    expect(student.page.get_by_role("button", name="Play")).to_be_visible()
