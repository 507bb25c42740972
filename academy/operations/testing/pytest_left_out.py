"""A pytest plug-in that leaves out the tests whose needs this machine cannot meet, and ends the run
with a list of them. In CI, such a test fails instead.
"""

import os
from collections import Counter, defaultdict
from collections.abc import Generator

import pytest

from academy.operations.testing.needs import explain_if_missing

REQUIRE_ALL = "ACADEMY_TEST_REQUIRE_ALL"


def list_machine_needs(item: pytest.Item) -> set[str]:
    needs = {need for marker in item.iter_markers("needs") for need in marker.args}
    if "playwright" in getattr(item, "fixturenames", ()):
        needs.add("chromium")
    return needs


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    for need in sorted(list_machine_needs(item) - {"servers"}):
        if reason := explain_if_missing(need):
            if os.environ.get(REQUIRE_ALL):
                pytest.fail(f"No test may be left out here. {reason}", pytrace=False)
            pytest.skip(reason)


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> Generator[None]:
    yield
    files: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for report in terminalreporter.stats.get("skipped", ()):
        reason = report.longrepr[2].removeprefix("Skipped: ")
        files[reason][report.nodeid.partition("::")[0]] += 1
    if files:
        terminalreporter.section("tests that could not run", yellow=True)
    for reason, counts in sorted(files.items()):
        for file, count in sorted(counts.items()):
            terminalreporter.line(f"{count:5} in {file}")
        terminalreporter.line(f"{reason}\n", bold=True)
