"""`manage.py rollback` returns to the code that ran before the last upgrade, and to its backup.

The older code restores the backup and starts the site, because this code would migrate it again.
"""

import argparse
import os
import subprocess
from pathlib import Path

from academy.operations.install import programs, site_data
from academy.operations.install.layout import Layout, find_prefix
from academy.operations.install.options import load_choices
from academy.operations.launch import django_command, environments, up
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import error_message
from academy.operations.launch.terminal import ask_to_go_ahead, say
from academy.operations.upgrade import checkout, previous
from academy.operations.upgrade.previous import Plan
from academy.runtime.paths import COMMAND, ROOT, command_line

UNKNOWN = "No earlier version is known. To go back by hand, see docs/operating/upgrading.md."


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} rollback",
        description="Go back to the version before the last upgrade, and start the site. It first "
        "says which work that loses. Without a service, it also takes the options of `up`.",
    )
    parser.add_argument("--yes", action="store_true", help="do not ask first")
    if "ACADEMY_COMMAND" in os.environ:
        command = roll_back_service(parser.parse_args(arguments).yes)
    else:
        options, for_up = parser.parse_known_args(arguments)
        up.parse_options(for_up)
        command = [*roll_back_checkout(options.yes), "up", *for_up]
    return os.execv(command[0], command)  # noqa: S606


def roll_back_service(is_confirmed: bool) -> list[str]:
    """Returns the command that does it: the previous release installs itself."""
    prefix = find_prefix()
    choices = load_choices(prefix)
    if not choices or not (layout := Layout(choices, prefix)).previous.exists():
        raise LaunchError(UNKNOWN)
    release = layout.previous.resolve()
    plan = site_data.plan_rollback(layout)
    say(describe(f"the release {release.name}", plan, release == layout.current.resolve()))
    site_data.warn_of_exams(layout)
    ask_to_go_ahead(is_confirmed)
    restore = ["--restore", f"{choices.data}/backups/{plan.backup}", "--replace"]
    return layout.format_command(release, "install", "--yes", *(restore if plan.backup else []))


def roll_back_checkout(is_confirmed: bool) -> list[str]:
    """Returns the command that runs the old `manage.py`."""
    data = DataDirectory()
    django_command.warn_of_service(data)
    if django_command.is_running(data):
        raise LaunchError("The site is running. Stop it first.")
    if not (old := previous.find_previous(data)):
        raise LaunchError(UNKNOWN)
    # Code that has not prepared the site has migrated nothing, and may lack its requirements.
    plan = ask_for_plan(old.since) if old == previous.read_previous(data) else Plan()
    is_same = checkout.ask_git("rev-parse", "HEAD").startswith(old.revision)
    name = f"the commit {old.revision} (version {checkout.read_version(old.revision)})"
    say(describe(name, plan, is_same))
    ask_to_go_ahead(is_confirmed)
    if branch := checkout.ask_git("branch", "--show-current"):
        say(f"When you next upgrade, begin with: git checkout {branch}")
    programs.run("git", "checkout", "--detach", old.revision, directory=str(ROOT))
    manage = [str(environments.go_back()), str(ROOT / "manage.py")]
    restore = ["restore", str(data.backups / plan.backup), "--replace"]
    if plan.backup and subprocess.run([*manage, *restore]).returncode:
        raise LaunchError(
            f"The code is back, but its backup is not. Run: {COMMAND} {' '.join(restore)}"
        )
    return manage


def ask_for_plan(since: float) -> Plan:
    command = command_line("rollback_plan", str(since))
    ended = subprocess.run(command, capture_output=True, encoding="utf-8", cwd=Path("/"))
    if ended.returncode:
        raise LaunchError(f"Nothing was changed. {error_message(ended.stderr)}")
    return previous.parse_plan(ended.stdout)


def describe(name: str, plan: Plan, is_same_code: bool) -> str:
    if plan.was_restored and not is_same_code:
        raise LaunchError(
            "A backup was restored since the upgrade, so it is unknown which one fits the old "
            "version. To go back by hand, see docs/operating/upgrading.md."
        )
    if not plan.backup:
        return f"This goes back to {name}. The database stays as it is, so no work is lost."
    counts = ", ".join(f"{what}: {count}" for what, count in plan.lost.items() if count)
    return (
        f"This goes back to {name}, and restores {plan.backup}.\n"
        f"All work since {plan.made_at} is lost"
        f"{f', including {counts}.' if counts else '. No answers, marks or accounts were found.'}\n"
        "The present content is backed up first, and the newer version can restore that."
    )
