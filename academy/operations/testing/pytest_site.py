"""The pytest plug-in that `pyproject.toml` loads. It gives a run everything that its tests need.

Before Django reads its settings, the environment is pointed at throwaway servers, so that no test
can reach a running site. Once the tests are collected, whatever they need is started or installed.

With xdist, only the workers collect tests, and only the controller starts anything. A worker
therefore leaves its needs in a file, which the controller reads before it hands out the first test.
"""

import os
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from django.db import connection
from hypothesis.internal.conjecture import providers

from academy.operations.launch.errors import LaunchError
from academy.operations.testing import pytest_databases, pytest_tiers
from academy.operations.testing.needs import NEEDS, install_if_missing, locate_own_bubblewrap
from academy.operations.testing.pytest_left_out import list_machine_needs
from academy.operations.testing.real_programs import get_real_programs
from academy.operations.testing.throwaway_servers import TEMPLATE, ThrowawayServers
from academy.runtime import open_files
from academy.runtime.paths import ROOT
from labs.engine.garbage import collect_seldom

TESTS = ROOT / "tests"
# Everything else in tests/ gets the servers. A test in another place has to ask for them.
WITHOUT_SERVERS = (
    *("engine", "exercises", "javascript", "maelstrom", "parts", "real", "studio", "tables"),
    *("test_changed.py", "test_docs.py", "test_formatting.py", "test_script_types.py"),
)
CONTROLLER = "ACADEMY_TEST_CONTROLLER"  # the id of the process that owns the servers
# What a running site, or a pytest that started this one, may have left in the environment.
FOREIGN = (
    *("REDIS_", "CELERY_", "STATIC_ROOT", "SITE_URL", "EMAIL_URL"),
    *("PYTEST_XDIST_WORKER", "PYTEST_XDIST_TESTRUNUID"),
)
SERVERS = pytest.StashKey[ThrowawayServers]()
PROVIDED = pytest.StashKey[bool]()


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    if not is_worker():
        cleanup = ExitStack()
        early_config.add_cleanup(cleanup.close)
        servers = early_config.stash[SERVERS] = ThrowawayServers(cleanup)
        for name in [name for name in os.environ if name.startswith(FOREIGN)]:
            del os.environ[name]
        os.environ |= servers.build_environment() | {
            CONTROLLER: str(os.getpid()),
            pytest_tiers.VARIABLE: pytest_tiers.choose_tiers(early_config.known_args_namespace),
            # Playwright's loop runs in the main thread, beside Django's own code.
            "DJANGO_ALLOW_ASYNC_UNSAFE": "1",
            "DJANGO_SETTINGS_MODULE": "academy.settings",
            "PYTHONUNBUFFERED": "1",
        }
        os.environ["PATH"] = f"{os.environ.get('PATH', os.defpath)}:{locate_own_bubblewrap()}"
        # Tests start hundreds of programs, and each would compile the whole site again.
        os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
        sys.dont_write_bytecode = False
        open_files.raise_limit()
    pytest_databases.choose(os.environ)


def is_worker() -> bool:
    """A pytest that a test starts inherits the worker's variables, but has another parent."""
    return "PYTEST_XDIST_WORKER" in os.environ and os.environ.get(CONTROLLER) == str(os.getppid())


def pytest_collection() -> None:
    os.chdir(ROOT)  # editors start pytest anywhere, and tests name files from the checkout's root
    collect_seldom()  # collecting makes millions of objects that stay
    # Hypothesis would parse every loaded module for constants to try. That takes seconds, and makes
    # a test's examples depend on what other tests have imported.
    providers.is_local_module_file = lambda _: False  # type: ignore[assignment]


@pytest.hookimpl(tryfirst=True)
def pytest_collection_finish(session: pytest.Session) -> None:
    needs = {need for item in session.items for need in list_needs(item)}
    if "database" in needs:
        connection.settings_dict["TEST"]["TEMPLATE"] = TEMPLATE
    if is_worker():
        locate_needs(os.environ["PYTEST_XDIST_WORKER"]).write_text("\n".join(needs))
    elif not session.config.option.collectonly:
        provide(session.config, needs)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_node_collection_finished(node: Any) -> None:
    provide(node.config, set(locate_needs(node.gateway.id).read_text().splitlines()))


def locate_needs(worker: str) -> Path:
    return Path(os.environ["ACADEMY_LOCAL"], f"needs-{worker}")


def list_needs(item: pytest.Item) -> set[str]:
    fixtures = getattr(item, "fixturenames", ())
    needs = list_machine_needs(item)
    uses_database = "django_db_setup" in fixtures or item.get_closest_marker("django_db")
    if uses_database or tests_the_site(item.path):
        needs.add("servers")
    if uses_database:
        needs.add("database")
    return needs


def tests_the_site(file: Path) -> bool:
    return file.is_relative_to(TESTS) and file.relative_to(TESTS).parts[0] not in WITHOUT_SERVERS


def provide(config: pytest.Config, needs: set[str]) -> None:
    if config.stash.get(PROVIDED, False):  # every worker collects the same tests
        return
    config.stash[PROVIDED] = True
    with_template, needs = "database" in needs, needs - {"database"}
    if unknown := needs - {"servers", *NEEDS}:
        pytest.exit(f"A test needs {', '.join(unknown)}, which needs.py does not know.", 4)
    # Any test of the site may run student code, which is jailed with bubblewrap where possible.
    for name in sorted({"bubblewrap" if need == "servers" else need for need in needs}):
        install_if_missing(name)
    if "bubblewrap" in needs and config.option.tiers:  # the quick tests start no real cluster
        get_real_programs()
    try:
        if "servers" in needs:
            config.stash[SERVERS].start(with_template)
    except LaunchError as error:
        pytest.exit(str(error), returncode=1)
