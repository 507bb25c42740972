"""The code that is installed now: the labs of the catalogue, of exercises and of planted bugs."""

from __future__ import annotations

from pathlib import Path

from labs import catalog
from labs.engine.definition import Lab
from labs.exercises import registry
from labs.releases import archive


def lab(slug: str) -> Lab | None:
    return catalog.find(slug) if slug in catalog.slugs() else registry.labs().get(slug)


def versions() -> dict[str, int]:
    labs = (*registry.labs().values(), *map(catalog.find, catalog.slugs()))
    return {one.slug: one.version for one in labs}


def files() -> dict[str, bytes]:
    """As an archive holds them. Labs from other folders are placed in the catalogue."""
    root = Path(__file__).parents[1]
    folders = {name: root / name for name in archive.PACKAGES}
    folders |= {f"catalog/{one.name}": one for one in map(catalog.folder, catalog.slugs())}
    found: dict[str, bytes] = {}
    for name, folder in folders.items():
        found |= archive.read_folder(folder, name)
    return found
