"""A slow LMS or sign-on provider holds nothing that other visitors need."""

from concurrent.futures import ThreadPoolExecutor
from urllib.parse import parse_qsl, urlsplit

import pytest
import requests
from django.db import connection, transaction

from academy.lti.models import Platform
from academy.lti.protocol import registration, remote
from academy.web.page_queue import PAGES_MAX
from tests.connection_pool import count_connections_in_use
from tests.lti_platform import running_lms
from tests.slow_server import trickling

pytestmark = pytest.mark.slow


@pytest.fixture
def slow(settings):
    with trickling() as server:
        settings.LTI_PRIVATE_HOSTS = ["localhost"]
        settings.OIDC_ISSUER, settings.OIDC_CLIENT_ID = server.url, "academy"
        yield server


def prepare_launch(browser, site, slow):
    with running_lms() as lms:
        Platform.objects.all().update(is_active=False)
        platform = lms.register_by_hand(site, {"keys": []})
        platform.jwks_url = slow.url
        platform.save()
        lms.add("jane", "Jane Doe")
        onward = browser.get(lms.login_url("jane", "Lab"), allow_redirects=False)
        form = lms.launch_form(dict(parse_qsl(urlsplit(onward.headers["Location"]).query)))
    return f"{site}/lti/launch/", {name: form[name] for name in ("state", "id_token")}


def prepare_registration(browser, site, slow):
    return f"{site}/lti/register/{registration.new_link()}/?openid_configuration={slow.url}", {}


def prepare_sign_on(browser, site, slow):
    browser.get(f"{site}/accounts/login/")
    return f"{site}/accounts/sso/login/", {"csrfmiddlewaretoken": browser.cookies["csrftoken"]}


@pytest.mark.parametrize("prepare", [prepare_launch, prepare_registration, prepare_sign_on])
def test_pages_go_on_while_others_wait(served, transactional_db, slow, eventually, prepare):
    browsers, waiting = [requests.Session() for _ in range(PAGES_MAX + 1)], []
    connection.ensure_connection()
    in_use = count_connections_in_use()
    with ThreadPoolExecutor() as threads:
        try:
            for browser in browsers:
                waiting.append(threads.submit(browser.post, *prepare(browser, served, slow)))
                eventually("the request to the service", lambda: len(slow.clients) == len(waiting))
            assert requests.get(f"{served}/accounts/login/", timeout=60).status_code == 200
            eventually("free connections", lambda: count_connections_in_use() <= in_use)
            assert not any(one.done() for one in waiting)
        finally:
            slow.released.set()
    assert [one.result().status_code for one in waiting] == [502] * len(browsers)


@pytest.mark.parametrize("opening", [b"HTTP/1.1 200 OK\r\nX-Slow: ", b"HTTP/1.0 200 OK\r\n\r\n"])
def test_an_lms_that_trickles_its_head_or_body_is_cut_off(slow, monkeypatch, opening):
    slow.opening = opening
    monkeypatch.setattr(remote, "RESPONSE_S_MAX", 0.3)
    with pytest.raises(remote.Unavailable, match="too slow"):
        remote.request("GET", slow.url)
    assert slow.finished == []


def test_a_provider_that_trickles_is_cut_off(slow, db, client, monkeypatch):
    monkeypatch.setattr("academy.web.outside.CALL_S_MAX", 0.3)
    assert client.post("/accounts/sso/login/").status_code == 502
    assert slow.finished == []


def test_only_so_many_calls_wait_for_one_host(slow, monkeypatch, eventually):
    monkeypatch.setattr("academy.web.outside.CALLS_MAX", 1)
    with ThreadPoolExecutor() as threads:
        threads.submit(remote.request, "GET", slow.url)
        eventually("the first call", lambda: slow.clients)
        with pytest.raises(remote.Unavailable, match="did not answer in time"):
            remote.request("GET", slow.url)
        assert len(slow.clients) == 1
        slow.released.set()
    with running_lms() as lms:
        assert remote.request("GET", f"{lms.url}/jwks").status == 200


def test_no_call_is_made_in_a_transaction(slow, db):
    slow.released.set()
    with transaction.atomic(), pytest.raises(RuntimeError, match="in a transaction"):
        remote.request("GET", slow.url)
    assert slow.clients == []
