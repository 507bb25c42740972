"""An instructor finds the deletion, is sent back for the export, and then deletes the class."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from tests.browser.axe import violations
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_an_archived_class_is_deleted_after_its_export(page, live_site):
    ines = User.objects.create_superuser("ines")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    members.archive(school)
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/{school.pk}/settings/")
    page.get_by_role("link", name="Delete this class").click()
    page.set_viewport_size({"width": 320, "height": 700})
    page.emulate_media(color_scheme="dark")
    page.get_by_label("Name of the class").fill("Systems")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Download the records first.")).to_be_in_viewport()
    assert violations(page, "the preview") == []
    with page.expect_download() as download:
        page.get_by_role("link", name="Download the records").click()
    assert download.value.suggested_filename == "systems-records.zip"
    page.get_by_role("button", name="Delete the class for good").click()
    expect(page.get_by_text("Systems and its records were deleted.")).to_be_visible()
    assert not SchoolClass.objects.exists()
