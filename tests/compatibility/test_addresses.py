"""Command lines, addresses and settings that the documentation of earlier releases names."""

import json
import os
import subprocess
import sys

import pytest
from django.core.management import get_commands, load_command_class
from django.urls import is_valid_path

from academy.runtime.paths import ROOT
from tests.compatibility.conftest import MADE, MADE_LAST

ROUTES = {one for made in (MADE, MADE_LAST) for one in (made / "routes.txt").read_text().split()}

# What Django runs: a command, and each option that was documented or that it had.
COMMANDS = [
    "backup",
    "backup site.academy",
    "collectstatic --no-input --verbosity 0",
    "concepts",
    "concepts --json",
    "concepts --check",
    "content validate",
    "content validate --folder texts",
    "content import",
    "content import --strict --no-posters --folder texts",
    "content export",
    "content export 8.5 8.6 --force --folder texts",
    "content diff 8.5 --folder texts",
    "createsuperuser",
    "delete_account alice",
    "delete_account alice --yes",
    "expire_guests --days 30 --dry-run",
    "export_data alice --out alice.zip",
    "gradebook --check --class 3",
    "gradebook --repost --class 3",
    "itemstats marks.csv",
    "login_link --first-instructor",
    "migrate",
    "prepare --without-static --first-login",
    "regrade q-8-5-votes --class 3 --mode new_key",
    "regrade q-8-5-votes --class 3 --mode best_of --apply --reason because",
    "regrade --challenge",
    "regrade --challenge elect-after-crash --lab raft --class 3",
    "reset_link alice --base https://academy.example.org",
    "restore site.academy",
    "restore site.academy --replace",
    "roles",
    "roles --add",
    "shell",
    "simulate_class --students 30 --quiz check-8-5",
    "simulate_class --quiz a --attempts 2 --class b --seed 8 --truth q=a",
    "simulate_class --quiz a --instructor c --password d --yes",
]

# What the launcher runs: its help names each option.
LAUNCHED = {
    "up": ["--host", "--port", "--check"],
    "test": ["--"],
    "remove": ["--yes"],
    "bench": ["stream", "gradebook", "--players", "--students", "--columns"],
    "bench stream": ["--players", "--seconds", "--speed", "--every", "--lab", "--scenario"],
    "bench gradebook": ["--students", "--columns", "--times"],
}

HISTORY = """{"process": "c1", "type": "invoke", "f": "write", "key": "x", "value": "1"}
{"process": "c1", "type": "ok", "f": "write", "key": "x", "value": "1"}
{"process": "c2", "type": "invoke", "f": "read", "key": "x", "value": null}
{"process": "c2", "type": "ok", "f": "read", "key": "x", "value": null}
"""

# `python -m` with these arguments, what it reads, its exit code, how what it prints begins.
MODULES = [
    ("labs.catalog --list", "", 0, "["),
    ("labs.catalog raft --seed 7 --scenario leader-crash --until 1s", "", 0, "     0.0000"),
    ("labs.catalog raft --param nodes=3 --until 1s --json", "", 0, '{"kind":'),
    ("labs.catalog raft --until 1s --chunks", "", 0, "{"),
    ("labs.engine.check - --model kv", HISTORY, 1, "not linearizable\n"),
    ("labs.engine.check - --consistency causal --model kv --budget 9", HISTORY, 0, "causal\n"),
    ("labs.engine.bench --help", "", 0, "usage: python -m labs.engine.bench"),
    ("labs.engine.schema", "", 0, "// Made by `python -m labs.engine.schema`"),
    ("labs.catalog.sharding.placement --scheme jump --buckets 10", "x\ny\nz\n", 0, "7\n4\n3\n"),
    (
        "labs.catalog.caching.policies --policy sieve --capacity 1000000",
        "x 10\ny 20\nx 10\nz 5\n",
        0,
        "hits: 1\nmisses: 3\n",
    ),
    ("academy.launch.ready nobody", "", 1, ""),
]

VARIABLES = {
    "SECRET_KEY": "a key that is long enough to sign whatever is signed",
    "DATABASE_URL": "postgresql://somebody@127.0.0.1:5999/elsewhere",
    "REDIS_URL": "redis://127.0.0.1:6999",
    "REDIS_BROKER_URL": "redis://127.0.0.1:6999/7",
    "REDIS_CHUNKS_URL": "redis://127.0.0.1:6999/8",
    "REDIS_LAYER_URL": "redis://127.0.0.1:6999/9",  # may be set; nothing has a use for it
    "ALLOWED_HOSTS": "academy.example.org,localhost",
    "HTTPS": "1",
    "CSRF_TRUSTED_ORIGINS": "https://academy.example.org",
    "TRUSTED_PROXY_COUNT": "2",
    "EMAIL_BACKEND": "django.core.mail.backends.console.EmailBackend",
    "LOG_LEVEL": "ERROR",
    "DEBUG": "1",
    "ACADEMY_LOCAL": "/somewhere/local",
    "STATIC_ROOT": "/somewhere/static",
}
SETTINGS = {
    "s.SECRET_KEY": VARIABLES["SECRET_KEY"],
    "s.DATABASES['default']['NAME']": "elsewhere",
    "s.CELERY_BROKER_URL": "redis://127.0.0.1:6999/7",
    "s.REDIS_CHUNKS_URL": "redis://127.0.0.1:6999/8",
    "s.ALLOWED_HOSTS": ["academy.example.org", "localhost"],
    "s.SESSION_COOKIE_SECURE": True,
    "s.CSRF_TRUSTED_ORIGINS": ["https://academy.example.org"],
    "s.ALLAUTH_TRUSTED_PROXY_COUNT": 2,
    "s.EMAIL_BACKEND": "django.core.mail.backends.console.EmailBackend",
    "s.LOGGING['root']['level']": "ERROR",
    "s.DEBUG": True,
    "str(s.LOCAL_DIR)": "/somewhere/local",
    "str(s.STATIC_ROOT)": "/somewhere/static",
}


@pytest.mark.parametrize("line", COMMANDS)
def test_a_django_command_takes_its_arguments(line):
    name, *arguments = line.split()
    load_command_class(get_commands()[name], name).create_parser("manage.py", name).parse_args(
        arguments
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", LAUNCHED)
def test_a_command_of_the_launcher_has_its_options(name, manage):
    code, said = manage(*name.split(), "--help")
    assert code == 0, said
    assert [option for option in LAUNCHED[name] if option not in said] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "reads", "code", "begins"), MODULES, ids=[line for line, *_ in MODULES]
)
def test_a_module_is_run_from_the_command_line(line, reads, code, begins):
    command = [sys.executable, "-m", *line.split()]
    done = subprocess.run(command, cwd=ROOT, input=reads, capture_output=True, text=True)
    assert (done.returncode, done.stdout[: len(begins)]) == (code, begins), done.stderr
    assert "Traceback" not in done.stderr


def test_every_address_leads_somewhere():
    """The admin's pattern for all unknown addresses has no name."""
    found = {route: is_valid_path(route) for route in sorted(ROUTES)}
    assert [route for route, match in found.items() if not (match and match.url_name)] == []


@pytest.mark.slow
def test_the_servers_find_what_they_are_told_to_run():
    """By these names compose.yaml and the Dockerfile start uvicorn and Celery."""
    code = "import academy.asgi, academy.wire, academy.celery\n"
    code += "academy.asgi.application, academy.wire.Wire, academy.celery.app"
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=True)


def test_every_variable_sets_what_it_did():
    code = "import json; from django.conf import settings as s\n"
    code += f"print(json.dumps([{', '.join(SETTINGS)}]))"
    environment = os.environ | VARIABLES | {"DJANGO_SETTINGS_MODULE": "academy.settings"}
    command = [sys.executable, "-c", code]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert dict(zip(SETTINGS, json.loads(done.stdout), strict=True)) == SETTINGS
