"""`manage.py remove` backs the site up, and deletes all that it keeps on this machine except the
backups and their keys. Without `--yes` it only says what that is.
"""

import argparse
import shlex
import shutil
import subprocess
from pathlib import Path

from academy.operations.launch import data_directory
from academy.operations.launch.configuration import settings_file
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from academy.runtime.paths import (
    COMMAND,
    INSTALLED,
    ROOT,
    TYPED,
    command_line,
    default_data_directory,
)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} remove",
        description="Back up the site, and delete everything but its backups.",
    )
    parser.add_argument(
        "--yes",
        action="store_true",
        help="delete it; without this option, only say what would be deleted",
    )
    parser.add_argument(
        "--with-backups", action="store_true", help="make no backup, and delete the earlier ones"
    )
    options = parser.parse_args(arguments)
    data = DataDirectory()
    try:
        data.path.stat()  # `is_dir` would hide that this account may not look
    except FileNotFoundError:
        say(f"There is nothing to delete: {data.path} does not exist.")
        return 0
    databases = (data.elsewhere() or data.path).glob("postgresql/*/PG_VERSION")
    backs_up = not options.with_backups and any(databases)
    keeps = backs_up or (not options.with_backups and any(data.backups.rglob("*.academy")))
    kept = f"the backups in {data.backups}, and their keys in {data.former_keys_file}"
    if not options.yes:
        if backs_up:
            say("Would back up the site first.")
        for folder in belongings(data):
            say(f"Would delete {folder}")
        if keeps:
            say(f"Would keep {kept}. To delete those too, add --with-backups.")
        first = "end the site, then: " if data.locked() else ""
        usual = data.path == default_data_directory()
        where = "" if usual else f" --data {shlex.quote(str(data.path))}"
        backups = " --with-backups" if options.with_backups else ""
        say(f"Nothing was deleted. To go ahead: {first}{TYPED} remove --yes{backups}{where}")
        return 0
    if backs_up:
        back_up(data)
    with data.lock("remove"):
        if keeps:
            data.remember_keys(*list_keys(data))
        for folder in belongings(data):
            say(f"Deleting {folder}")
            if keeps and folder == data.path:
                delete_all_but(folder, {data.backups, data.former_keys_file})
                say(f"Kept {kept}.")
            else:
                shutil.rmtree(folder)
    if not INSTALLED:
        say(f"This folder is left: {ROOT}, with its .venv.")
    return 0


def back_up(data: DataDirectory) -> None:
    with data.lock("remove"):
        pass  # it refuses a running site, whose work would go on after the backup
    if subprocess.run(command_line("backup")).returncode:
        raise LaunchError(
            "The site could not be backed up, so nothing was deleted. To delete it anyway, move "
            f"away any backups that you need from {data.backups}, with {data.secret_key_file}, "
            "and add --with-backups."
        )


def list_keys(data: DataDirectory) -> list[str]:
    written = settings_file.read_values(data.settings_file).get("SECRET_KEY", "")
    return [data.secret_key() if data.secret_key_file.exists() else "", written]


def delete_all_but(folder: Path, kept: set[Path]) -> None:
    for path in set(folder.iterdir()) - kept:
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink()


def belongings(data: DataDirectory) -> list[Path]:
    """The servers' files where they are elsewhere, then the rest. A note that names some other
    folder is not believed.
    """
    elsewhere = data.elsewhere()
    return [
        *(
            [elsewhere]
            if elsewhere and elsewhere.parent == data_directory.ELSEWHERE and elsewhere.is_dir()
            else []
        ),
        data.path,
    ]
