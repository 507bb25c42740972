"""`manage.py test --changed [REF]`: the checks and the tests for the files that changed."""

import subprocess
import textwrap
import time
from collections.abc import Iterable
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from academy.operations.testing import areas, checks, pytest_cases
from academy.operations.testing.areas import Reason
from academy.runtime.paths import ROOT

PRINTED_FILES_MAX = 5
NO_TESTS = 5  # pytest's exit code when the chosen tier has none of the selected tests


def run_changed(ref: str, pytest_command: list[str], dry_run: bool) -> int:
    began = time.monotonic()
    files = list_changed_files(ref)
    if not files:
        say(f"No file differs from {ref}. To test commits, name an earlier one: --changed HEAD~1")
        return 0
    reasons: dict[Reason, list[str]] = {}
    for file in files:
        for reason in areas.find_reasons(file):
            reasons.setdefault(reason, []).append(file)
    is_everything = any(reason.tests == areas.EVERYTHING for reason in reasons)
    chosen_checks = checks.CHECKS if is_everything else checks.select_checks(files)
    explain_choice(reasons, chosen_checks)
    if dry_run:
        return 0
    failed = checks.run_checks(chosen_checks)
    if tests := areas.select_tests(reasons):
        say("== tests")
        command = [*pytest_command, *list_full_cases(reasons), *build_pytest_arguments(tests)]
        if subprocess.run(command, cwd=ROOT).returncode not in (0, NO_TESTS):
            failed.append("tests")
    verdict = f"FAILED: {', '.join(failed)}" if failed else "Passed"
    say(f"\n{verdict} (after {time.monotonic() - began:.0f} s).")
    return int(bool(failed))


def list_changed_files(ref: str, checkout: Path = ROOT) -> list[str]:
    """What differs from the last commit that HEAD shares with `ref`, committed or not. A file that
    was moved counts under both names.
    """

    def git(*arguments: str) -> str:
        try:
            done = subprocess.run(["git", *arguments], cwd=checkout, capture_output=True, text=True)
        except FileNotFoundError:
            raise LaunchError("--changed needs git, which is not on PATH.") from None
        if done.returncode:
            why = done.stderr.strip() or "they have no commit in common."
            raise LaunchError(f"git cannot compare this checkout with {ref}: {why}")
        return done.stdout

    base = git("merge-base", "--end-of-options", ref, "HEAD").strip()
    tracked = git("diff", "--name-only", "--no-renames", "--relative", "-z", base, "--")
    untracked = git("ls-files", "--others", "--exclude-standard", "-z")
    return sorted(set((tracked + untracked).split("\0")) - {""})


def explain_choice(reasons: dict[Reason, list[str]], chosen_checks: list[checks.Check]) -> None:
    for reason, files in reasons.items():
        more = len(files) - PRINTED_FILES_MAX
        say(f"Area: {reason.area}{', with the full tier' if reason.full else ''}")
        say_list("changed", files[:PRINTED_FILES_MAX] + [f"and {more} more"] * (more > 0))
        say_list("tests", list(reason.tests))
    say("Checks that read these files:")
    say_list("checks", [check.name for check in chosen_checks] or ["none"])


def say_list(label: str, entries: list[str]) -> None:
    say(f"  {label:9}" + textwrap.indent("\n".join(entries), " " * 11).lstrip())


def list_full_cases(reasons: Iterable[Reason]) -> list[str]:
    tests = areas.select_tests(reason for reason in reasons if reason.full)
    return [f"--full-cases={file}={name}" for file in tests for name in sorted(tests[file]) or [""]]


def build_pytest_arguments(tests: dict[str, set[str]]) -> list[str]:
    cases = [f"--cases={file}={name}" for file, names in tests.items() for name in sorted(names)]
    return ["-p", pytest_cases.__name__, *cases, *sorted(tests)]
