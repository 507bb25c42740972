"""A process imports only what it needs, because imports are most of what a small command costs."""

import subprocess
import sys

import pytest

from academy.runtime.paths import ROOT

SITE = {"psycopg", "redis", "lessons.models", "academy.urls"}
SELDOM_NEEDED = {"PIL", "bs4", "chardet", "mammoth", "xlsxwriter"}
PAGES = {"academy.urls", "lessons.admin", "academy.learning.templatetags.learning"}


def run_and_list_modules(code):
    """Returns the output of the code, and the modules that it has loaded."""
    script = f"import sys; sys.path[0] = {str(ROOT)!r}; {code}; print(*sys.modules)"
    ended = subprocess.run([sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True)
    assert ended.returncode == 0, ended.stderr
    said, _, modules = ended.stdout.rstrip().rpartition("\n")
    return said, set(modules.split())


@pytest.mark.parametrize(
    ("command", "content", "expected"),
    [
        ("questions read", "Raft has a leader. {T}\n", "GIFT: 1 of 1 can be imported."),
        ("content read", "Raft has a leader.\n", "Raft has a leader."),
        ("itemstats", "q1:1,q2:2\n1,2\n0,1\n", '"alpha"'),
    ],
)
def test_a_command_that_reads_a_file_does_not_load_the_site(tmp_path, command, content, expected):
    (tmp_path / "file.txt").write_text(content)
    argv = ["manage.py", *command.split(), str(tmp_path / "file.txt")]
    said, modules = run_and_list_modules(f"from academy.operations.cli import main; main({argv})")
    assert expected in said
    assert not modules & {*SITE, "academy.settings"}


def test_the_setup_of_django_leaves_out_the_views_and_the_libraries_for_files():
    _, modules = run_and_list_modules("import academy, django; django.setup()")
    assert "academy.celery" in modules
    assert not modules & (SELDOM_NEEDED | PAGES)


def test_the_setup_of_django_fills_every_hook_without_loading_its_function():
    said, _ = run_and_list_modules(
        "import gc, academy.preload, django; from labs.hooks import Hook; django.setup(); "
        "print('academy.gradebook.predictions' in sys.modules); academy.preload.load(); "
        "gc.unfreeze(); hooks = [one for one in gc.get_objects() if type(one) is Hook]; "
        "print({(one.find.__module__, callable(one.find())) for one in hooks})"
    )
    assert said.splitlines() == ["False", "{('academy.hooks', True)}"]


@pytest.mark.slow
def test_the_preloaded_code_holds_no_thread_and_no_connection_that_a_fork_would_share():
    said, modules = run_and_list_modules(
        "import psutil, academy.preload; academy.preload.load(); "
        "from django.contrib.staticfiles.storage import storages; assert not storages._storages; "
        "print(psutil.Process().num_threads(), psutil.Process().net_connections('all'))"
    )
    assert said == "1 []"
    assert "academy.urls" in modules


@pytest.mark.slow
def test_an_idle_worker_with_jails_holds_neither_pages_nor_labs():
    said, modules = run_and_list_modules(
        "import psutil, academy.preload_worker; academy.preload_worker.load(); "
        "print(psutil.Process().num_threads(), psutil.Process().net_connections('all'))"
    )
    assert said == "1 []"
    assert not modules & {"academy.urls", "uvicorn", "labs.catalog.locks.lab"}
