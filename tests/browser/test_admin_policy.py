"""The admin works under its content security policy."""

import pytest
from playwright.sync_api import expect

from academy.accounts import logins
from academy.accounts.models import User
from academy.accounts.sessions import SessionStore
from lessons.publishing import revisions
from tests import editor_page
from tests.lab_page import log_in
from tests.login_cases import PASSWORD

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SOON = {"timeout": 30_000}
LESSON = '---\nid: "9.1"\ntitle: Votes\nlead: Who?\nminutes: 5\n---\n# Votes\n\n## One\n\nText.\n'
INLINE_SCRIPT = """() => {
  document.body.setAttribute("onclick", "window.hasRun = true");
  document.body.click();
  return Boolean(window.hasRun);
}"""


@pytest.fixture
def problems(page, served):
    found = []
    page.on("console", lambda said: "Content Security" in said.text and found.append(said.text))
    page.on("pageerror", lambda error: found.append(str(error)))
    log_in(page, served, User.objects.create_superuser("adam", password=PASSWORD))
    return found


def test_lists_and_the_editor_work_and_inline_scripts_do_not(page, served, problems):
    lesson = revisions.take_file(LESSON)[0]
    page.goto(f"{served}/admin/accounts/user/")
    page.locator(".action-select").first.check()
    expect(page.locator("#changelist-actions")).to_be_visible()
    page.goto(f"{served}/admin/lessons/lesson/{lesson.pk}/change/")
    editor_page.ready(page)
    expect(page.get_by_label("Text of the page")).to_contain_text("Text.")
    editor_page.show(page, "Source")
    expect(page.locator(".ace_scroller").first).to_have_css("position", "absolute")
    expect(page.frame_locator("[name=preview]").get_by_text("Text.")).to_be_visible(**SOON)
    assert problems == []
    assert not page.evaluate(INLINE_SCRIPT)


def test_a_change_of_rights_survives_the_confirmation(page, served, problems):
    alice = User.objects.create_user("alice")
    page.goto(f"{served}/admin/accounts/user/{alice.pk}/change/")
    page.get_by_label("First name").fill('Al "<i>"')
    page.get_by_label("Staff status").check()
    page.locator("#id_groups_add_all").click()
    session = SessionStore(SessionStore.get_model_class().objects.get().pk)
    del session[logins.CONFIRMED_AT]
    session.save()
    page.locator("[name=_save]").click()
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Confirm").click()
    expect(page).to_have_url(f"{served}/admin/accounts/user/", **SOON)
    alice.refresh_from_db()
    assert (alice.first_name, alice.is_staff, alice.groups.count()) == ('Al "<i>"', True, 2)
    assert problems == []
