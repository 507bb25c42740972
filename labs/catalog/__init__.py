"""The catalogue: a lab arrives by existing. Every folder here with a `LAB` is one; nothing else is
edited when one is added.

Labs are also looked for in the folders that LABS_DIR names, and in the packages that entry points
of the group `academy.labs` name. They are imported as if they were here: as `labs.catalog.<slug>`.

The slug of a lab is the name of its folder. A slug may have hyphens where the folder has
underscores, since Python cannot import a name with hyphens.

A folder that cannot be imported is no lab, and keeps nobody from the others: `faults` says what is
wrong with it.
"""

import pkgutil
import traceback
from collections.abc import Iterator, Mapping
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import NamedTuple

from labs.catalog.own_folders import own_folders
from labs.engine.definition import Lab
from labs.engine.errors import DefinitionError

__path__ += map(str, own_folders("LABS_DIR", "academy.labs"))


class Fault(NamedTuple):
    file: str  # from the project's folder; of a lab from elsewhere, the whole path
    line: int
    what: str


@cache
def _found() -> tuple[Mapping[str, Lab], Mapping[str, Fault]]:
    """The labs by their slugs and the faults by the names of their folders, sorted."""
    labs: dict[str, Lab] = {}
    faults = dict(_misplaced())
    for name in sorted(module.name for module in pkgutil.iter_modules(__path__) if module.ispkg):
        try:
            lab = _load(name)
            labs[lab.slug] = lab
        # the folder may be anybody's, and an import can raise anything
        except (Exception, SystemExit) as error:
            faults[name] = _fault(name, error)
    return labs, faults


def _misplaced() -> Iterator[tuple[str, Fault]]:
    """Folders of labs that are not there, and labs whose name another one has. By their paths."""
    taken: set[str] = set()
    for path in __path__:
        if not Path(path).is_dir():
            yield path, Fault(path, 1, "There is no such folder.")
        names = {module.name for module in pkgutil.iter_modules([path]) if module.ispkg}
        for slug in sorted(names & taken):
            file = f"{path}/{slug}"
            yield file, Fault(file, 1, f"Another lab has the name {slug}, and is used.")
        taken |= names


def _load(name: str) -> Lab:
    lab = getattr(import_module(f"{__name__}.{name}"), "LAB", None)
    if not isinstance(lab, Lab) or lab.slug not in (name, name.replace("_", "-")):
        raise DefinitionError(
            f"{name}/__init__.py must define LAB, a Lab with slug {name!r}; found {lab!r:.60}."
        )
    return lab


def _fault(slug: str, error: BaseException) -> Fault:
    """What was raised, at the last line of the folder that had a part in it."""
    places = [(one.filename, one.lineno) for one in traceback.extract_tb(error.__traceback__)]
    if isinstance(error, SyntaxError):
        places.append((error.filename or "", error.lineno))
    folder = next(path for path in map(Path, __path__) if (path / slug / "__init__.py").exists())
    own = [(name, line or 1) for name, line in places if Path(name).is_relative_to(folder / slug)]
    file, line = own[-1] if own else (str(folder / slug / "__init__.py"), 1)
    file = file.removeprefix(f"{Path(__file__).parents[2]}/")
    said = error.msg if isinstance(error, SyntaxError) else error
    return Fault(file, line, " ".join(f"{type(error).__name__}: {said}".split()))


def folder(slug: str) -> Path:
    """Where the files of a lab are."""
    paths = (Path(path) / name for path in __path__ for name in (slug, slug.replace("-", "_")))
    return next(path for path in paths if path.is_dir()).resolve()


def slugs() -> tuple[str, ...]:
    """The slugs of all labs, sorted."""
    return tuple(_found()[0])


def faults() -> Mapping[str, Fault]:
    """What is wrong with each folder that should have been a lab."""
    return _found()[1]


def find(slug: str) -> Lab:
    """The lab of that name. Raises KeyError for an unknown one, DefinitionError for a folder that
    defines none.
    """
    labs, broken = _found()
    if slug in broken:
        raise DefinitionError(f"The lab {slug} cannot be imported: {broken[slug].what}")
    return labs[slug]
