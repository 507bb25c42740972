"""A lesson with a live figure and two questions reaches a class in twenty actions."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from labs.models import Run
from lessons.models import Lesson
from tests.editor_page import has_text, ready
from tests.lab_page import log_in
from tests.web.exams.small_bank import publish_small_bank

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SLOW_MS = 60_000


class Author:
    """Counts each click and each text that is typed as one action."""

    actions = 0

    def click(self, within, name, role="button"):
        self.actions += 1
        within.get_by_role(role, name=name, exact=True).click()

    def type(self, field, text):
        self.actions += 1
        field.fill(text)


def insert_figure(author, page):
    author.click(page, "Figure")
    first = page.frame_locator(".editor-recorder iframe").locator(".gallery-card").first
    expect(first.locator("[data-state=drawn] svg text").first).to_be_visible(timeout=SLOW_MS)
    author.click(first, f"Insert {first.get_attribute('data-title')}")
    has_text(page, ":::{lab} raft")
    assert not Run.objects.exists()


def insert_questions(author, page):
    dialog = page.get_by_role("dialog")
    author.click(page, "Question")
    for label, text in {
        "Choice 1": "Two",
        "Choice 2": "Three",
        "Question": "How many of five?",
    }.items():
        author.type(dialog.get_by_label(label, exact=True), text)
    author.click(dialog, "Right 2", "radio")
    author.click(dialog, "Insert")
    expect(dialog).to_have_count(0, timeout=SLOW_MS)
    author.click(page, "Question")
    author.click(dialog, "Take from the bank")
    author.type(dialog.get_by_label("Find a question"), "seven 9.1")
    author.click(dialog, "Add q-1-b")
    author.click(dialog, "Save")


@pytest.mark.full
def test_a_first_lesson_reaches_a_class_in_twenty_actions(page, live_site):
    publish_small_bank()
    ines = User.objects.create_user("ines", is_staff=True, is_superuser=True)
    alice, author = User.objects.create_user("alice"), Author()
    members.enrol(members.open_class(ines, SchoolClass(name="Systems")), alice, JoinMethod.CODE)
    page.set_default_timeout(SLOW_MS)
    page.set_viewport_size({"width": 1440, "height": 900})
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/")

    author.click(page.get_by_role("navigation", name="Teaching"), "Lessons", "link")
    author.click(page, "Write a new lesson", "link")
    author.type(page.get_by_label("Title", exact=True), "Leaders")
    author.click(page, "Create the lesson")
    ready(page)
    author.type(page.locator(":focus"), "A cluster needs a leader.")
    insert_figure(author, page)
    insert_questions(author, page)
    author.click(page, "Publish")
    expect(page.get_by_label("Class and week")).to_be_in_viewport(timeout=SLOW_MS)
    author.click(page, "Add to the class")
    expect(page.get_by_text("Its students can read it now.")).to_be_visible(timeout=SLOW_MS)
    assert author.actions == 20

    log_in(page, live_site, alice)
    page.goto(f"{live_site}/lessons/{Lesson.objects.get(title='Leaders').number}/")
    expect(page.locator("lab-run[data-lab=raft] svg text").first).to_be_visible(timeout=SLOW_MS)
    for words in ("A cluster needs a leader.", "How many of five?", "seven"):
        expect(page.get_by_role("main")).to_contain_text(words, ignore_case=True, timeout=SLOW_MS)
