"""The log lines of successful, refused and failed requests."""

import logging
import sys

import pytest
from django.urls import reverse

from academy.site.refusal_log import Quiet

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("proxies", "address"), [(0, "127.0.0.1"), (1, "192.0.2.7")])
def test_a_request_is_one_line_with_an_address_that_a_visitor_cannot_forge(
    client, settings, caplog, proxies, address
):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = proxies
    with caplog.at_level(logging.INFO):
        client.get("/healthz", headers={"X-Forwarded-For": "203.0.113.9, 192.0.2.7"})
    [line] = caplog.messages
    assert line.startswith("request_finished code=200") and f" ip={address}" in line


def test_a_refusal_is_one_line_without_a_traceback(client, django_user_model, caplog):
    client.force_login(django_user_model.objects.create_user("alice"))
    with caplog.at_level(logging.WARNING, "django.request"):
        assert client.get(reverse("classes:new")).status_code == 403
    [said] = [record for record in caplog.records if record.name == "django.request"]
    assert "Forbidden" in said.getMessage()
    assert not said.exc_info


def test_a_failure_keeps_its_traceback():
    try:
        raise RuntimeError("broken")
    except RuntimeError:
        record = logging.LogRecord(
            "django.request", logging.ERROR, "", 0, "Internal Server Error", (), sys.exc_info()
        )
    record.status_code = 500
    assert Quiet().filter(record)
    assert record.exc_info
