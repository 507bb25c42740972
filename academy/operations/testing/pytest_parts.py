"""A pytest plug-in that runs one of several parts of the tests, as in `--part 2/6`.

A part consists of whole files, because the tests of a file share fixtures. The parts depend only on
the selected files and their recorded durations, so different machines agree on them.
"""

import argparse
import re
from collections import Counter
from collections.abc import Generator, Iterable

import pytest

from academy.operations.testing.pytest_durations import recorded_seconds

HELP = "run only the Kth of N parts, which take about the same time"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", type=parse_part, metavar="K/N", help=HELP)


def parse_part(text: str) -> tuple[int, int]:
    match = re.fullmatch(r"(\d{1,3})/(\d{1,3})", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"write 2/6 for the second of six parts, not {text}")
    return int(match[1]), int(match[2])


def divide_files(files: Iterable[str], seconds: Counter[str], count: int) -> list[Counter[str]]:
    """Gives each file, the longest first, to the part that is the shortest so far."""
    parts: list[Counter[str]] = [Counter() for _ in range(count)]
    for file in sorted(set(files), key=lambda file: (-seconds[file], file)):
        min(parts, key=Counter.total)[file] = max(seconds[file], 1)
    return parts


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Generator[None]:
    yield
    if config.option.part:
        number, count = config.option.part
        files = {item: item.nodeid.partition("::")[0] for item in items}
        part = divide_files(files.values(), recorded_seconds(config.rootpath), count)[number - 1]
        config.hook.pytest_deselected(items=[item for item in items if files[item] not in part])
        items[:] = [item for item in items if files[item] in part]
