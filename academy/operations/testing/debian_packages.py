"""Installs programs that the tests need, where this account may use apt."""

import os
import shutil
import subprocess

from academy.operations.launch.terminal import say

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


def find_pgbouncer() -> str | None:
    """Debian puts it where only root's PATH looks."""
    return shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")
