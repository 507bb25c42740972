"""Folders outside the project that hold somebody's own labs or lessons."""

import os
from importlib.metadata import EntryPoint, entry_points
from importlib.util import find_spec
from pathlib import Path


def own_folders(variable: str, group: str) -> list[Path]:
    """Those that an environment variable names, separated as in PATH, then those of installed
    packages: an entry point of the group names a package, whose folder it is.

    A folder that does not exist is among them, so that whoever looks there can say so.
    """
    named = filter(None, os.environ.get(variable, "").split(os.pathsep))
    declared = sorted(entry_points(group=group), key=lambda one: one.name)
    return [*(Path(name).absolute() for name in named), *map(_folder, declared)]


def _folder(declared: EntryPoint) -> Path:
    try:
        found = find_spec(declared.value)
    except Exception:  # it imports the packages above, which may be anybody's
        found = None
    places = found.submodule_search_locations if found else None
    return Path(next(iter(places))) if places else Path(declared.value)
