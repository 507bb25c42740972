"""`manage.py test`: pytest, on all cores unless paths are named.

The plug-in `pytest_site` does the rest, so plain `pytest` behaves in the same way.
"""

import argparse
import os
import sys
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.testing import pytest_order, pytest_parts
from academy.operations.testing.changed import run_changed
from academy.operations.testing.pytest_tiers import FLAGS
from academy.runtime.paths import COMMAND, INSTALLED, ROOT

PYTEST = [sys.executable, "-m", "pytest"]
TAKE_A_VALUE = ("-k", "-m", "--ignore", "--deselect")
# Whole files go to a process, in the order that `pytest_order` gives them.
BY_FILE = ["--maxprocesses=16", "--dist=loadfile", "--no-loadscope-reorder"]


def main(arguments: list[str]) -> int:
    if INSTALLED:
        raise LaunchError(
            "The tests of the site are in a checkout. `academy test-lab FOLDER` tests a lab."
        )
    end = arguments.index("--") if "--" in arguments else len(arguments)
    options, for_pytest = parse(arguments[:end]), arguments[end + 1 :]
    if options.part:
        for_pytest.append("--part={}/{}".format(*options.part))
    if options.shuffle is not None:
        for_pytest.append(f"--shuffle={options.shuffle}")
    if options.changed is not None:
        command = [*PYTEST, *options.tier, *spread_over_cores(options.tier), *for_pytest]
        return run_changed(options.changed, command, options.dry_run)
    cores = [] if named_paths(for_pytest) else spread_over_cores(options.tier)
    os.chdir(ROOT)
    command = [*PYTEST, *options.tier, *cores, *for_pytest]
    return os.execv(sys.executable, command)  # noqa: S606


def spread_over_cores(tier: list[str]) -> list[str]:
    """Beyond the quick tier, tests often wait for a server or a browser, so they get one more."""
    cores = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
    return ["-n", str(cores + bool(tier)), *BY_FILE]


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} test",
        description="Run the quick tests on all cores. Arguments for pytest go after `--`; the "
        "tests that they name run whether they are quick or slow.",
        epilog=f"For example: {COMMAND} test -- tests/engine -k clock -x",
    )
    tier = parser.add_mutually_exclusive_group()
    for flag, (_, meaning) in FLAGS.items():
        tier.add_argument(
            flag, dest="tier", action="store_const", const=[flag], default=[], help=meaning
        )
    parser.add_argument(
        "--part", type=pytest_parts.parse_part, metavar="K/N", help=pytest_parts.HELP
    )
    parser.add_argument(
        "--shuffle",
        nargs="?",
        type=int,
        const=pytest_order.ANY_SEED,
        metavar="SEED",
        help=pytest_order.HELP,
    )
    parser.add_argument(
        "--changed",
        nargs="?",
        const="HEAD",
        metavar="REF",
        help="run the checks and tests for the files that differ from this commit or branch "
        "(default: HEAD, which means the uncommitted and untracked files)",
    )
    parser.add_argument(
        "--dry-run", action="store_true", help="with --changed, only print what it would run"
    )
    options, unknown = parser.parse_known_args(arguments)
    if options.dry_run and options.changed is None:
        parser.error("--dry-run needs --changed")
    if unknown:
        raise LaunchError(
            f"Arguments for pytest go after `--`, as in: {COMMAND} test -- {' '.join(unknown)}"
        )
    return options


def named_paths(for_pytest: list[str]) -> list[Path]:
    """The files and folders of tests among the arguments."""
    values = {at + 1 for at, one in enumerate(for_pytest) if one in TAKE_A_VALUE}
    names = [one for at, one in enumerate(for_pytest) if at not in values and one[:1] != "-"]
    paths = [(ROOT / name.partition("::")[0]).resolve() for name in names]
    return [path for path in paths if path.exists()]
