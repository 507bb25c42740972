#!/usr/bin/env python3
"""Finds Python 3.15, enters the environment in `.venv`, and runs `academy/operations/cli.py`.

Any Python from 3.6 on can start this file, so keep to that syntax and to the standard library.
ACADEMY_PYTHON=system says that this interpreter has all requirements already, as in a container.
"""

import os
import shlex
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parent
IS_SYSTEM = os.environ.get("ACADEMY_PYTHON") == "system"
PROBE = (
    "import os, sys; "
    "sys.version_info[:2] == (3, 15) and print(os.path.realpath(sys._base_executable))"
)


def find_pythons():
    """Yields each Python 3.15, without its environment. A file's name proves nothing, because a
    link may lead to another version, and a version manager's shim to none.
    """
    on_path = [Path(folder, "python3.15") for folder in os.get_exec_path()]
    for python in (sys.executable, ROOT / ".venv/bin/python", *on_path):
        with suppress(OSError, subprocess.CalledProcessError):
            found = subprocess.check_output([str(python), "-c", PROBE], stderr=subprocess.DEVNULL)
            if found:
                yield os.fsdecode(found.strip())


def change_python():
    python = None if IS_SYSTEM else next(find_pythons(), None)
    if python:
        os.execv(python, [python, *sys.argv])
    typed = " ".join(map(shlex.quote, ["python3", *sys.argv]))
    sudo = "sudo " if "SUDO_USER" in os.environ else ""
    sys.exit(
        f"manage.py: Academy needs Python 3.15, and this is {sys.version.split()[0]}. Install it "
        "from your system's packages, from conda-forge or with `uv python install 3.15`, so that "
        f"python3.15 is on the path (docs/operating/going-live.md). Then run: {sudo}{typed}"
    )


def main():
    if sys.platform == "win32":
        sys.exit(
            "manage.py: To solve an exercise, download its starter from the site. "
            "Academy does not run on Windows itself; start it in WSL 2 or with Docker."
        )
    if sys.version_info[:2] != (3, 15):
        change_python()
    # Root must leave no bytecode in another account's checkout.
    usual, sys.dont_write_bytecode = sys.dont_write_bytecode, True
    from academy.operations.launch import environments, owner

    sys.dont_write_bytecode = usual
    if not owner.stays_root(sys.argv[1:]):
        data = Path(os.environ.get("ACADEMY_LOCAL") or ROOT / ".local")
        owner.work_as_owner(data, environments.VENV)
    if not IS_SYSTEM:
        environments.enter(sys.argv[1:], find_pythons)
    try:
        from academy.operations import cli

        sys.exit(cli.main(sys.argv))
    except ModuleNotFoundError as error:
        if not IS_SYSTEM and not environments.is_complete(Path(sys.prefix), "site"):
            environments.stop_for_repair(f"lacks the module {error.name}")
        raise


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit("manage.py: stopped.")
