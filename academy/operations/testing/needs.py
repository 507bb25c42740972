"""What some tests need from the machine: how it is found, how it is installed, and what to tell
somebody for whom that failed. `python -m` installs the part that CI uses.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from academy.operations.testing import browser, debian_packages, go_toolchain, other_browsers
from labs.real import conda_forge
from labs.sandbox import downloads
from labs.sandbox.jail.bubblewrap import ISOLATION

BUBBLEWRAP_VERSION = "0.11"
ORCA_PACKAGES = {  # by a program of each
    "orca": "orca",
    "chromium": "chromium",
    "dbus-daemon": "dbus-daemon",
    "openbox": "openbox",
    "pgrep": "procps",
    "xdotool": "xdotool",
    "Xvfb": "xvfb",
}


@dataclass(frozen=True, kw_only=True, slots=True)
class Need:
    title: str
    find: Callable[[], object]
    install: Callable[[], object]  # may fail silently, or with LaunchError
    remedy: str
    is_for_ci: bool = True


def locate_own_bubblewrap() -> Path:
    """The folder of the program, whether or not it has been fetched."""
    return downloads.writable_home() / f"bubblewrap-{BUBBLEWRAP_VERSION}" / "bin"


def install_bubblewrap() -> None:
    """From Debian's packages as root, else from conda-forge."""
    if sys.platform != "linux" or shutil.which("bwrap"):
        return
    debian_packages.install("bwrap", "bubblewrap")
    if not shutil.which("bwrap"):
        say("Fetching bubblewrap from conda-forge (once).")
        arguments = [f"bubblewrap {BUBBLEWRAP_VERSION}.*", str(locate_own_bubblewrap().parent)]
        fetch = [sys.executable, "-P", conda_forge.__file__, *arguments]
        subprocess.run(fetch, capture_output=True)


def try_bubblewrap() -> bool:
    """Being installed is not enough, since a system may deny it user namespaces."""
    command = ["bwrap", *ISOLATION, "--ro-bind", "/", "/", "--", "/bin/true"]
    return (
        bool(shutil.which("bwrap")) and not subprocess.run(command, capture_output=True).returncode
    )


NEEDS = {
    "bubblewrap": Need(
        title="bubblewrap with user namespaces (for Ubuntu, see docs/operating/sandbox.md)",
        find=try_bubblewrap,
        install=install_bubblewrap,
        remedy="sudo apt-get install bubblewrap",
    ),
    "chromium": Need(
        title="Chromium, on PATH or named in CHROMIUM",
        find=browser.find_chromium,
        install=browser.chromium,
        remedy="sudo apt-get install chromium",
    ),
    "firefox": Need(
        title="Firefox and geckodriver",
        find=lambda: other_browsers.find_firefox() and other_browsers.find_geckodriver(),
        install=other_browsers.install_firefox,
        remedy="sudo apt-get install firefox-esr",
        is_for_ci=False,
    ),
    "webkit": Need(
        title="WebKitGTK's driver and Xvfb",
        find=lambda: shutil.which("WebKitWebDriver") and shutil.which("Xvfb"),
        install=lambda: debian_packages.install("WebKitWebDriver", "webkit2gtk-driver", "xvfb"),
        remedy="sudo apt-get install webkit2gtk-driver xvfb",
        is_for_ci=False,
    ),
    "orca": Need(
        title="Orca, a desktop for it, and Chromium with its window",
        find=lambda: all(map(shutil.which, ORCA_PACKAGES)),
        install=lambda: debian_packages.install("orca", *ORCA_PACKAGES.values(), "at-spi2-core"),
        remedy=f"sudo apt-get install {' '.join(ORCA_PACKAGES.values())} at-spi2-core",
        is_for_ci=False,
    ),
    "pgbouncer": Need(
        title="PgBouncer",
        find=lambda: debian_packages.find_system_program("pgbouncer"),
        install=lambda: debian_packages.install("pgbouncer", "pgbouncer"),
        remedy="sudo apt-get install pgbouncer",
    ),
    "iproute2": Need(
        title="iproute2, to make network namespaces",
        find=lambda: debian_packages.find_system_program("ip"),
        install=lambda: debian_packages.install("ip", "iproute2"),
        remedy="sudo apt-get install iproute2",
        is_for_ci=False,
    ),
    "nginx": Need(
        title="nginx",
        find=lambda: debian_packages.find_program("nginx", "nginx"),
        install=lambda: debian_packages.unpack("nginx"),
        remedy="sudo apt-get install nginx",
        is_for_ci=False,
    ),
    "caddy": Need(
        title="Caddy",
        find=lambda: debian_packages.find_program("caddy", "caddy"),
        install=lambda: debian_packages.unpack("caddy"),
        remedy="sudo apt-get install caddy",
    ),
    "systemd": Need(
        title="systemd-analyze",
        find=lambda: debian_packages.find_program("systemd-analyze", "systemd"),
        install=lambda: debian_packages.unpack("systemd", "libsystemd-shared"),
        remedy="sudo apt-get install systemd",
    ),
    "root": Need(
        title="root, to act as other accounts",
        find=lambda: os.geteuid() == 0,
        install=lambda: None,
        remedy="sudo .venv/bin/python -m pytest -m needs",
    ),
}


def install_if_missing(name: str) -> None:
    if not NEEDS[name].find():
        with suppress(LaunchError):  # the tests that need it say what to do
            NEEDS[name].install()


@cache
def explain_if_missing(name: str) -> str:
    """Empty if the need is met."""
    need = NEEDS[name]
    return "" if need.find() else f"Needs {need.title}. To enable: {need.remedy}"


if __name__ == "__main__":
    browser.get_headless_shell()
    for name, need in NEEDS.items():
        if need.is_for_ci:
            install_if_missing(name)
    go_toolchain.find_go()
