"""A pytest plug-in that orders the tests: the longest files first, or shuffled with a printed seed.

The tests of a file stay together, because they share fixtures. Files with a browser come last in
either order: from the first such test on, Playwright's loop runs in the main thread, and no test
can start its own.
"""

import os
import secrets
from collections.abc import Generator
from hashlib import blake2b
from typing import Any

import pytest

from academy.operations.testing.pytest_durations import recorded_seconds
from academy.operations.testing.pytest_tiers import VARIABLE

HELP = "run the files, and the tests in each, in a random order; --full does so by itself"
ANY_SEED = -1


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--shuffle", nargs="?", type=int, const=ANY_SEED, metavar="SEED", help=HELP)


def pytest_configure(config: pytest.Config) -> None:
    seed = config.option.shuffle
    if hasattr(config, "workerinput"):
        config.option.shuffle = config.workerinput["shuffle"]
    elif seed == ANY_SEED or (seed is None and "full" in os.environ.get(VARIABLE, "")):
        config.option.shuffle = secrets.randbelow(1_000_000)


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    node.workerinput["shuffle"] = node.config.option.shuffle


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Generator[None]:
    seed = config.option.shuffle

    def draw(name: str) -> int:
        """By name, so that a part of a run keeps the order that it had in the whole."""
        return int.from_bytes(blake2b(f"{seed} {name}".encode(), digest_size=8).digest())

    if seed is not None:  # before pytest brings together the tests that share a fixture's parameter
        items.sort(key=lambda item: (item.path, draw(item.nodeid)))
    yield
    with_browser = {
        get_file(item) for item in items if "playwright" in getattr(item, "fixturenames", ())
    }
    seconds = recorded_seconds(config.rootpath)
    ranks = {
        file: (file in with_browser, -seconds[file] if seed is None else draw(file), file)
        for file in set(map(get_file, items))
    }
    items.sort(key=lambda item: ranks[get_file(item)])


def get_file(item: pytest.Item) -> str:
    return item.nodeid.partition("::")[0]


def describe_order(config: pytest.Config) -> list[str]:
    seed = config.option.shuffle
    return [] if seed is None else [f"The order is shuffled. To repeat it, add: --shuffle {seed}"]


def pytest_report_header(config: pytest.Config) -> list[str]:
    return describe_order(config)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    for line in describe_order(terminalreporter.config):
        terminalreporter.line(line)
