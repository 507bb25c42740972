"""A Chromium for the tests: the one on PATH, else from Debian's packages as root, else Playwright's
own download. The headless shell comes first: it has no windows to draw, so that a test takes about
half as much of the processor.
"""

import os
import shutil
import subprocess
import sys

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from academy.operations.testing import debian_packages

SHELL = "chromium-headless-shell"
NAMES = (SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
PLACES = (
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
)
# Asks Playwright where its own browser would be, without starting one.
ASK = (
    "from playwright.sync_api import sync_playwright as s\nwith s() as p: "
    "print(p.chromium.executable_path)"
)


def chromium() -> str:
    """The program's path."""
    return installed() or by_apt() or by_playwright()


def installed() -> str:
    named = [os.environ.get("CHROMIUM", ""), *(shutil.which(name) or "" for name in NAMES), *PLACES]
    return next((path for path in named if path and os.access(path, os.X_OK)), "")


def by_apt() -> str:
    for package in (SHELL, "chromium"):  # older releases have no package for the shell
        debian_packages.install("Chromium", "fonts-dejavu-core", package)
        if found := installed():
            return found
    return ""


def find_chromium() -> str:
    """The program's path, or "" if there is none. It installs nothing."""
    return installed() or find_playwrights()


def find_playwrights() -> str:
    """Playwright's download counts only if it starts, since it needs libraries of the system."""
    path = subprocess.run(
        [sys.executable, "-c", ASK], capture_output=True, text=True
    ).stdout.strip()
    if not os.access(path, os.X_OK):
        return ""
    return "" if subprocess.run([path, "--version"], capture_output=True).returncode else path


def by_playwright() -> str:
    if path := find_playwrights():
        return path
    say("No Chromium on PATH: fetching Playwright's.")
    subprocess.run([sys.executable, "-m", "playwright", "install", "chromium"], capture_output=True)
    if path := find_playwrights():
        return path
    raise LaunchError(
        "The browser tests need Chromium. It is not on PATH, and it could not be installed "
        "from Debian's packages (as root) or by Playwright. Install it (Debian: apt-get "
        "install chromium) or name its path: CHROMIUM=/path/to/chromium"
    )


def get_headless_shell() -> None:
    """For CI, which should not settle for a whole Chromium that the machine happens to have."""
    if not os.environ.get("CHROMIUM") and not shutil.which(SHELL):
        debian_packages.install(SHELL, "fonts-dejavu-core", SHELL)
