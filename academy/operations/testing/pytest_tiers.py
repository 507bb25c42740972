"""A pytest plug-in that leaves out the tiers that were not asked for, and names them.

A test is quick, slow or full, and CI runs the first two. Soak has no tests of its own: it only
raises the numbers of seeds and rounds in `tests/tiers.py`.
"""

import argparse
import os
from collections.abc import Generator
from pathlib import Path

import pytest

VARIABLE = "ACADEMY_TEST_TIERS"  # tests read it while they are imported
FLAGS = {
    "--slow": ("slow", "run the rest of CI's tests instead of the quick ones"),
    "--ci": ("quick slow", "run the quick and the slow tests together, as CI does"),
    "--full": ("quick slow full", "run every distinct case once"),
    "--soak": ("quick slow full soak", "run everything, with many more seeds and rounds"),
}
COMMAND = "python3 manage.py test"
TIERS = {
    "quick": f"the quick tests: {COMMAND}",
    "slow": f"the rest of CI: {COMMAND} --slow",
    "full": f"every further case: {COMMAND} --full",
}
MAIN_LABS = {"raft", "sharding", "caching"}  # which CI keeps of a sweep over labs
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
    return options.tiers or ("quick slow" if is_selection else "quick")


def tier_of(item: pytest.Item) -> str:
    """The closest marker decides, except that any test can have cases in the full tier."""
    names = [marker.name for marker in item.iter_markers()]
    if "full" in names[: len(item.own_markers)]:
        return "full"
    return next((name for name in names if name in TIERS), "slow")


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
    tiers = TIERS | {"soak": SOAK}
    if others := [words for tier, words in tiers.items() if tier not in wanted]:
        terminalreporter.section("not in this run")
        for words in others:
            terminalreporter.line(words)
