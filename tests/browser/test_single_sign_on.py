"""Single sign-on against a real OpenID Connect provider, which requires PKCE."""

import logging
import socket

import pytest
from allauth.socialaccount.models import SocialAccount, SocialToken
from playwright.sync_api import expect

from academy.accounts import guests
from academy.accounts.models import User
from academy.audit.models import Entry
from academy.runtime.log_masking import masked
from labs import runs
from tests.browser.school_login import SOON, at_the_provider
from tests.browser.school_login import site as site
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def sign_on(page, site, name):
    page.goto(f"{site}/accounts/login/?next=/accounts/data/")
    page.get_by_role("button", name="Log in with School ID").click()
    at_the_provider(page, name)


def is_logged_in_as(page, name):
    expect(page.locator(".bar .who")).to_have_text(name, **SOON)


def test_a_first_login_makes_an_account_and_never_takes_one_by_its_address(page, site, caplog):
    caplog.set_level(logging.DEBUG)
    alice = User.objects.create_user("alice", "alice@school.example")
    guest = guests.new_guest()
    run = runs.create(guest, "raft")
    log_in(page, site, guest)
    addresses = []
    page.on("request", lambda request: addresses.append(request.url))
    sign_on(page, site, "mallory")
    page.get_by_role("button", name="Yes, add it to my account").click()
    expect(page).to_have_url(f"{site}/accounts/data/", **SOON)
    identity = SocialAccount.objects.get()
    assert identity.user != alice
    assert identity.user.get_full_name() == "Mallory Doe"
    assert set(identity.extra_data) == {"email", "login", "oid", "admitted_by"}
    assert list(identity.user.runs.all()) == [run]
    assert not (identity.user.has_usable_password() or SocialToken.objects.exists())
    is_logged_in_as(page, identity.user.username)

    callback = next(url for url in addresses if "/callback/?" in url)
    code = callback.partition("code=")[2].partition("&")[0]
    assert code not in masked(caplog.text)
    assert "client-secret-1" not in caplog.text
    page.context.clear_cookies()
    assert page.goto(callback).status == 401
    User.objects.update(is_active=False)
    sign_on(page, site, "mallory")
    page.wait_for_url("**/callback/?*")
    expect(page.locator(".bar .who")).to_have_count(0)


@pytest.mark.full
def test_the_owner_of_an_account_connects_it_and_disconnects_it(page, site):
    alice = User.objects.create_user("alice", password="correct-horse-9")
    log_in(page, site, alice)
    page.goto(f"{site}/accounts/sso/")
    page.get_by_role("button", name="Connect School ID").click()
    at_the_provider(page, "jane")
    expect(page.get_by_role("status")).to_contain_text("log in with School ID", **SOON)
    page.context.clear_cookies()
    sign_on(page, site, "jane")
    is_logged_in_as(page, "alice")

    log_in(page, site, User.objects.create_user("bob"))
    page.goto(f"{site}/accounts/sso/")
    page.get_by_role("button", name="Connect School ID").click()
    expect(page.get_by_role("status")).to_contain_text("already opens another account", **SOON)

    log_in(page, site, alice)
    page.goto(f"{site}/accounts/sso/")
    page.get_by_role("button", name="Disconnect").click()
    expect(page.get_by_role("status")).to_contain_text("no longer opens", **SOON)
    assert not SocialAccount.objects.exists()
    assert Entry.objects.filter(content_type__model="socialaccount", actor=alice).count() == 2


@pytest.mark.full
def test_a_provider_that_fails_is_explained(page, site, settings, client, issuer):
    settings.OIDC_CLIENT_SECRET = "wrong"
    sign_on(page, site, "jane")
    expect(page.get_by_role("main")).to_contain_text("no usable answer from School ID", **SOON)
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        down = f"http://127.0.0.1:{closed.getsockname()[1]}"
        for settings.OIDC_ISSUER in (down, f"{issuer}/.well-known/openid-configuration"):
            assert client.post("/accounts/sso/login/").status_code == 502
    settings.OIDC_ISSUER = ""
    assert client.post("/accounts/sso/login/").status_code == 404
    assert "School ID" not in client.get("/accounts/login/").content.decode()
    assert not User.objects.exists()
