"""A pytest plug-in that leaves out the tiers that were not asked for, and says what they hold.

A test is quick, slow or full, and CI runs the first two. Soak has no tests of its own: it only
raises the numbers of seeds and rounds in `tests/tiers.py`.
"""

import argparse
import os
from collections import Counter
from collections.abc import Generator
from typing import Any

import pytest

VARIABLE = "ACADEMY_TEST_TIERS"  # tests read it while they are imported
FLAGS = {
    "--slow": ("slow", "run the rest of CI's tests instead of the quick ones"),
    "--full": ("quick slow full", "run every distinct case once"),
    "--soak": ("quick slow full soak", "run everything, with many more seeds and rounds"),
}
COMMAND = "python3 manage.py test"
TIERS = {
    "quick": f"quick tests: {COMMAND}",
    "slow": f"more tests in CI: {COMMAND} --slow",
    "full": f"more cases in the full tier: {COMMAND} --full",
}
IN_ANY_TIER = pytest.StashKey[bool]()  # on a test that another plug-in wants to run
LEFT_OUT = pytest.StashKey[dict[str, int]]()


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
    names = ["full" if marker.name == "soak" else marker.name for marker in item.iter_markers()]
    if "full" in names[: len(item.own_markers)]:
        return "full"
    return next((name for name in names if name in TIERS), "slow")


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Generator[None]:
    yield  # so that only the tests which `-k` and `-m` selected are counted
    wanted = os.environ[VARIABLE].split()

    def is_wanted(item: pytest.Item) -> bool:
        return tier_of(item) in wanted or item.stash.get(IN_ANY_TIER, False)

    left_out = [item for item in items if not is_wanted(item)]
    items[:] = filter(is_wanted, items)
    config.hook.pytest_deselected(items=left_out)
    config.stash[LEFT_OUT] = dict(Counter(map(tier_of, left_out)))
    if hasattr(config, "workeroutput"):  # xdist's controller collects nothing itself
        config.workeroutput["left_out"] = config.stash[LEFT_OUT]


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    if counts := getattr(node, "workeroutput", {}).get("left_out"):
        node.config.stash[LEFT_OUT] = counts


@pytest.hookimpl(trylast=True)
def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    if "soak" in os.environ[VARIABLE]:
        return
    counts = terminalreporter.config.stash.get(LEFT_OUT, {})
    terminalreporter.section("not in this run")
    for tier, words in TIERS.items():
        if tier in counts:
            terminalreporter.line(f"{counts[tier]:6,} {words}")
    terminalreporter.line(f"       more seeds and rounds: {COMMAND} --soak")
