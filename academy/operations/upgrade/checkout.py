"""Asks git about the checkout that the site runs from."""

import re
import subprocess
from datetime import UTC, datetime

from academy.operations.launch.data_directory import DataDirectory
from academy.runtime.paths import ROOT


def ask_git(*arguments: str) -> str:
    """Returns "" if there is no git, no repository or no answer."""
    # With --git-dir, the service's account may read a repository that belongs to root.
    command = ["git", f"--git-dir={ROOT / '.git'}", *arguments]
    try:
        return subprocess.check_output(command, stderr=subprocess.DEVNULL, text=True).strip()
    except OSError, subprocess.CalledProcessError:
        return ""


def read_version(revision: str) -> str:
    source = ask_git("show", f"{revision}:academy/version.py") if revision else ""
    return "".join(re.findall(r'^VERSION = "(.+)"', source, re.MULTILINE))


def find_old_revision(data: DataDirectory) -> str:
    """The commit that was checked out when the site last started, or "" if it is unknown.

    Earlier releases did not record it, so it comes from git's reflog. An image or a package has no
    repository, and gets an expression that git resolves in the checkout that it was built from.
    """
    stamps = (data.last_start_file, data.path / "course.imported")
    times = [stamp.stat().st_mtime for stamp in stamps if stamp.exists()]
    if not times:
        return ""
    head = ask_git("rev-parse", "--short=12", "HEAD")
    if not head:
        return format_moment(max(times))
    commit = find_revision_at(max(times))
    return "" if commit == head else commit


def find_revision_at(time: float) -> str:
    return ask_git("rev-parse", "--short=12", format_moment(time))


def format_moment(time: float) -> str:
    return f"HEAD@{{{datetime.fromtimestamp(time, UTC):%Y-%m-%d %H:%M:%S %z}}}"
