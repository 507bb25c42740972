"""A real system arrives by existing: every folder of `labs/real/systems/` lists its `LABS`."""

import pkgutil
from collections.abc import Mapping
from functools import cache
from importlib import import_module

from labs.real import systems
from labs.real.definition import RealLab, Twin


@cache
def labs() -> Mapping[str, RealLab]:
    """By their slugs."""
    names = sorted(module.name for module in pkgutil.iter_modules(systems.__path__) if module.ispkg)
    modules = (import_module(f"{systems.__name__}.{name}") for name in names)
    return {lab.slug: lab for module in modules for lab in module.LABS}


def twins_of(slug: str, figure: str) -> list[tuple[RealLab, Twin]]:
    """The real labs that repeat this figure of a simulated lab."""
    pairs = ((lab, twin) for lab in labs().values() for twin in lab.twins)
    return [(lab, twin) for lab, twin in pairs if (twin.lab, twin.figure) == (slug, figure)]
