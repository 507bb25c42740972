"""`manage.py install` in a scratch prefix. Nothing here changes the machine or leaves loopback."""

import os
import re
import subprocess
import sys
from contextlib import closing, contextmanager, nullcontext
from pathlib import Path
from unittest.mock import Mock

import psutil
import pytest
from django.core.management import call_command
from msgspec.structs import replace

from academy.operations.install import contents, main, programs, proxy_check, server
from academy.operations.install.layout import DATA, PROXY, SITE, Choices, Layout
from academy.operations.install.options import format_options, load_choices
from academy.operations.launch.configuration.settings_file import read_values
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.ports import free_port
from academy.operations.testing.debian_packages import find_program
from academy.runtime.paths import command_line
from academy.web.priorities import REPLY_S_MAX
from labs.sandbox.jail import Availability

DOMAIN = "academy.example.org"
CHOICES = Choices(domain=DOMAIN, data="/var/lib/academy-site", port=8000, https_port=443)
needs_caddy = pytest.mark.needs("caddy")


@pytest.fixture
def prefix(data, monkeypatch):
    if caddy := find_program("caddy", "caddy"):
        monkeypatch.setenv("PATH", str(Path(caddy).parent), prepend=os.pathsep)
    for fetched in Path(sys.prefix).glob("servers/*/bin"):  # or the trial would fetch its own
        monkeypatch.setenv("PATH", f"{os.environ['PATH']}{os.pathsep}{fetched}")
    return data.path


def link_release(layout, release):
    release.mkdir()
    (release / ".venv").symlink_to(sys.prefix)


@pytest.fixture
def install(prefix, monkeypatch):
    """Everything but starting the services."""
    monkeypatch.setattr(main, "start", lambda *_: None)
    monkeypatch.setattr(main.releases, "locate", lambda layout: layout.releases / "this")
    monkeypatch.setattr(main.releases, "build", link_release)
    usual = ["--prefix", str(prefix), "--https-port", str(free_port())]
    return lambda *arguments: main.main([*usual, *arguments])


@pytest.fixture
def certified(tmp_path):
    certificate, key = str(tmp_path / "certificate.pem"), str(tmp_path / "key.pem")
    command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=School"]
    command += ["-addext", f"subjectAltName=DNS:{DOMAIN}", "-out", certificate, "-keyout", key]
    subprocess.run(command, check=True, capture_output=True)
    return replace(CHOICES, certificate=certificate, key=key)


def take_snapshot(folder):
    return {path: path.lstat().st_mtime_ns for path in folder.rglob("*") if not path.is_dir()}


@pytest.mark.quick
def test_a_dry_run_prints_the_files_and_changes_nothing(install, prefix, capsys):
    install("--domain", f"https://{DOMAIN.upper()}/", "--dry-run", "--yes")
    said = capsys.readouterr().out
    assert "User=academy" in said and f"\nhttps://{DOMAIN}:" in said
    assert not prefix.exists()


@pytest.mark.quick
def test_it_asks_first(install, prefix, monkeypatch):
    monkeypatch.setattr("builtins.input", lambda prompt: "")
    with pytest.raises(LaunchError, match="Nothing was changed"):
        install("--domain", DOMAIN)
    assert not prefix.exists()


@pytest.mark.parametrize("name", ["", "a b", "a.org/x", "a.org:80", "*.a.org", "192.0.2.1", "a{"])
def test_only_a_host_name_is_a_domain(install, name):
    with pytest.raises(SystemExit):
        install("--domain", name, "--dry-run")


@needs_caddy
def test_it_can_be_repeated_and_undone_and_leaves_edited_files_alone(install, prefix):
    install("--domain", "old.example.org", "--yes")
    install("--domain", DOMAIN, "--yes")
    layout, first = Layout(load_choices(prefix), prefix), take_snapshot(prefix)
    data = DataDirectory(Path(layout.choices.data))
    assert read_values(data.settings_file) == {"SITE_URL": layout.choices.url}
    install("--yes")
    assert take_snapshot(prefix) == first

    data.settings_file.write_text("SITE_URL=https://mine.example.org")
    with pytest.raises(LaunchError, match="sets SITE_URL"):
        install("--yes")
    layout.caddyfile.write_text(f"# mine\n{layout.caddyfile.read_text()}")
    with pytest.raises(LaunchError, match=r"wrote or edited \S+/Caddyfile"):
        install("--yes")
    kept = take_snapshot(data.path)
    install("--undo", "--yes")
    assert list(filter(Path.exists, contents.render_files(layout))) == [layout.caddyfile]
    assert take_snapshot(data.path) == kept


@needs_caddy
def test_undoing_prints_the_options_that_it_forgets(install, prefix, certified, capsys):
    own = ("--certificate", certified.certificate, "--key", certified.key)
    install("--domain", DOMAIN, "--yes", *own)
    before = load_choices(prefix)
    install("--undo", "--yes")
    main.main([*capsys.readouterr().out.rpartition(" install ")[2].split(), "--yes"])
    assert load_choices(prefix) == before
    assert "--data /srv/site" in format_options(Layout(replace(CHOICES, data="/srv/site")))


def test_the_steps_say_whether_the_site_is_new(install, prefix, capsys):
    install("--domain", DOMAIN, "--dry-run")
    assert "create a new site" in capsys.readouterr().out
    (prefix / DATA).mkdir(parents=True)
    DataDirectory(prefix / DATA).secret_key()
    install("--domain", DOMAIN, "--dry-run")
    assert "keep the site" in capsys.readouterr().out


def test_a_site_that_a_dry_run_may_not_look_into_is_not_called_new(data, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(os, "stat", Mock(side_effect=PermissionError))
        step = main.site_data.describe_content(data)
    assert step.startswith("keep the site")


@pytest.mark.parametrize("options", [(), ("--upgrade",)])
def test_running_exams_are_named_before_it_asks(install, monkeypatch, capsys, options):
    monkeypatch.setattr(main, "ask_git", lambda *_: "origin/main")
    monkeypatch.setattr(programs, "run", Mock(side_effect=AssertionError))
    monkeypatch.setattr(main.site_data, "is_running", lambda data: True)
    monkeypatch.setattr(main.site_data, "run_command", lambda *_: "Final has just opened.")
    monkeypatch.setattr("builtins.input", lambda prompt: print(prompt) or "n")
    with pytest.raises(LaunchError, match="Nothing was changed"):
        install("--domain", DOMAIN, *options)
    assert "Final has just opened.\nGo ahead?" in capsys.readouterr().out


def test_a_jail_that_cannot_work_is_named_with_its_remedy(monkeypatch, settings, capsys):
    settings.MAIL_HOST = "mail.example.org"
    refusal = Availability(None, "No Landlock.", "Enable it.")
    monkeypatch.setattr("labs.live.sandbox_workers.status", lambda: refusal)
    monkeypatch.setattr("labs.runs.real_queue.status", lambda: Availability("server"))
    call_command("missing_features")
    assert capsys.readouterr().out == "Student code does not run. No Landlock. Enable it.\n"


def test_a_site_without_an_administrator_still_gets_its_warnings(data, monkeypatch, capsys):
    replies = [LaunchError("No administrator."), "No mail server."]
    monkeypatch.setattr(main.site_data, "run_command", Mock(side_effect=replies))
    monkeypatch.setattr(main, "proxy_check", Mock(await_site=lambda layout: ""))
    main.start(Mock(layout=Layout(CHOICES), start=lambda: nullcontext(Mock())), data)
    warnings = re.findall("Warning: (.*)", capsys.readouterr().out)
    assert warnings == ["No administrator.", "No mail server."]


def test_the_data_must_be_where_the_service_can_write(tmp_path, monkeypatch):
    server.check_data_path(tmp_path / "new/site", None)
    with pytest.raises(LaunchError, match="could not write"):
        server.check_data_path(Path("/usr/local/academy"), None)
    monkeypatch.setattr(server, "reachable", lambda path, account: path != tmp_path)
    with pytest.raises(LaunchError, match="could not write"):
        server.check_data_path(tmp_path / "new/site", None)


def test_a_service_that_does_not_start_says_how_to_go_on(monkeypatch):
    def run(*command):
        if "restart" in command:
            raise LaunchError("It failed.")

    monkeypatch.setattr(programs, "run", run)
    machine = server.Server(Layout(CHOICES))
    with pytest.raises(LaunchError, match=r"stay enabled.*journalctl.*--undo"), machine.start():
        pass


@pytest.mark.needs("caddy", "systemd")
def test_systemd_accepts_the_units(install, prefix, certified):
    own = ("--certificate", certified.certificate, "--key", certified.key)
    install("--domain", DOMAIN, "--yes", *own)
    units, analyze = prefix / "etc/systemd/system", find_program("systemd-analyze", "systemd")
    (units / "sysinit.target").write_text("[Unit]\n")
    ended = subprocess.run(
        [analyze, "verify", "--man=no", units / SITE, units / PROXY],
        env={"SYSTEMD_UNIT_PATH": str(units)},
        capture_output=True,
        text=True,
    )
    assert ended.returncode == 0 and ".service" not in ended.stderr, ended.stderr
    unit = dict(re.findall(r"(?m)^(\w+)=(.*)", (units / SITE).read_text()))
    assert unit["KillMode"] == "mixed" and int(unit["TimeoutStopSec"]) > REPLY_S_MAX


@needs_caddy
def test_caddy_accepts_the_configuration_of_a_real_server(prefix, tmp_path):
    (tmp_path / "Caddyfile").write_text(contents.render_caddyfile(Layout(CHOICES)))
    adapted = subprocess.check_output(["caddy", "adapt"], cwd=tmp_path, text=True)
    assert '"listen":[":443"]' in adapted and "internal" not in adapted


def test_a_certificate_must_fit_its_key_and_the_domain(certified):
    proxy_check.check_certificate(certified)
    with pytest.raises(LaunchError, match=r"not valid for 'other\.example\.org'"):
        proxy_check.check_certificate(replace(certified, domain="other.example.org"))
    with pytest.raises(LaunchError, match="a certificate and its key"):
        proxy_check.check_certificate(replace(certified, key=certified.certificate))


def test_a_server_gets_only_what_it_lacks_and_starts_at_boot(monkeypatch):
    ran = []
    monkeypatch.setattr(programs, "run", lambda *command: ran.append(" ".join(command)))
    monkeypatch.setattr(programs, "find_account", lambda name: None)
    monkeypatch.setattr(server, "list_missing_packages", lambda layout: ["bubblewrap", "caddy"])
    machine = server.Server(Layout(CHOICES))
    machine.prepare()
    with machine.start():
        assert ran[1].endswith("--no-install-recommends bubblewrap caddy")
        assert ran[2] == "systemctl disable --now caddy"
        assert ran[3].startswith("useradd --system")
        assert f"systemctl enable {PROXY} {SITE}" in ran


@contextmanager
def run_trial(prefix):
    options = ["--prefix", str(prefix), "--domain", DOMAIN, "--https-port", str(free_port())]
    command = command_line("install", "--yes", *options)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as trial:
        try:
            said = ""
            while "Ctrl-C stops it" not in said:
                line = trial.stdout.readline()
                assert line, said
                said += line
            yield psutil.Process(trial.pid), said
        finally:
            trial.terminate()
            trial.communicate()  # or its last lines would meet a closed pipe
    assert trial.returncode == 0


@pytest.mark.full
@needs_caddy
def test_a_site_answers_through_caddy_with_the_policy_of_its_file(install, prefix):
    install("--domain", DOMAIN, "--yes")
    data = DataDirectory(Path(load_choices(prefix).data))
    data.settings_file.write_text("ALLOW_SIGNUP=0\nREAL_CLUSTERS=0\n")
    with run_trial(prefix) as (trial, said):
        layout = Layout(load_choices(prefix), prefix)
        link = re.search(rf"works once: {layout.choices.url}(\S+)", said)[1]
        with closing(proxy_check.connect(layout)) as connection:
            connection.request("GET", link)
            reply = connection.getresponse()
            assert reply.status == 200 and "Secure" in reply.headers["Set-Cookie"]
            reply.read()
            connection.request("GET", "/accounts/signup/")
            assert b'name="password1"' not in connection.getresponse().read()
        (caddy,) = (child for child in trial.children() if child.name() == "caddy")
        listening = [one.laddr for one in caddy.net_connections() if not one.raddr]
        assert listening == [("127.0.0.1", layout.choices.https_port)]
        assert "sign-up is closed" in said and "Warning: There is no mail server" in said
    assert not data.locked()
    assert not any(link in log.read_text() for log in (prefix / "var/log").iterdir())
