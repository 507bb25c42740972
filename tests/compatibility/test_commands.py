"""The commands and settings that the manual shows keep their arguments and their meaning."""

import json
import os
import subprocess
import sys

import pytest

from academy.runtime.paths import ROOT
from tests.compatibility import write_lists
from tests.compatibility.baselines import HERE, read_list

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
    ("academy.operations.launch.readiness nobody", "", 1, ""),
]

VARIABLES = {
    "SECRET_KEY": "a key that is long enough to sign whatever is signed",
    "DATABASE_URL": "postgresql://somebody@127.0.0.1:5999/elsewhere",
    "REDIS_URL": "redis://127.0.0.1:6999",
    "REDIS_BROKER_URL": "redis://127.0.0.1:6999/7",
    "REDIS_CHUNKS_URL": "redis://127.0.0.1:6999/8",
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
    "s.MAILERS['default']['BACKEND']": "django.core.mail.backends.console.EmailBackend",
    "s.LOGGING['root']['level']": "ERROR",
    "s.DEBUG": True,
    "str(s.LOCAL_DIR)": "/somewhere/local",
    "str(s.STATIC_ROOT)": "/somewhere/static",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "reads", "code", "begins"), MODULES, ids=[line for line, *_ in MODULES]
)
def test_a_module_is_run_from_the_command_line(line, reads, code, begins):
    command = [sys.executable, "-m", *line.split()]
    done = subprocess.run(command, cwd=ROOT, input=reads, capture_output=True, text=True)
    assert (done.returncode, done.stdout[: len(begins)]) == (code, begins), done.stderr
    assert "Traceback" not in done.stderr


def test_every_variable_sets_what_it_did():
    code = "import json; from django.conf import settings as s\n"
    code += f"print(json.dumps([{', '.join(SETTINGS)}]))"
    environment = os.environ | VARIABLES | {"DJANGO_SETTINGS_MODULE": "academy.settings"}
    command = [sys.executable, "-c", code]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert dict(zip(SETTINGS, json.loads(done.stdout), strict=True)) == SETTINGS


def is_accepted(argument, arguments):
    """An option that takes any value now also takes each of its former choices."""
    name, equals, _ = argument.partition("=")
    return argument in arguments or name + equals in arguments


def test_every_command_takes_the_arguments_that_the_last_release_took(tmp_path):
    # In a process of its own, because listing them starts each command of the launcher.
    command = [sys.executable, write_lists.__file__, tmp_path, "--only", "commands"]
    subprocess.run(command, cwd=ROOT, check=True)
    today = read_list(tmp_path, "commands")
    [listed] = HERE.glob("made_with_*/lists/commands.json")
    released = read_list(listed.parents[1], "commands")
    assert sorted(released.keys() - today.keys()) == []
    lost = [
        f"{name} {argument}"
        for name, arguments in released.items()
        for argument in arguments
        if not is_accepted(argument, today[name])
    ]
    assert lost == []
