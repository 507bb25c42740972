"""Runs the system's programs for `install`."""

import os
import pwd
import shlex
import socket
import subprocess
import tempfile
from pathlib import Path

from academy.operations.install.layout import PATH
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes.account import Account


def run(*command: str, directory: str = "/") -> None:
    environment = os.environ | {"PATH": PATH, "DEBIAN_FRONTEND": "noninteractive"}
    ended = subprocess.run(command, cwd=directory, env=environment, capture_output=True)
    if ended.returncode:
        output = (ended.stdout + ended.stderr).decode(errors="replace").strip().splitlines()
        raise LaunchError("\n  ".join([f"`{shlex.join(command)}` failed:", *output[-8:]]))


def unpack_package(package: str, target: Path) -> None:
    """Puts the files of the distribution's package into a new folder, and starts no service."""
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=target.parent) as folder:
        run("apt-get", "download", package, directory=folder)
        run("dpkg-deb", "--extract", str(next(Path(folder).glob("*.deb"))), f"{folder}/files")
        Path(folder, "files").replace(target)


def find_account(name: str) -> Account | None:
    try:
        entry = pwd.getpwnam(name)
    except KeyError:
        return None
    return Account(name=name, uid=entry.pw_uid, gid=entry.pw_gid)


def require_port(host: str, port: int, remedy: str) -> None:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except OSError as error:
            raise LaunchError(f"Port {port} cannot be used: {error.strerror}. {remedy}") from None
