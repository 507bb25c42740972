"""Which code computes a stored run: the installed lab, a release of the project, or an archive that
this site made of its own labs.

The project cannot ship old versions of a lab that a school wrote. So `prepare` stores the code of
such labs in the database, where it is part of every backup and outlives the lab's next version.

A run on real servers is a recording, which is never computed, so the installed lab shows them all.
"""

import uuid
from collections.abc import Iterator
from functools import cache
from typing import Any, Protocol

from labs import catalog, releases
from labs.engine.definition import ENGINE_VERSION, Lab
from labs.models import LabArchive, Run
from labs.real import registry as real
from labs.releases import installed
from labs.releases.release import Release

CODE_GONE = "This run was made with an older version of the lab, whose code is no longer here."


class Versioned(Protocol):
    @property
    def lab(self) -> str: ...
    @property
    def lab_version(self) -> int: ...
    @property
    def engine_version(self) -> int: ...


def find(slug: str, lab_version: int, engine_version: int) -> Lab | None:
    """None if the code of that version is nowhere."""
    if slug in real.labs():
        return real.labs()[slug]
    wanted = slug, lab_version, engine_version
    if engine_version == ENGINE_VERSION or slug in releases.shipped()[-1].labs:
        return releases.find(*wanted) or _find_stored(*wanted)
    # The installed code of a school's lab may use names that the old engine lacks.
    return _find_stored(*wanted) or releases.find(*wanted)


def code_of(run: Versioned) -> Lab | None:
    """The lab in the version that made the run."""
    return find(run.lab, run.lab_version, run.engine_version)


def is_current(run: Versioned) -> bool:
    """Whether a new run of this lab would have the same versions."""
    if run.lab in real.labs():
        return True
    lab = installed.lab(run.lab)
    return bool(lab and (lab.version, ENGINE_VERSION) == (run.lab_version, run.engine_version))


def newest_first(slug: str) -> Iterator[Lab]:
    """Every version of a lab that the site can compute."""
    if current := installed.lab(slug) or real.labs().get(slug):
        yield current
    for release in (*_stored(labs__has_key=slug), *reversed(releases.shipped())):
        if slug in release.labs and (lab := find(slug, release.labs[slug], release.engine_version)):
            yield lab


def archive_own_labs() -> None:
    """Store the site's own labs as they are installed, on each engine that their runs use."""
    archive_broken_labs()
    own = releases.own_labs()
    if not own:
        return
    used = Run.objects.filter(lab__in=own).order_by().values_list("engine_version", flat=True)
    for engine_version in {ENGINE_VERSION, *used.distinct()}:
        same = LabArchive.objects.filter(engine_version=engine_version, labs=own)
        if engine_version != ENGINE_VERSION and same.exists():
            continue  # the installed code may use names that the old engine lacks
        release = releases.with_own_labs(engine_version)
        if release and not same.filter(data=release.data).exists():
            made = LabArchive.objects.create(
                engine_version=engine_version, labs=own, data=release.data
            )
            same.exclude(pk=made.pk).delete()


def archive_broken_labs() -> None:
    """A backup from before release 0.1.1 has no archives. If the lab of one of its runs no longer
    imports, its folder is stored with the engine for which it was written.
    """
    slugs = {slug for name in catalog.faults() for slug in (name, name.replace("_", "-"))}
    used = Run.objects.filter(lab__in=slugs).order_by()
    for slug, engine_version in used.values_list("lab", "engine_version").distinct():
        stored = LabArchive.objects.filter(engine_version=engine_version, labs__has_key=slug)
        if not stored.exists() and (release := releases.with_broken_lab(slug, engine_version)):
            LabArchive.objects.create(
                engine_version=engine_version, labs=release.labs, data=release.data
            )


def _find_stored(slug: str, lab_version: int, engine_version: int) -> Lab | None:
    stored = _stored(labs__contains={slug: lab_version})
    return releases.first_of(stored, slug, lab_version, engine_version)


def _stored(**condition: Any) -> list[Release]:
    """Newest first."""
    found = LabArchive.objects.filter(**condition).order_by("-created_at")
    return [_release(pk) for pk in found.values_list("pk", flat=True)]


@cache
def _release(pk: uuid.UUID) -> Release:
    return Release(bytes(LabArchive.objects.get(pk=pk).data))
