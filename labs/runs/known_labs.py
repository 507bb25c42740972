"""The labs that a run can be of: those of the catalogue, of real systems, of exercises and of
planted bugs.

Only the first two are listed on the site. The nodes of an exercise are a student's code, so its lab
describes recordings and is never computed here. Neither is a real system's.
"""

from collections.abc import Iterable
from pathlib import Path

from labs import catalog, releases
from labs.engine.definition import Lab
from labs.exercises import registry
from labs.exercises.planted import Bug
from labs.models import Run
from labs.real import registry as real
from labs.runs import versions


def has(slug: str) -> bool:
    return slug in catalog.slugs() or slug in registry.labs() or is_real(slug)


def is_real(slug: str) -> bool:
    return slug in real.labs()


def listed() -> list[Lab]:
    return [*map(catalog.find, catalog.slugs()), *real.labs().values()]


def can_show(run: Run) -> bool:
    """Whether there is a lab to draw the run with: its own version, or else the installed one."""
    return has(run.lab) or versions.code_of(run) is not None


def slugs() -> tuple[str, ...]:
    return (*catalog.slugs(), *registry.labs(), *real.labs())


def find(slug: str) -> Lab:
    """Raises what `labs.catalog.find` raises."""
    unlisted = slug not in catalog.slugs() and (registry.labs().get(slug) or real.labs().get(slug))
    return unlisted or catalog.find(slug)


def bug_of(lab: Lab) -> Bug | None:
    """The planted bug whose lab this is, in the lab's own release."""
    if not lab.slug.startswith("bug-"):
        return None
    bugs: Iterable[Bug] = releases.module(lab, "exercises.registry").bugs().values()
    return next((bug for bug in bugs if bug.lab is lab), None)


def folder_of(lab: Lab) -> Path | None:
    """Where the files of a lab of the catalogue are, in the lab's own release."""
    names = (lab.slug, lab.slug.replace("-", "_"))
    paths = (Path(one) / name for one in releases.module(lab, "catalog").__path__ for name in names)
    return next((path.resolve() for path in paths if path.is_dir()), None)


def is_computable(slug: str) -> bool:
    """Whether the nodes are the site's own code, which any worker may run and anybody may read."""
    return slug in catalog.slugs() or (has(slug) and has_own_nodes(find(slug)))


def has_own_nodes(lab: Lab) -> bool:
    """The same of a lab in any version."""
    return bool(folder_of(lab) or bug_of(lab))
