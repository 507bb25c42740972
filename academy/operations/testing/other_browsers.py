"""Finds and installs Firefox, WebKit and their drivers, which only the full tier uses."""

import shutil
import subprocess
import sys
from pathlib import Path

from academy.operations.launch.terminal import say
from academy.operations.testing import debian_packages
from labs.real import conda_forge
from labs.sandbox import downloads


def locate_own_geckodriver() -> Path:
    return downloads.writable_home() / "geckodriver" / "bin" / "geckodriver"


def find_geckodriver() -> str | None:
    return shutil.which("geckodriver") or shutil.which(str(locate_own_geckodriver()))


def find_firefox() -> str | None:
    return shutil.which("firefox-esr") or shutil.which("firefox")


def install_firefox() -> None:
    if not find_firefox():
        debian_packages.install("firefox", "firefox-esr")
    if find_firefox() and not find_geckodriver():  # Debian has no package of it
        say("Fetching geckodriver from conda-forge (once).")
        arguments = ["geckodriver", str(locate_own_geckodriver().parents[1])]
        fetch = [sys.executable, "-P", conda_forge.__file__, *arguments]
        subprocess.run(fetch, capture_output=True)
