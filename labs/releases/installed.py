"""The code that is installed now: the labs of the catalogue, of exercises and of planted bugs."""

from functools import cache
from hashlib import blake2b
from pathlib import Path

from labs import catalog, engine, exercises, parts, sandbox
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


@cache
def digest_code() -> str:
    digest = blake2b(digest_size=8)
    folders = [
        path for one in (engine, parts, catalog, sandbox, exercises) for path in one.__path__
    ]
    for path in sorted(path for folder in folders for path in Path(folder).rglob("*.py")):
        digest.update(path.read_bytes())
    return digest.hexdigest()
