"""The settings file, what follows from SITE_URL, and what the banner says about both."""

import json
import os
import re
import runpy
import stat

import pytest
import yaml

from academy.operations import cli
from academy.operations.install import site_data
from academy.operations.launch import addresses, banner, django_command, site_programs, up
from academy.operations.launch.configuration import settings_file
from academy.operations.launch.configuration.loading import load_settings
from academy.operations.launch.configuration.variables import READERS
from academy.operations.launch.errors import LaunchError
from academy.runtime.paths import ROOT

PUBLIC, LAN = "https://academy.example.org", "192.0.2.7"
TEXT = 'export ALLOW_SIGNUP = "No" # closed\n\n  # a remark\nOIDC_NAME=École #1\nLOG_LEVEL=\n'


@pytest.fixture
def path(own_environment, data, monkeypatch):
    monkeypatch.setattr(addresses, "list_own_addresses", lambda: [LAN])
    return data.settings_file


@pytest.mark.quick
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_it_is_read_as_people_write_it(path, encoding, newline):
    path.write_text(TEXT, encoding, newline=newline)
    assert settings_file.read_values(path) == {"ALLOW_SIGNUP": "0", "OIDC_NAME": "École"}


@pytest.mark.quick
@pytest.mark.parametrize(
    "line",
    [
        "ALLOW_SIGNUP=hunter2",
        "BACKUP_HOUR=24",
        "REQUESTS_CA_BUNDLE=/no/such.pem",
        "METRICS_TOKEN='hunter2",
        "METRICS_TOKEN: hunter2",
        "EMAIL_URL=smtp://me:hunter2#@mail.example.org",
        "DATABASE_URL=postgresql://me:hunter2/x@localhost/academy",
        "SITE_URL=academy.example.org",
        "SITE_URL=https://example.org/academy",
    ],
)
def test_an_unreadable_value_stops_the_start_with_its_line(path, line, capsys, monkeypatch):
    monkeypatch.delattr(up, "site")
    path.write_text(f"# first\n{line}\n")
    assert cli.main(["manage.py", "up"]) == 1
    said = capsys.readouterr().err
    assert f"{path}, line 2: " in said and "hunter2" not in said


def test_a_misspelt_name_gets_the_nearest_one_and_a_wrapped_secret_is_not_shown(path):
    path.write_text("BACKUP_KEPP=1\nhunter2==\n")
    warnings = []
    assert settings_file.read_values(path, warnings.append) == {}
    assert warnings[0].endswith("Did you mean BACKUP_KEEP?")
    assert "line 2" in warnings[1] and "hunter2" not in warnings[1].lower()


@pytest.mark.parametrize(
    "name", ["REQUIRE_STAF_MFA", "REQUIRE_2FA", "allow-guests", "ALLOW_SIGN_UP"]
)
def test_a_misspelt_name_of_the_login_policy_stops_a_start_and_an_upgrade(name, data):
    data.create(None)
    data.settings_file.write_text(f"{name}=1\n")
    with pytest.raises(LaunchError, match=r"line 1: .* could weaken the login policy"):
        site_data.check_settings(data, set())  # which `install --upgrade` calls first


def test_the_environment_may_not_misspell_the_login_policy_either(manage):
    code, said = manage(
        "diffsettings", ALLOW_EMPTY_PASSWORD="1", ALLOWED_HOSTS="a", ALLOW_GUEST="0"
    )
    assert code == 1 and "ALLOW_GUEST is not a setting" in said


@pytest.mark.parametrize("value", ["plain", "a #b", 'it\'s "$HOME" \\', " é "])
def test_a_written_value_is_read_back_and_the_rest_stays(path, value):
    path.write_text("#OIDC_NAME=my note\nexport OIDC_NAME=old\n")
    settings_file.write_values(path, {"OIDC_NAME": value})
    assert settings_file.read_values(path) == {"OIDC_NAME": value}
    assert path.read_text().startswith("#OIDC_NAME=my note\n")


def test_every_example_is_valid_and_every_variable_is_known(path):
    path.write_text(re.sub(r"(?m)^#(?=\w)", "", settings_file.TEMPLATE.read_text()))
    assert settings_file.read_values(path, pytest.fail)
    source = (ROOT / "academy/settings.py").read_text()
    read = set(re.findall(r'(?:env\.\w+|local|read_\w+)\(\s*"([A-Z_]+)"', source))
    assert read - READERS.keys() == {"ADDRESS", "ACADEMY_RELOAD"}


def test_the_environment_wins_and_children_do_not_read_it_again(path, data):
    path.write_text("ALLOW_SIGNUP=0\nALLOW_GUESTS=0\nLABS_DIR=mine\nMETRICS_TOKEN=hunter2")
    os.environ["ALLOW_GUESTS"] = "1"
    assert load_settings(data, {}) == ["ALLOW_GUESTS"]
    assert (os.environ["ALLOW_SIGNUP"], os.environ["ALLOW_GUESTS"]) == ("0", "1")
    assert os.environ["LABS_DIR"] == str(data.path / "mine")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert "hunter2" not in site_programs.worker(data, os.environ, "sandbox").environment.values()
    path.write_text("half an edit")
    assert load_settings(data, {}) == []


def test_a_command_uses_the_database_of_the_running_site(path, data, monkeypatch):
    monkeypatch.setattr(django_command, "django", lambda argv: os.environ["DATABASE_URL"])
    del os.environ["DATABASE_URL"]
    path.write_text("DATABASE_URL=postgresql:///next")
    data.env_file.write_text(json.dumps({"DATABASE_URL": "postgresql:///current"}))
    with data.lock("up"):
        assert django_command.run(["manage.py", "backup"]) == "postgresql:///current"


@pytest.mark.parametrize("command", ["tables roster", "questions read", "content read"])
def test_reading_a_file_needs_no_servers_even_while_they_start(path, data, monkeypatch, command):
    monkeypatch.setattr(django_command, "django", lambda argv: 0)
    monkeypatch.delattr(django_command, "run_with_servers")
    del os.environ["DATABASE_URL"]
    assert django_command.run(["manage.py", *command.split()]) == 0
    with data.lock("up"):
        assert django_command.run(["manage.py", *command.split()]) == 0


@pytest.mark.parametrize(
    ("command", "function"),
    [
        ("up --check", "launch.up.check"),
        ("test", "testing.test_run.main"),
        ("bench", "bench.main.main"),
        ("drill", "drill.main.main"),
    ],
)
def test_temporary_sites_never_read_it(path, monkeypatch, command, function):
    path.write_text("unreadable")
    monkeypatch.setattr(f"academy.operations.{function}", lambda *arguments: 0)
    assert cli.main(["manage.py", *command.split()]) == 0
    with pytest.raises(LaunchError):
        django_command.run(["manage.py", "backup"])


@pytest.mark.filterwarnings("ignore:'academy.settings' found in sys.modules")
@pytest.mark.parametrize(
    ("variables", "is_derived"),
    [
        ({}, True),
        ({"ALLOWED_HOSTS": "", "HTTPS": ""}, True),
        ({"ALLOWED_HOSTS": "localhost"}, False),
        ({"HTTPS": "0"}, False),
    ],
)
def test_site_url_is_enough_unless_hosts_or_https_are_set(path, variables, is_derived):
    os.environ |= {"SITE_URL": "https://Academy.example.org:443/", **variables}
    made = runpy.run_module("academy.settings")
    assert ("academy.example.org" in made["ALLOWED_HOSTS"]) == is_derived
    assert (PUBLIC in made["CSRF_TRUSTED_ORIGINS"]) == is_derived
    for name in ("SESSION_COOKIE_SECURE", "SECURE_SSL_REDIRECT", "SECURE_HSTS_SECONDS"):
        assert bool(made[name]) == is_derived
    assert made["ALLAUTH_TRUSTED_PROXY_COUNT"] == 0


@pytest.mark.filterwarnings("ignore:'academy.settings' found in sys.modules")
@pytest.mark.parametrize(
    ("address", "given", "count"),
    [
        ("127.0.0.1:8000", "", 1),
        ("[::1]:80", "", 1),
        ("127.0.0.1:8000", "0", 0),
        ("0.0.0.0:8000", "", 0),
        ("8000", "", 0),
        ("192.0.2.7:80", "2", 2),
    ],
)
def test_compose_trusts_one_proxy_while_its_port_is_on_loopback(path, address, given, count):
    web = yaml.safe_load((ROOT / "compose.yaml").read_text())["services"]["web"]
    assert web["ports"] == [f"{web['environment']['PUBLISHED_ADDRESS']}:8000"]
    os.environ |= {"PUBLISHED_ADDRESS": address, "TRUSTED_PROXY_COUNT": given}
    assert runpy.run_module("academy.settings")["ALLAUTH_TRUSTED_PROXY_COUNT"] == count


@pytest.mark.parametrize(
    ("host", "variables", "address", "remark"),
    [
        ("127.0.0.1", {}, "http://127.0.0.1:8000", "Only this machine"),
        ("0.0.0.0", {}, f"http://{LAN}:8000", "not encrypted"),
        ("0.0.0.0", {"ALLOWED_HOSTS": "lab.example"}, "http://lab.example:8000", "█"),
        ("127.0.0.1", {"SITE_URL": PUBLIC}, PUBLIC, "must forward to here"),
        ("127.0.0.1", {"SITE_URL": PUBLIC, "HTTPS": "1"}, PUBLIC, "status 400"),
    ],
)
def test_the_address_and_who_may_start_real_labs(path, host, variables, address, remark):
    environment = variables | addresses.derive_variables(variables, host)
    assert addresses.choose_address(environment, host, 8000) == address
    assert remark in "".join(banner.describe_reach(address, "here", environment))
    assert ("REAL_LABS_FOR_GUESTS" in environment) == ("127.0.0.1" in address)


def test_the_banner_warns_of_a_weaker_policy_and_of_an_ignored_file(path, data):
    def describe(**environment):
        return "\n".join(banner.describe_settings(data, environment, []))

    up.record_start(data, {"ALLOW_SIGNUP": "off", "REQUIRE_STAFF_MFA": "1"})
    assert "last start, which had REQUIRE_STAFF_MFA=1." in describe(ALLOW_SIGNUP="0")
    assert "weaker" not in describe(REQUIRE_SCHOOL_LOGIN="1", REQUIRE_STAFF_MFA="yes")
    (data.path / ".env").touch()
    assert f"{data.path}/.env is ignored" in describe()


def test_a_command_beside_a_service_says_which_site_it_uses(path, data, monkeypatch, capsys):
    monkeypatch.setattr(django_command, "SERVICE_COMMAND", data.path)
    django_command.warn_of_service(data)
    del os.environ["ACADEMY_LOCAL"]
    django_command.warn_of_service(data)
    assert capsys.readouterr().err.count("runs as a service") == 1
