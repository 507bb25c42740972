"""People who use the site by the labels on the screen."""

import re
from datetime import timedelta

from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.quiz_management import graded_items
from lessons.content.route_lines import Line

QUIZ_TITLE = "Short check: where the time goes"


class Person:
    """Somebody at a browser, who finds every control by its label and notes that label."""

    def __init__(self, page, labels):
        self.page, self.labels = page, labels
        page.set_default_timeout(30_000)

    def choose(self, *labels):
        for label in labels:
            self.labels.add(label)
            controls = self.page.locator("a:visible, button:visible, summary:visible")
            controls.filter(has_text=re.compile(rf"^\s*{re.escape(label)}\b")).first.click()
            self.page.wait_for_load_state()

    def field(self, label):
        self.labels.add(label)
        name = re.compile(rf"^\s*{re.escape(label)}\s*(\(optional\))?\s*(Choose.*)?$", re.S)
        return self.page.get_by_label(name).locator("visible=true").first

    def fill(self, values):
        for label, value in values.items():
            self.field(label).fill(value)

    def select(self, label, text):
        field = self.field(label)
        field.select_option(field.locator("option", has_text=text).first.get_attribute("value"))

    def upload(self, lines):
        content = "\n".join(lines).encode()
        file = {"name": "table.csv", "mimeType": "text/csv", "buffer": content}
        self.field("File").set_input_files(file)

    def sees(self, text):
        self.labels.add(text)
        expect(self.page.get_by_role("main")).to_contain_text(text, timeout=30_000)

    def open_the_class(self):
        self.page.locator(".bar summary .who").click()
        self.choose("Classes", "Distributed Systems")

    def open_the_quiz(self, part):
        self.choose("Assessments", QUIZ_TITLE)
        self.labels.add(part)
        with self.page.expect_navigation():
            self.page.get_by_label("Parts of the assessment").get_by_text(part).click()

    def week(self, number):
        return self.page.locator(f"#week-{number}")

    def item(self, title):
        return self.page.locator(".plan-item", has=self.page.get_by_text(title, exact=True))

    def is_told(self, text):
        expect(self.page.locator("#plan-status")).to_contain_text(text, timeout=30_000)


def press(page, name, role="button"):
    with page.expect_navigation():
        page.get_by_role(role, name=name, exact=True).first.click()


def join_with_homework(brief):
    """The only guest becomes a student of a class that sets this brief."""
    User.objects.update(is_guest=False)
    school = SchoolClass.objects.create(name="Systems")
    members.enrol(school, User.objects.get(), JoinMethod.CODE)
    graded_items.grade(school, Line("brief", brief), due_at=timezone.now() + timedelta(days=1))
