"""A pytest plug-in that leaves out the tiers that were not asked for, and names them.

A test is quick, slow, budgeted or full. The first two are the guards, which CI always runs, and it
runs the budgeted ones while it has time. Soak has no tests of its own: it only raises the numbers
of seeds and rounds in `tests/tiers.py`.
"""

import argparse
import os
import re
from collections.abc import Generator
from pathlib import Path

import pytest

VARIABLE = "ACADEMY_TEST_TIERS"  # tests read it while they are imported
FLAGS = {
    "--slow": ("slow budgeted", "run the rest of CI's tests instead of the quick ones"),
    "--slow-guards": ("slow", "run only the slow tests that CI never leaves out"),
    "--budgeted": ("budgeted", "run only the slow tests that CI runs if it has time"),
    "--full": ("quick slow budgeted full", "run every distinct case once"),
    "--soak": ("quick slow budgeted full soak", "run everything, with many more seeds and rounds"),
}
COMMAND = "python3 manage.py test"
TIERS = {
    "quick": f"the quick tests: {COMMAND}",
    "slow": f"the rest of CI: {COMMAND} --slow",
    "full": f"every further case: {COMMAND} --full",
}
BUDGETED = f"the slow tests that are no guards: {COMMAND} --budgeted"
MAIN_LABS = {"raft", "sharding", "caching"}
SOAK = f"more seeds and rounds: {COMMAND} --soak"
QUICK = b"mark.quick"
IN_ANY_TIER = pytest.StashKey[bool]()  # on a test that another plug-in wants to run


def pytest_addoption(parser: pytest.Parser) -> None:
    for flag, (tiers, meaning) in FLAGS.items():
        parser.addoption(flag, dest="tiers", action="store_const", const=tiers, help=meaning)


def choose_tiers(options: argparse.Namespace) -> str:
    """Tests that somebody selects run whether they are quick or slow."""
    selectors = ("file_or_dir", "keyword", "markexpr", "lf")
    is_selection = any(getattr(options, name, None) for name in selectors)
    return options.tiers or ("quick slow budgeted" if is_selection else "quick")


def tier_of(item: pytest.Item) -> str:
    """The closest marker decides, except that any test can have cases in the full tier."""
    names = ["full" if marker.name == "soak" else marker.name for marker in item.iter_markers()]
    if "full" in names[: len(item.own_markers)]:
        return "full"
    tier = next((name for name in names if name in TIERS), "slow")
    return "budgeted" if tier == "slow" and is_budgeted(item) else tier


def is_budgeted(item: pytest.Item) -> bool:
    """A file cannot say so for its tests, because one that is added later must be a guard. So is
    a test that has one of the main labs in its path, its name or the id of its case.
    """
    is_marked = any(marker.name == "budgeted" for marker in item.own_markers)
    return is_marked and MAIN_LABS.isdisjoint(re.findall("[a-z]+", item.nodeid))


def pytest_ignore_collect(collection_path: Path) -> bool | None:
    """Most of the time of collecting goes into importing, so a quick run reads a file first."""
    is_test_file = collection_path.match("test_*.py")
    if is_test_file and os.environ[VARIABLE] == "quick" and not names_quick(collection_path):
        return True
    return None


def names_quick(file: Path) -> bool:
    return QUICK in file.read_bytes()


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Generator[None]:
    for file in {item.path for item in items if tier_of(item) == "quick"}:
        if not names_quick(file):
            raise pytest.UsageError(f"A quick run would miss {file}: write `mark.quick` in it.")
    yield  # after the plug-in that sets IN_ANY_TIER
    wanted = os.environ[VARIABLE].split()

    def is_wanted(item: pytest.Item) -> bool:
        return tier_of(item) in wanted or item.stash.get(IN_ANY_TIER, False)

    left_out = [item for item in items if not is_wanted(item)]
    items[:] = filter(is_wanted, items)
    config.hook.pytest_deselected(items=left_out)


@pytest.hookimpl(trylast=True)
def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    wanted = os.environ[VARIABLE].split()
    tiers = TIERS | {"budgeted": BUDGETED, "soak": SOAK}
    if "slow" not in wanted:
        del tiers["budgeted"]  # --slow includes them
    if others := [words for tier, words in tiers.items() if tier not in wanted]:
        terminalreporter.section("not in this run")
        for words in others:
            terminalreporter.line(words)
