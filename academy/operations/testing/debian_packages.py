"""Installs programs that the tests need, where this account may use apt."""

import os
import shutil
import subprocess
from pathlib import Path

from academy.operations.install.programs import unpack_package
from academy.operations.launch.terminal import say
from labs.sandbox import downloads

APT = ["apt-get", "-o", "DPkg::Lock::Timeout=120"]


def install(missing: str, *packages: str) -> None:
    """The caller looks for its program afterwards."""
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        return
    arguments = ["install", "-y", "--no-install-recommends", *packages]
    say(f"No {missing} on PATH: apt-get {' '.join(arguments)}")
    environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    for step in (["update"], arguments):
        subprocess.run([*APT, *step], env=environment, capture_output=True)


def find_system_program(name: str) -> str | None:
    """Debian puts it where only root's PATH looks."""
    return shutil.which(name) or shutil.which(name, path="/usr/sbin")


def locate_unpacked(package: str) -> Path:
    return downloads.writable_home() / f"debian-{package}"


def find_program(name: str, package: str) -> str | None:
    folders = (str(locate_unpacked(package) / "usr" / folder) for folder in ("bin", "sbin"))
    return shutil.which(name) or shutil.which(name, path=os.pathsep.join(folders))


def unpack(package: str, *libraries: str) -> None:
    """For a package whose installation would add accounts and start services."""
    if not shutil.which("apt-get"):
        return
    if libraries:
        install(package, *libraries)
    elif os.geteuid() == 0:
        subprocess.run([*APT, "update"], capture_output=True)
    say(f"Unpacking the package {package} (once).")
    unpack_package(package, locate_unpacked(package))
