"""Exercises and planted bugs arrive by existing, as folders of `track/` and `bugs/`."""

import pkgutil
from collections.abc import Mapping
from functools import cache
from importlib import import_module

from labs.engine.definition import Lab
from labs.engine.errors import DefinitionError
from labs.exercises.definition import Exercise
from labs.exercises.planted import Bug


def _scan[T: (Exercise, Bug)](package: str, kind: type[T]) -> dict[str, T]:
    name = kind.__name__.upper()
    found: dict[str, T] = {}
    for folder in pkgutil.iter_modules(import_module(package).__path__, f"{package}."):
        if not folder.ispkg:
            continue
        module = import_module(folder.name)
        for one in getattr(module, f"{name}S", None) or [getattr(module, name, None)]:
            if not isinstance(one, kind) or one.slug in found:
                raise DefinitionError(f"{folder.name} must define {name}, with a slug of its own.")
            found[one.slug] = one
    return dict(sorted(found.items(), key=lambda item: (item[1].order, item[0])))


@cache
def exercises() -> Mapping[str, Exercise]:
    """By slug, in the order of the track."""
    return _scan("labs.exercises.track", Exercise)


@cache
def bugs() -> Mapping[str, Bug]:
    found = _scan("labs.exercises.bugs", Bug)
    for slug in found.keys() & exercises().keys():
        raise DefinitionError(f"A bug and an exercise have the slug {slug}.")
    return found


def find(slug: str) -> Exercise:
    """An exercise of the track, or the repair of a bug. Raises KeyError."""
    return exercises().get(slug) or bugs()[slug].repair


@cache
def labs() -> Mapping[str, Lab]:
    """The labs of exercises, repairs and bugs, by their own slugs."""
    recorded = [find(slug).lab for slug in (*exercises(), *bugs())]
    return {lab.slug: lab for lab in (*recorded, *(bug.lab for bug in bugs().values()))}
