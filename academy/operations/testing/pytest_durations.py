"""A pytest plug-in that reports how long each file of tests took.

A run prints its longest files and leaves the list in `.durations/`. The copies of such lists in
`tests/durations/` decide which files start first.
"""

import os
from collections import Counter
from contextlib import suppress
from pathlib import Path

import pytest

from academy.operations.testing.pytest_tiers import VARIABLE

LEFT = Path(".durations")
RECORDED = Path("tests/durations")
PRINTED_MAX = 30


def recorded_seconds(root: Path) -> Counter[str]:
    """The recorded duration of each file in the tiers that are running, or 0 if there is none."""
    seconds: Counter[str] = Counter()
    for tier in os.environ.get(VARIABLE, "").split():
        record = root / RECORDED / f"{tier}.txt"
        for line in record.read_text().splitlines() if record.exists() else ():
            duration, _unit, file = line.split(maxsplit=2)
            seconds[file] += int(duration)
    return seconds


class Durations:
    """Adds up the time of each file. A shared fixture counts for the first file that uses it."""

    def __init__(self) -> None:
        self.seconds: dict[str, float] = {}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        file = report.nodeid.partition("::")[0]
        self.seconds[file] = self.seconds.get(file, 0) + report.duration

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        if not self.seconds:
            return
        longest_first = sorted(self.seconds.items(), key=lambda entry: -entry[1])
        lines = [f"{seconds:5.0f} s  {file}" for file, seconds in longest_first]
        name = LEFT / f"{'-'.join(os.environ[VARIABLE].split())}.txt"
        path = terminalreporter.config.rootpath / name
        with suppress(PermissionError):  # a run as root may have left it
            path.parent.mkdir(exist_ok=True)
            path.write_text("".join(f"{line}\n" for line in lines))
        terminalreporter.section("longest files")
        for line in lines[:PRINTED_MAX]:
            terminalreporter.line(line)
        terminalreporter.line(f"{sum(self.seconds.values()):5.0f} s  in all, listed in {name}")


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(config, "workerinput"):  # xdist's workers send their reports to the controller
        config.pluginmanager.register(Durations())
