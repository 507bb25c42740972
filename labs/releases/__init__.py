"""The simulation code of every release, so that a run always plays with the code that made it.

A run is a function of its lab's version, the engine's version, parameters, seed and commands. When
a lab changes, its version rises, and the old code lives on in an archive (`archive`). An archive
is imported as a package of its own beside `labs` (`release`), so the current labs need no branches
for old versions.

A `Lab` is the only handle that callers need: `find` gives the lab of a version, and `module` gives
the engine that belongs to it. Everything that the site does with a run goes through these names,
so every release must keep offering them:

    engine.chunks.Run   engine.simulation.Simulation   engine.dump   engine.histories
    engine.measures     engine.definition              engine.tracing (since 7ac5106)
    catalog.__main__    exercises.registry
"""

import logging
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from labs import catalog
from labs.engine.chunks import Run
from labs.engine.definition import ENGINE_VERSION, Lab
from labs.releases import archive, installed
from labs.releases.release import Release

log = logging.getLogger(__name__)

ARCHIVES = Path(__file__).with_name("archives")


@cache
def shipped() -> tuple[Release, ...]:
    """The project's own releases, oldest first, and then what was frozen since the last one."""
    archives = [path.read_bytes() for path in sorted(ARCHIVES.glob("*.zip"))]
    return tuple(Release(data, archives[:position]) for position, data in enumerate(archives))


def own_labs() -> dict[str, int]:
    """The versions of the installed labs that the project does not ship."""
    ours = shipped()[-1].labs
    return {slug: version for slug, version in installed.versions().items() if slug not in ours}


@cache
def with_own_labs(engine_version: int) -> Release | None:
    """The installed labs that the project does not ship, on this version of the engine."""
    if engine_version == ENGINE_VERSION:
        return Release(archive.pack(installed.files(), ENGINE_VERSION, own_labs()))
    bases = [one for one in shipped() if one.engine_version == engine_version]
    if not bases:
        return None
    ours = {archive.folder_of(name) for name in shipped()[-1].files()}
    own = {n: data for n, data in installed.files().items() if archive.folder_of(n) not in ours}
    return Release(archive.pack(bases[-1].files() | own, engine_version, own_labs()))


def is_broken(slug: str) -> bool:
    return not catalog.faults().keys().isdisjoint((slug, slug.replace("-", "_")))


@cache
def with_broken_lab(slug: str, engine_version: int) -> Release | None:
    """A school's lab that no longer imports, on the last release of this engine that it fits."""
    folder = catalog.folder(slug)
    own = archive.read_folder(folder, f"catalog/{folder.name}")
    for base in reversed(shipped()):
        if base.engine_version == engine_version:
            files = base.files() | own
            with suppress(Exception):  # the lab may be anybody's, and an import can raise anything
                version = Release(archive.pack(files, engine_version, {})).lab(slug).version
                return Release(archive.pack(files, engine_version, {slug: version}))
    return None


def find(slug: str, lab_version: int, engine_version: int) -> Lab | None:
    """The lab in this version, on this version of the engine. None if no release has it."""
    current = installed.lab(slug)
    is_installed = current is not None and current.version == lab_version
    if is_installed and engine_version == ENGINE_VERSION:
        return current
    found = first_of(shipped(), slug, lab_version, engine_version)
    if found is None and is_installed and (composed := with_own_labs(engine_version)):
        return first_of([composed], slug, lab_version, engine_version)
    if found is None and is_broken(slug) and (composed := with_broken_lab(slug, engine_version)):
        return first_of([composed], slug, lab_version, engine_version)
    return found


def first_of(
    releases: Iterable[Release], slug: str, lab_version: int, engine_version: int
) -> Lab | None:
    for release in releases:
        if (release.labs.get(slug), release.engine_version) == (lab_version, engine_version):
            try:
                return release.lab(slug)
            except Exception:  # the lab may be anybody's, and an import can raise anything
                log.exception("Version %s of the lab %s cannot be imported.", lab_version, slug)
    return None


def package_of(lab: Lab) -> str:
    """The name that `labs` has in the lab's release."""
    return type(lab).__module__.partition(".")[0]


def module(lab: Lab, name: str) -> Any:
    """A module of the lab's own release, such as `engine.dump`."""
    return import_module(f"{package_of(lab)}.{name}")


def has_module(lab: Lab, name: str) -> bool:
    return find_spec(f"{package_of(lab)}.{name}") is not None


def engine_version_of(lab: Lab) -> int:
    return int(module(lab, "engine.definition").ENGINE_VERSION)


def begin(lab: Lab, parameters: Mapping[str, Any], seed: int) -> Run:
    """A run of the lab at time zero, in the engine of its release."""
    simulation = module(lab, "engine.simulation").Simulation(lab, parameters, seed)
    run: Run = module(lab, "engine.chunks").Run(simulation)
    return run
