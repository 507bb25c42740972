"""A pytest plug-in that leaves out the tiers that were not asked for."""

import argparse
import os

import pytest

TIERS = ("quick", "slow")
VARIABLE = "ACADEMY_TEST_TIERS"  # tests read it while they are imported
FLAGS = {
    "--slow": ("slow", "run the slow tests instead of the quick ones"),
    "--soak": ("quick slow soak", "run everything, with many more seeds and rounds"),
}


def pytest_addoption(parser: pytest.Parser) -> None:
    for flag, (tiers, meaning) in FLAGS.items():
        parser.addoption(flag, dest="tiers", action="store_const", const=tiers, help=meaning)


def choose_tiers(options: argparse.Namespace) -> str:
    """Tests that somebody selects run whether they are quick or slow."""
    selectors = ("file_or_dir", "keyword", "markexpr", "lf")
    is_selection = any(getattr(options, name, None) for name in selectors)
    return options.tiers or ("quick slow" if is_selection else "quick")


def tier_of(item: pytest.Item) -> str:
    """The closest marker decides, so a slow file can have a quick test."""
    if item.get_closest_marker("soak"):  # also on one case of a test that is marked otherwise
        return "soak"
    return next((one.name for one in item.iter_markers() if one.name in TIERS), "quick")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    wanted = os.environ[VARIABLE].split()
    config.hook.pytest_deselected(items=[item for item in items if tier_of(item) not in wanted])
    items[:] = [item for item in items if tier_of(item) in wanted]
