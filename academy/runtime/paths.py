"""Where the project's files and the site's data are, in a checkout and in an installed package."""

import os
import sys
from pathlib import Path

from platformdirs import user_data_path

ROOT = Path(__file__).resolve().parents[2]  # the checkout, or the folder of installed packages
INSTALLED = not (ROOT / "manage.py").exists()
COMMAND = "academy" if INSTALLED else "manage.py"
# As somebody types it. A site that `install` has set up has a command of its own.
TYPED = os.environ.get("ACADEMY_COMMAND") or ("academy" if INSTALLED else "python3 manage.py")
SERVICE_COMMAND = Path("/usr/local/bin/academyctl")
HERE = "this installation" if INSTALLED else "this checkout"
OWN_FOLDERS = ("LABS_DIR", "LESSONS_DIR")  # environment variables, each several paths as in PATH


def shipped(name: str) -> Path:
    """A file or folder of the project that is beside its packages: `static`, `templates`."""
    return ROOT / "academy" / "shipped" / name if INSTALLED else ROOT / name


def data_directory() -> Path:
    """The one that `--data` or ACADEMY_LOCAL names, else the default."""
    named = os.environ.get("ACADEMY_LOCAL")
    return Path(named).absolute() if named else default_data_directory()


def default_data_directory() -> Path:
    return user_data_path("academy", appauthor=False) if INSTALLED else ROOT / ".local"


def command_line(*arguments: str) -> list[str]:
    """Runs a command of the site in a process of its own.

    `-P` keeps the files of the folder where somebody typed the command from being imported.
    """
    entry_point = ["-P", "-m", "academy.operations"] if INSTALLED else [str(ROOT / "manage.py")]
    return [sys.executable, *entry_point, *arguments]
