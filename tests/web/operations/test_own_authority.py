"""Every client accepts a school's own authority, and still refuses a certificate that is wrong."""

import threading
from contextlib import contextmanager, nullcontext
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import requests

from academy.accounts.sso.provider import fetch_object
from academy.lti.protocol import remote
from academy.mail import mailings
from academy.mail.models import Message
from academy.web.outside_http import Session
from labs.exercises import site_client
from tests.school_authority import issue_certificate
from tests.web.operations.mail_server import serve_inbox


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"{}")

    def do_CONNECT(self):
        self.send_error(407)

    def log_message(self, *arguments):
        pass


@pytest.fixture(params=["trusted", "unknown root", "another name"])
def certificate(request, tmp_path, monkeypatch):
    """The server's context, and whether a client must accept it."""
    trusted = issue_certificate(tmp_path)
    served = trusted if request.param == "trusted" else issue_certificate(tmp_path, "other.invalid")
    if request.param == "another name":
        trusted = served
    elif request.param == "unknown root":
        served, trusted = trusted, served
    for variable in ("REQUESTS_CA_BUNDLE", "SSL_CERT_FILE"):
        monkeypatch.setenv(variable, str(trusted.root))
    return served.make_server_context(), request.param == "trusted"


@pytest.fixture
def url(certificate):
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = certificate[0].wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield f"https://localhost:{server.server_port}"
        server.shutdown()


def test_single_sign_on_the_lms_and_the_starter(certificate, url, settings, monkeypatch):
    def expect(error):
        return nullcontext() if certificate[1] else pytest.raises(error, match=r"(?i)certificate")

    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    monkeypatch.setenv("no_proxy", "localhost")
    monkeypatch.setattr(site_client, "find_token", lambda *_: "token")
    with expect(requests.exceptions.SSLError):
        assert fetch_object(url) == {}
    with expect(remote.Unavailable):
        assert remote.request("GET", url).status == 200
    with expect(site_client.ClientError):
        assert site_client.Site(url).send("/") == (200, {})


def test_an_outgoing_proxy(certificate, url):
    answer = "407" if certificate[1] else "CERTIFICATE_VERIFY_FAILED"
    with Session() as session, pytest.raises(requests.ConnectionError, match=answer):
        session.get("https://lms.invalid/", proxies={"https": url})


@pytest.mark.parametrize("scheme", ["smtp+tls", "smtp+ssl"])
def test_mail(certificate, scheme, settings, person):
    person("alice", email="alice@example.org")
    with contextmanager(serve_inbox)(settings, scheme, certificate[0]) as inbox:
        mailings.send_resets("alice")
        assert bool(inbox.delivered()) == certificate[1]
    assert ("CERTIFICATE_VERIFY_FAILED" in Message.objects.get().answer) != certificate[1]
