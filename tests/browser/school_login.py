"""A site with single sign-on, and the login at its provider."""

import pytest
from django.core.cache import cache

from tests import clock

SOON = {"timeout": 30_000}


@pytest.fixture
def site(served, issuer, settings, page):
    clock.follow_machine()  # as the provider does
    settings.OIDC_ISSUER, settings.OIDC_NAME = issuer, "School ID"
    settings.OIDC_CLIENT_ID, settings.OIDC_CLIENT_SECRET = "academy", "client-secret-1"
    page.context.clear_cookies()
    cache.delete(f"oidc:{issuer}")
    return served


def at_the_provider(page, name):
    page.get_by_label("Username").fill(name)
    page.get_by_label("Password").fill("school-password")
    page.get_by_role("button", name="Sign in").click()
