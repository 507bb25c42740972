"""A Go for the tests: the one on PATH if it is new enough, else one from conda-forge."""

import os
import re
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from labs.real import conda_forge
from labs.sandbox import downloads

OLDEST_MINOR = 22  # as in the go.mod of a starter
PACKAGE, VERSION = "go-nocgo", "1.26"


@cache
def find_go() -> Path:
    """The program's path."""
    if (on_path := shutil.which("go")) and is_new_enough(on_path):
        return Path(on_path)
    folder = downloads.writable_home() / f"{PACKAGE}-{VERSION}"
    if not (folder / conda_forge.COMPLETE).exists():
        say(f"Fetching Go {VERSION} from conda-forge (once).")
        fetch = [sys.executable, "-P", conda_forge.__file__, f"{PACKAGE} {VERSION}.*", str(folder)]
        if subprocess.run(fetch, capture_output=True).returncode:
            raise LaunchError(
                f"The tests of exercises need Go 1.{OLDEST_MINOR} or newer. It is not on PATH, and "
                "it could not be downloaded from conda-forge."
            )
    return folder / "bin" / "go"


def is_new_enough(go: str) -> bool:
    answer = subprocess.run([go, "version"], capture_output=True, text=True).stdout
    minor = re.search(r"go1\.(\d+)", answer)
    return minor is not None and int(minor[1]) >= OLDEST_MINOR


def run_with_go(command: str, folder: Path) -> None:
    """Runs a line for the shell, such as a starter's build command. Raises LaunchError."""
    path = f"{find_go().parent}{os.pathsep}{os.environ['PATH']}"
    done = subprocess.run(
        ["sh", "-c", command],
        cwd=folder,
        env=os.environ | {"PATH": path, "GOTOOLCHAIN": "local", "GOPROXY": "off"},
        capture_output=True,
        text=True,
    )
    if done.returncode:
        raise LaunchError(f"{command} failed:\n{done.stdout}{done.stderr}")


if __name__ == "__main__":
    find_go()
