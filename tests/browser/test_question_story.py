"""An exam is made by form and by import, published, taken, and marked with its rubric."""

from decimal import Decimal
from pathlib import Path

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.quiz_management import scheduling
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.editor_page import confirm, edit, go_to_end, insert, press, ready
from tests.lab_page import log_in
from tests.question_forms import add_question, fill

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
LESSON = '---\nid: "9.1"\ntitle: Votes\n---\n# Votes\n\n## One\n\nText.\n'
BANK = b"Raft needs a majority.{T}\n\nWho leads?{=n1 ~%50%n2 ~n3}\n\nJust words."
SLOW_MS = 30_000


def write_the_exam(page):
    dialog = insert(page, "Question…")
    dialog.get_by_label("Use", exact=True).select_option("true")
    choices = {"Choice 1": "Two", "Choice 2": "Three", "Right 1": True}
    choices |= {"Choice 3": "2*3*4", "Pinned 3": True}
    fill(dialog, "One answer", "How many of five?", {"Title of the quiz": "Midterm", **choices})
    expect(dialog.frame_locator("iframe").get_by_label("Three")).to_be_enabled(timeout=SLOW_MS)
    expect(dialog.get_by_role("button", name="Insert", exact=True)).to_be_in_viewport()
    dialog.get_by_role("button", name="New concept…").click()
    concept = page.get_by_role("dialog", name="New concept")
    concept.get_by_label("Name").fill("Vote counting")
    concept.get_by_label("Definition").fill("Adding up the votes of a term.")
    confirm(concept, "Add the concept")
    confirm(dialog)
    edit(page, "How many of five?")
    expect(dialog.get_by_label("Choice 2", exact=True)).to_have_text("Three", timeout=SLOW_MS)
    expect(dialog.get_by_label("Choice 3", exact=True)).to_have_text("2*3*4")
    expect(dialog.get_by_label("Pinned 3")).to_be_checked()
    dialog.get_by_label("Right 2").check()
    confirm(dialog, "Save")
    rubric = {"Criterion 1": "Names the cause", "Points 1": "3", "Criterion 2": "Gives a remedy"}
    add_question(page, "Essay", "Why can an election fail?", rubric)
    add_question(page, "File upload", "Draw an election.", {"File types": "pdf"})


def import_and_export(page):
    dialog = insert(page, "Import questions…")
    file = {"name": "bank.txt", "mimeType": "text/plain", "buffer": BANK}
    dialog.get_by_label("File of questions").set_input_files(file)
    expect(dialog).to_contain_text("1 unchanged, 1 changed, 1 left out", timeout=SLOW_MS)
    dialog.get_by_label("Who leads?").uncheck()
    confirm(dialog, "Import")
    dialog = insert(page, "Export questions…")
    dialog.get_by_label("Quiz", exact=True).select_option(label="Midterm")
    expect(dialog).to_contain_text("Its rubric became information for graders.", timeout=SLOW_MS)
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Download").click()
    assert "Names the cause (3 points)" in Path(download.value.path()).read_text()


def test_an_exam_is_written_without_markup_taken_and_marked(page, live_site):
    lesson, _ = revisions.take_file(LESSON)
    ines, alice = User.objects.create_user("ines", is_staff=True), User.objects.create_user("alice")
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    User.objects.filter(pk=ines.pk).update(is_superuser=True)
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/admin/lessons/lesson/{lesson.pk}/change/")
    ready(page)
    go_to_end(page)
    write_the_exam(page)
    import_and_export(page)
    press(page, "Publish")
    expect(page.get_by_text("Revision 2 is published.")).to_be_visible(timeout=SLOW_MS)
    exams = Quiz.objects.filter(lesson=lesson, is_exam=True)
    assert [(one.title, one.size) for one in exams] == [("Midterm", 3), ("Imported questions", 1)]
    assert Question.objects.get(uid="q-9-1-1").current.concepts == ["vote-counting"]

    made = members.open_class(ines, SchoolClass(name="Systems"))
    members.enrol(made, alice, JoinMethod.CODE)
    rules = {"released_at": timezone.now()}
    scheduling.set_quiz(made, exams[0], rules=rules, points=Decimal(6), weight=Decimal(1))
    log_in(page, live_site, alice)
    page.goto(f"{live_site}/quizzes/{exams[0].name}/")
    page.get_by_role("button", name="Start attempt 1").click()
    expect(page.locator("[data-count]")).to_have_text("0 of 3 answered")
    expect(page.get_by_role("radio").nth(2)).to_have_accessible_name("2*3*4")
    page.get_by_label("Three").check()
    page.get_by_role("textbox").fill("The vote is split.")
    expect(page.locator("[data-words]")).to_have_text("4")
    file = {"name": "alice.pdf", "mimeType": "application/pdf", "buffer": bytes(3 * 2**20)}
    page.get_by_label("Choose a file").set_input_files(file)
    expect(page.locator("[data-count]")).to_have_text("3 of 3 answered", timeout=SLOW_MS)
    page.get_by_role("button", name="Submit").click()
    expect(page.get_by_text("2 questions wait for an instructor")).to_be_visible(timeout=SLOW_MS)
    attempt = page.url

    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/{made.pk}/quizzes/")
    page.get_by_role("link", name="waiting for review").click()
    page.get_by_role("button", name="Hide names").click()
    expect(page.get_by_role("button", name="Show names")).to_be_visible()
    for number, scores in (
        (2, {"Names the cause": 3, "Gives a remedy": 0}),
        (3, {"The answer": 1}),
    ):
        page.get_by_role("link", name=f"Mark answers of question {number}").click()
        for criterion, points in scores.items():
            page.get_by_label(criterion).fill(str(points))
        expect(page.locator("main")).not_to_contain_text("alice")
        page.get_by_role("button", name="Save and go to the next").click()
        expect(page.get_by_text("Saved the mark for answer 1.")).to_be_visible()
    log_in(page, live_site, alice)
    page.goto(attempt)
    expect(page.locator(".mark-line")).to_contain_text("5 of 6 points")
    assert errors == []
