"""The generated Caddyfile under a real Caddy on loopback, and the checks of a certificate."""

import json
import subprocess
import threading
from contextlib import ExitStack, closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from academy.operations.install import contents, proxy_check
from academy.operations.install.layout import Choices, Layout
from academy.operations.install.options import parse_options, settle_choices
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.testing.debian_packages import find_program
from academy.runtime.paths import ROOT

DOMAIN = "academy.example.org"
needs_caddy = pytest.mark.needs("caddy")


class Echo(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps([self.path, body, self.headers["X-Forwarded-For"]]).encode())


@contextmanager
def serve_echo(layout):
    with ThreadingHTTPServer(("127.0.0.1", layout.choices.port), Echo) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield
        finally:
            server.shutdown()


def choose(**more):
    return Choices(domain=DOMAIN, data="/srv", port=free_port(), https_port=free_port(), **more)


@pytest.fixture
def start_caddy(tmp_path, eventually):
    def connect(layout):
        with suppress(OSError):
            return proxy_check.connect(layout)

    def start(wait="30s", **choices):
        layout = Layout(choose(**choices), tmp_path)
        text = contents.render_caddyfile(layout).replace("log {", "log {\nlevel DEBUG")
        (tmp_path / "Caddyfile").write_text(text.replace("30s", wait))
        command = [find_program("caddy", "caddy"), "run"]
        with (tmp_path / "log").open("w") as log:
            caddy = subprocess.Popen(command, cwd=tmp_path, env=layout.proxy_variables, stderr=log)
        stack.callback(stack.enter_context(caddy).kill)
        return layout, stack.enter_context(closing(eventually("Caddy", lambda: connect(layout))))

    with ExitStack() as stack:
        yield start


@needs_caddy
def test_a_form_waits_for_a_restart_and_arrives_whole(start_caddy, tmp_path, eventually):
    layout, browser = start_caddy()
    browser.request("POST", "/begin/?a=1", "answer" * 2000)
    eventually("a failed try", lambda: "connection refused" in (tmp_path / "log").read_text())
    with serve_echo(layout):
        assert json.load(browser.getresponse()) == ["/begin/?a=1", "answer" * 2000, "127.0.0.1"]
    assert (ROOT / contents.PROBE.lstrip("/")).is_file()


@needs_caddy
def test_a_visitor_is_told_when_the_site_stays_away(start_caddy):
    _, browser = start_caddy(wait="1ms")
    browser.request("POST", "/", "answer")
    reply = browser.getresponse()
    assert (reply.status, reply.read().decode()) == (502, contents.NO_ANSWER)


@needs_caddy
@pytest.mark.parametrize(
    ("balancer", "visitor"),
    [("", "127.0.0.1"), ("10.0.0.5/32", "127.0.0.1"), ("10.0.0.5/32,127.0.0.0/8", "192.0.2.7")],
)
def test_only_the_balancer_may_name_the_visitor(start_caddy, balancer, visitor):
    layout, browser = start_caddy(balancer=balancer)
    with serve_echo(layout):
        browser.request("POST", "/", "", {"X-Forwarded-For": "192.0.2.66, 192.0.2.7"})
        assert json.load(browser.getresponse())[2].split(", ")[-1] == visitor


def test_the_balancer_is_remembered_until_it_is_given_up():
    first = settle_choices(parse_options(["--balancer", "10.0.0.5, 10.1.0.9/24"]), choose())
    assert settle_choices(parse_options([]), first).balancer == "10.0.0.5/32,10.1.0.0/24"
    assert settle_choices(parse_options(["--balancer", "none"]), first).balancer == ""
    for wrong in ("lb.example.org", "0.0.0.0/0"):
        with pytest.raises(SystemExit):
            parse_options(["--balancer", wrong])


def issue(folder, name, issuer=None):
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    command += f" -subj /CN={name} -addext subjectAltName=DNS:{DOMAIN}"
    command += f" -out {name} -keyout {name}.key"
    if issuer:
        command += f" -CA {issuer} -CAkey {issuer}.key"
    subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    return (folder / name).read_text()


def test_a_certificate_needs_its_chain(tmp_path, monkeypatch, capsys):
    root, middle = issue(tmp_path, "root"), issue(tmp_path, "middle", "root")
    leaf, chain = issue(tmp_path, "leaf", "middle"), tmp_path / "chain"

    def check(text, key="leaf", is_new=True):
        chain.write_text(text)
        proxy_check.check_chain(choose(certificate=str(chain), key=f"{tmp_path}/{key}.key"), is_new)
        return capsys.readouterr().err

    assert check(leaf + middle + root) == check(root, "root") == ""
    assert "Warning" in check(leaf + middle)
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "root"))
    assert check(leaf + middle) == ""
    assert "Warning" in check(leaf, is_new=False)
    with pytest.raises(LaunchError, match="intermediate"):
        check(leaf)


@pytest.mark.parametrize(("go", "warns"), [("1.19.8", True), ("1.21.2", True), ("1.24.4", False)])
def test_a_caddy_without_the_fix_for_rapid_reset_gets_a_warning(tmp_path, capsys, go, warns):
    caddy = tmp_path / "caddy"
    caddy.write_text(f"#!/bin/sh\necho 'go\tgo{go}'")
    caddy.chmod(0o700)
    proxy_check.warn_of_old_caddy(caddy)
    assert ("Debian 13" in capsys.readouterr().err) == warns
