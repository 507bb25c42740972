"""Puts a site's settings into the environment of this process and its children."""

import os
from collections.abc import Mapping
from pathlib import Path

from academy.operations.launch.configuration import settings_file
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.terminal import complain
from academy.runtime.paths import OWN_FOLDERS

LOADED = "ACADEMY_SETTINGS_LOADED"  # the file that a parent process has read


def load_settings(data: DataDirectory, running: Mapping[str, str]) -> list[str]:
    """Returns the names for which the environment overrides the file. The values of a `running`
    site also win, so that a command reaches the database that the site really uses.
    """
    path = data.settings_file
    if os.environ.get(LOADED) == str(path):
        return []
    make_private(path)
    written = settings_file.read_values(path, complain)
    values = {name: os.fsdecode(value.encode()) for name, value in written.items()}  # any locale
    for name in values.keys() & {*OWN_FOLDERS, "STATIC_ROOT"}:
        folders = (data.path / folder.expanduser() for folder in split_folders(values[name]))
        values[name] = os.pathsep.join(map(str, folders))
    values |= {name: running[name] for name in running.keys() & {*values, *OWN_FOLDERS}}
    overridden = [name for name, value in values.items() if os.environ.get(name, value) != value]
    os.environ |= {name: value for name, value in values.items() if name not in os.environ}
    os.environ[LOADED] = str(path)
    add_restored_folders(data)
    return overridden


def make_private(path: Path) -> None:
    if path.exists() and path.stat().st_mode & 0o077:
        try:
            path.chmod(0o600)
        except OSError:
            complain(f"Warning: other accounts can read {path}. Give it the mode 0600.")


def split_folders(value: str) -> list[Path]:
    return [Path(folder) for folder in value.split(os.pathsep) if folder]


def add_restored_folders(data: DataDirectory) -> None:
    """The machine's own folders take precedence: the first lab of a name, but the last lesson."""
    for name, restored in (
        ("LABS_DIR", data.restored_labs),
        ("LESSONS_DIR", data.restored_lessons),
    ):
        folders = split_folders(os.environ.get(name, ""))
        if restored.is_dir() and restored not in folders:
            folders.insert(len(folders) if name == "LABS_DIR" else 0, restored)
            os.environ[name] = os.pathsep.join(map(str, folders))
