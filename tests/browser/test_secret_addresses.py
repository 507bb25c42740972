"""Pages whose address is a key: their forms work in a browser, which sends an origin with them."""

import re

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import Invitation, Membership, SchoolClass
from labs import runs
from labs.runs import copies
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
PASSWORD = "seven-green-kettles"


@pytest.fixture
def link(live_site):
    made = members.open_class(
        User.objects.create_user("ines", is_staff=True), SchoolClass(name="Systems")
    )
    Invitation.objects.create(school_class=made, name="Zoe")
    [(_, token)] = members.make_links(made, made.invitations.all())
    return live_site + reverse("classes:invited", args=[token])


def test_whoever_signs_up_by_an_invitation_joins_the_class(page, link):
    page.goto(link)
    page.get_by_role("main").get_by_role("link", name="Sign up").click()
    page.locator("input[name=username]").fill("zoe")
    for field in page.locator("input[type=password]").all():
        field.fill(PASSWORD)
    page.get_by_role("main").get_by_role("button", name="Sign up").click()
    page.get_by_role("button", name="Join as zoe").click()
    expect(page.get_by_text("You are in Systems.")).to_be_visible()
    assert Membership.objects.agreed().filter(user__username="zoe").exists()


def test_a_member_logs_out_on_the_page_of_a_shared_run(page, live_site):
    zoe = User.objects.create_user("zoe")
    log_in(page, live_site, zoe)
    shared = copies.share(zoe, runs.create(zoe, "raft"))
    page.goto(live_site + reverse("labs:shared", args=[shared.share_key]))
    page.locator("summary", has_text="zoe").click()
    page.get_by_role("button", name="Log out").click()
    expect(page).not_to_have_url(re.compile("/shared/|/logout/"))
    expect(page.get_by_role("link", name="Log in").first).to_be_visible()
