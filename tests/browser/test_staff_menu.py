"""An instructor adapts a lesson for their class from one of its pages."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from tests.editor_page import has_text, press, ready
from tests.lab_page import log_in

pytestmark = pytest.mark.django_db(transaction=True)


def choose(page, entry):
    page.get_by_role("button", name="Teach: Systems").click()
    page.get_by_role("button", name=entry).click()


def test_a_page_is_added_skipped_and_put_back(page, live_site):
    ines = User.objects.create_user("ines", is_staff=True, is_superuser=True)
    school, _ = (members.open_class(ines, SchoolClass(name=name)) for name in ("Systems", "Newer"))
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/{school.pk}/people/")
    page.goto(f"{live_site}/lessons/8.5/page/hard/")
    choose(page, "Add a page here")
    page.get_by_role("button", name="Create the plan").click()
    page.get_by_role("button", name="Open the editor").click()
    ready(page)
    expect(page.get_by_label("Title of the page")).to_be_focused()
    page.keyboard.type("Our outage\nTwo servers failed.")
    has_text(page, "Two servers failed.")
    press(page, "Publish")
    page.locator("#reach").get_by_role("link", name="Our outage").click()
    expect(page.locator(".outline-lesson")).to_contain_text("8.5")
    second = page.locator("[data-route] a").nth(1)
    expect(second).to_have_text("Our outage")
    choose(page, "Skip for this class")
    expect(second).to_have_text("Leader election in Raft")
    page.get_by_role("button", name="Undo").click()
    expect(second).to_have_text("Our outage")
    page.get_by_role("button", name="Teach").click()
    page.get_by_text("Switch", exact=True).click()
    page.get_by_role("button", name="Newer").click()
    expect(page.get_by_text("This class has no plan yet.")).to_be_visible()
