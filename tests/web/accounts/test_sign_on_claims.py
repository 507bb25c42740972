"""Providers differ in where they put a person's name. tests/browser has a whole real provider."""

import pytest
from django.test import Client

from academy.accounts.models import User
from tests import login_cases

pytestmark = pytest.mark.django_db
JANE = {"given_name": "Jane", "family_name": "Doe", "email": "j.doe@school.example"}


@pytest.fixture
def sign_on(provider):
    """Logs in with these claims in the ID token, and this answer of the user info endpoint."""

    def log_in(claims, user_info, without=""):
        login_cases.answer_as_provider(provider, claims, user_info, without)
        client = Client()
        page = client.post("/accounts/sso/login/")
        if page.status_code != 200:
            return page.status_code
        return login_cases.return_from_provider(client, page).status_code

    return log_in


def describe_accounts():
    return [(one.username, one.get_full_name(), one.email) for one in User.objects.all()]


@pytest.mark.parametrize(
    ("claims", "user_info"),
    [
        pytest.param(JANE, (200, {"sub": "s-1"}), id="AD FS"),
        pytest.param(JANE, (401, {}), id="closed user info"),
        pytest.param(JANE, None, id="no user info"),
        pytest.param(JANE | {"email": ""}, (200, JANE | {"sub": "s-1", "given_name": None})),
    ],
)
def test_name_and_address_come_from_wherever_they_are(sign_on, claims, user_info):
    assert sign_on(claims | {"upn": "jdoe@ad.school.example"}, user_info) == 302
    assert describe_accounts() == [("jdoe", "Jane Doe", JANE["email"])]


@pytest.mark.quick
def test_only_an_account_without_name_and_address_is_completed_later(sign_on):
    for claims in ({}, JANE, JANE | {"given_name": "Joan"}):
        assert sign_on(claims, (200, {"sub": "s-1"})) == 302
    assert describe_accounts() == [("student", "Jane Doe", JANE["email"])]


@pytest.mark.quick
@pytest.mark.parametrize(
    ("user_info", "without"),
    [((200, {"sub": "s-2"}), ""), ((200, ["s-1"]), ""), ((503, {}), ""), (None, "token_endpoint")],
)
def test_a_provider_that_answers_wrongly_logs_nobody_in(sign_on, user_info, without):
    assert sign_on(JANE, user_info, without) == 502
    assert describe_accounts() == []
