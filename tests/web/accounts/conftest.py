import pytest

from academy.lti.models import SigningKey
from academy.lti.protocol import keys
from tests.login_cases import answer_as_provider
from tests.lti_cases import SITE
from tests.lti_platform import key_pair, running_lms
from tests.lti_profiles import Moodle


@pytest.fixture
def provider(settings):
    """A stand-in for single sign-on, at which the subject "s-1" is logged in."""
    with running_lms() as server:
        settings.OIDC_ISSUER, settings.OIDC_CLIENT_ID = server.url, "academy"
        answer_as_provider(server, {})
        yield server


@pytest.fixture
def lms(settings, db):
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    SigningKey.objects.create(private_pem=key_pair("site")[0])
    with running_lms(Moodle) as running:
        running.register_by_hand(SITE, keys.keyset())
        running.add("u-jane", "Jane Doe")
        running.add_link({"title": "Lab", "custom": {"page": "/practice/"}})
        yield running
