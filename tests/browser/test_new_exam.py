"""An instructor drafts, previews, sets and prints an exam without typing a question."""

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.planning import editing
from tests.browser.people import press
from tests.lab_page import log_in
from tests.web.exams.small_bank import publish_small_bank
from tests.web.learning.small_course import make_route

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_a_midterm_is_set_from_the_plan(page, live_site):
    publish_small_bank()
    school = members.open_class(User.objects.create_superuser("ines"), SchoolClass(name="Systems"))
    today = timezone.now().date()
    editing.start(school, make_route("short", "page 9.1/a", "page 9.2/a"), today, 2)
    log_in(page, live_site, school.created_by)
    page.goto(f"{live_site}/classes/{school.pk}/plan/")
    press(page, "New exam", "link")
    page.get_by_label("Minutes").fill("8")
    for week in ("Week 1", "Week 2"):
        page.get_by_label(week).check()
    press(page, "Draft the exam")
    expect(page.get_by_label("Summary")).to_contain_text("4 questions")
    expect(page.get_by_label("Summary")).not_to_contain_text("can be practised")
    press(page, "Pin")
    expect(page.locator(":target")).to_contain_text("pinned")
    press(page, "Preview", "link")
    press(page, "Student 3", "link")
    expect(page.locator(".question")).to_have_count(4)
    press(page, "Back to the exam", "link")
    press(page, "Choose dates and publish", "link")
    page.get_by_label("Opens").fill(f"{today.year + 1}-06-01T09:00")
    page.get_by_label("Closes").fill(f"{today.year + 1}-06-01T10:00")
    press(page, "Publish")
    assert school.columns.get().category.name == "Exams"
    press(page, "Print", "link")
    press(page, "Make the versions")
    press(page, "All keys", "link")
    expect(page.locator(".answer-key")).to_have_count(8)
