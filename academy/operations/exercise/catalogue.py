"""The exercises of this installation."""

from academy.operations.launch.errors import LaunchError
from labs.exercises import registry
from labs.exercises.definition import Exercise


def list_slugs() -> tuple[str, ...]:
    return (*registry.exercises(), *registry.bugs())


def find_exercise(slug: str) -> Exercise:
    if slug not in list_slugs():
        raise LaunchError(f"There is no exercise {slug!r}. Choose from {', '.join(list_slugs())}.")
    return registry.find(slug)
