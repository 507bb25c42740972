"""A pytest plug-in that reports how long each file of tests and each fixture took.

A run prints the longest of both, and lists the fixtures in `.durations/`. Only a run of a whole
tier leaves the list of its files there, so a copy in `tests/durations/` is never that of a partial
run. Those copies decide which files start first. With `--tally`, the last line of `.ci/run` can
count the tests of all its stages.
"""

import os
from collections import Counter, defaultdict
from collections.abc import Generator, Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from time import perf_counter
from typing import Any

import pytest

from academy.operations.testing.pytest_tiers import VARIABLE, tier_of

LEFT = Path(".durations")
RECORDED = Path("tests/durations")
PRINTED_MAX = 10
SELECTORS = (
    *("file_or_dir", "keyword", "markexpr", "lf", "stepwise", "part"),
    *("deselect", "ignore", "ignore_glob", "setuponly"),
)
OUTCOMES = ("passed", "failed", "error", "skipped")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--tally", type=Path, metavar="FILE", help="append each test's outcome to this file"
    )


def recorded_seconds(root: Path) -> Counter[str]:
    """The recorded duration of each file in the tiers that are running, or 0 if there is none."""
    return read_seconds(root / RECORDED, os.environ.get(VARIABLE, "").split())


def read_seconds(folder: Path, tiers: Iterable[str]) -> Counter[str]:
    seconds: Counter[str] = Counter()
    for tier in tiers:
        record = folder / f"{tier}.txt"
        for line in record.read_text().splitlines() if record.exists() else ():
            duration, _unit, file = line.split(maxsplit=2)
            seconds[file] += int(duration)
    return seconds


class Stopwatch:
    """Adds the tier and the fixtures' times to each report, which xdist sends to its controller."""

    def __init__(self) -> None:
        self.fixture_seconds: list[tuple[str, float]] = []
        self.teardown_began: dict[pytest.FixtureDef[Any], float] = {}

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[Any]) -> Generator[None, Any, Any]:
        began = perf_counter()
        value = yield
        self.record(fixturedef, began)
        # The last finalizer runs first.
        fixturedef.addfinalizer(lambda: self.teardown_began.setdefault(fixturedef, perf_counter()))
        return value

    def pytest_fixture_post_finalizer(self, fixturedef: pytest.FixtureDef[Any]) -> None:
        if fixturedef in self.teardown_began:
            self.record(fixturedef, self.teardown_began.pop(fixturedef))

    def record(self, fixture: pytest.FixtureDef[Any], began: float) -> None:
        name = f"{fixture.argname} in {fixture.func.__module__}"
        self.fixture_seconds.append((name, perf_counter() - began))

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, Any, Any]:
        report = yield
        report.tier = tier_of(item)
        report.fixture_seconds, self.fixture_seconds = self.fixture_seconds, []
        return report


class Durations:
    """Adds up the reports. A shared fixture also counts for the first file that uses it."""

    def __init__(self) -> None:
        self.lists: dict[str, dict[str, float]] = defaultdict(lambda: defaultdict(float))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if hasattr(report, "tier"):  # the report of a crashed worker has none
            self.lists[report.tier][report.nodeid.partition("::")[0]] += report.duration
            for fixture, seconds in report.fixture_seconds:
                self.lists["fixtures"][fixture] += seconds

    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        names = ["fixtures"]
        if is_whole(session, exitstatus):
            # The full tier widens some sweeps of the other tiers, so it does not measure those.
            tiers = os.environ.get(VARIABLE, "").split()
            names += tiers[-1:] if "full" in tiers else tiers
        folder = session.config.rootpath / LEFT
        for name in self.lists.keys() & names:
            with suppress(PermissionError):  # a run as root may have left it
                folder.mkdir(exist_ok=True)
                (folder / f"{name}.txt").write_text("\n".join([*format_list(self.lists[name]), ""]))

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        for name, seconds in sorted(self.lists.items()):
            if long_count := sum(duration >= 1 for duration in seconds.values()):
                terminalreporter.section(f"durations: {name}")
                for line in format_list(seconds)[: min(long_count, PRINTED_MAX)]:
                    terminalreporter.line(line)
                terminalreporter.line(f"{sum(seconds.values()):5.0f} s  in all")
        if tally := terminalreporter.config.option.tally:
            stats = terminalreporter.stats
            with tally.open("a") as file:
                file.writelines(f"{one}\n" for one in OUTCOMES for _ in stats.get(one, ()))


def is_whole(session: pytest.Session, exitstatus: int) -> bool:
    has_ended = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED)
    is_selection = any(session.config.getoption(name, None) for name in SELECTORS)
    was_stopped = session.shouldfail or session.shouldstop
    return has_ended and not (is_selection or was_stopped)


def format_list(seconds: Mapping[str, float]) -> list[str]:
    longest_first = sorted(seconds, key=lambda entry: -seconds[entry])
    return [f"{seconds[entry]:5.0f} s  {entry}" for entry in longest_first]


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Stopwatch())
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(Durations())
