"""A school's outgoing proxy, names with ß, Windows, WSL and a machine without namespaces."""

import os
import shutil
import subprocess
import threading

import certifi
import pytest
from websockets.sync.server import serve

from academy.operations.launch import addresses, banner, site_programs
from academy.operations.launch.configuration import settings_file
from academy.operations.launch.configuration.loading import load_settings
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.launch.self_check import Browser
from academy.operations.launch.servers.private_postgresql import PrivatePostgreSQL
from academy.runtime.paths import ROOT
from academy.runtime.site_address import read_origin
from academy.web.outside_http import Session
from labs.exercises import site_client
from labs.sandbox.jail.profiles import GET_NAMESPACES, Availability


@pytest.fixture
def proxy(own_environment, data):
    """The address of a proxy that is set in the settings file, and refuses connections."""
    for name in [name for name in os.environ if name.upper().endswith(("_PROXY", "_BUNDLE"))]:
        del os.environ[name]
    address = f"127.0.0.1:{free_port()}"
    data.settings_file.write_text(
        f"https_proxy={address}\nHTTP_PROXY=http://me:hunter2@{address}\n"
        f"NO_PROXY=a.example, .b.example\nREQUESTS_CA_BUNDLE={certifi.where()}"
    )
    load_settings(data, {})
    return f"http://{address}"


def test_outside_requests_use_the_schools_proxy_and_authority(proxy):
    def prepare(url):
        return Session().merge_environment_settings(url, {}, None, None, None)

    options = prepare("https://login.example.org")
    assert (options["proxies"]["https"], options["verify"]) == (proxy, certifi.where())
    assert not prepare("https://lms.b.example")["proxies"]


def test_requests_over_loopback_avoid_the_proxy(proxy):
    with serve(lambda socket: socket.send("direct"), "127.0.0.1", 0) as server:
        threading.Thread(target=server.serve_forever).start()
        address = f"http://127.0.0.1:{server.socket.getsockname()[1]}"
        assert Session().get(address).status_code == 426
        with Browser(address).websocket("/") as socket:
            assert socket.recv() == "direct"


def test_the_workers_with_jails_get_no_password_of_a_proxy(proxy):
    environment = site_programs.withhold_secrets(os.environ)
    assert (environment["HTTPS_PROXY"], environment["HTTP_PROXY"]) == (proxy, "")


@pytest.mark.parametrize("written", ["{}", " {} # ours", "'{}'"])
def test_a_sender_may_have_a_quoted_name(tmp_path, written):
    sender, path = '"Academy, Room #8" <a@b.example>', tmp_path / "settings.env"
    path.write_text(f"EMAIL_FROM={written.format(sender)}")
    assert settings_file.read_values(path) == {"EMAIL_FROM": sender}


def test_a_name_is_encoded_as_browsers_do():
    assert read_origin("https://Gießen.example") == "https://xn--gieen-nqa.example"
    assert read_origin("https://münchen.example:8443") == "https://xn--mnchen-3ya.example:8443"
    assert read_origin("https://ß..example") == ""
    with pytest.raises(site_client.ClientError, match="xn--"):
        site_client.choose_site("gießen.example")


def test_a_checkout_on_windows_keeps_the_line_ends(tmp_path):
    shutil.copy(ROOT / ".gitattributes", tmp_path)
    (tmp_path / "8.0.md").write_bytes(b"# Title\n")
    for step in ("init", "add .", "checkout-index --all --prefix=copy/"):
        subprocess.run(["git", "-c", "core.autocrlf=true", *step.split()], cwd=tmp_path, check=True)
    assert (tmp_path / "copy/8.0.md").read_bytes() == b"# Title\n"


def test_a_drive_without_file_modes_is_refused_with_a_remedy(data, tmp_path, monkeypatch):
    folder = tmp_path / "new"
    folder.mkdir()
    folder.chmod(0o777)
    monkeypatch.setattr("tempfile.mkdtemp", lambda **_: folder)
    with pytest.raises(LaunchError, match=r"/mnt/c.*--data"):
        PrivatePostgreSQL(data, None, None).create(tmp_path, 17, tmp_path / "17", "password")
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("wslinfo", "is_hidden"), [("echo nat", True), ("exit 1", True), ("echo mirrored", False)]
)
def test_wsl_shows_a_qr_code_only_if_it_leads_somewhere(tmp_path, monkeypatch, wslinfo, is_hidden):
    (tmp_path / "wslinfo").write_text(f"#!/bin/sh\n{wslinfo}")
    (tmp_path / "wslinfo").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("platform.release", lambda: "6.6.87.2-microsoft-standard-WSL2")
    monkeypatch.setattr(addresses, "list_own_addresses", lambda: ["192.0.2.7"])
    text = "".join(banner.describe_reach("http://192.0.2.7:8000", "", {}))
    assert ("networkingMode" in text, "█" in text) == (is_hidden, not is_hidden)


def test_the_start_says_why_real_labs_are_off(monkeypatch):
    refusal = Availability(None, "Permission denied.", GET_NAMESPACES)
    monkeypatch.setattr(banner, "unsupported", lambda: None)
    monkeypatch.setattr(banner.self_check, "availability", lambda: refusal)
    (line,) = banner.describe_jails({})
    assert "Permission denied." in line and "AppArmor" in line
    assert not list(banner.describe_jails({"REAL_CLUSTERS": "0"}))
    monkeypatch.setattr(banner.self_check, "availability", lambda: Availability("server"))
    assert not list(banner.describe_jails({}))
