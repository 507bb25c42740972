"""A pytest plug-in for the budget of `.ci/run`. After `--deadline` it starts no budgeted test, and
`--tally` lets the closing lines of CI count those and all other tests.
"""

import time
from pathlib import Path

import pytest

from academy.operations.testing.pytest_tiers import COMMAND, FLAGS, tier_of

REMEDY = f"To run the budgeted tests: {COMMAND} --budgeted"
UNREACHED = f"CI's time was used up. {REMEDY}"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--deadline", type=int, metavar="UNIX_TIME", help="start no budgeted test after this time"
    )
    parser.addoption(
        "--tally", type=Path, metavar="FILE", help="append each test's outcome to this file"
    )


def is_past_deadline(config: pytest.Config) -> bool:
    deadline = config.getoption("deadline", None)
    return deadline is not None and time.time() >= deadline


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    if is_past_deadline(item.config) and tier_of(item) == "budgeted":
        pytest.skip(UNREACHED)


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """A selection or a part may have only guards, or none."""
    is_half = session.config.option.tiers in (FLAGS["--slow-guards"][0], FLAGS["--budgeted"][0])
    if is_half and exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK


def pytest_terminal_summary(
    config: pytest.Config, terminalreporter: pytest.TerminalReporter
) -> None:
    if config.option.tally and not hasattr(config, "workerinput"):
        stats = terminalreporter.stats
        outcomes = [
            one for one in ("passed", "failed", "error", "skipped") for _ in stats.get(one, ())
        ]
        outcomes += [
            "unreached" for one in stats.get("skipped", ()) if UNREACHED in one.longrepr[2]
        ]
        with config.option.tally.open("a") as tally:
            tally.writelines(f"{outcome}\n" for outcome in outcomes)
