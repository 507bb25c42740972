"""Writes the archives that the project ships.

A release seals its archive under the next number, and that file never changes again, which its
checksum lets CI verify. Between releases there is at most one more archive, `unreleased.zip`,
which every freeze replaces.
"""

from hashlib import sha256
from pathlib import Path

from labs import releases
from labs.engine.definition import ENGINE_VERSION
from labs.releases import archive, installed

UNRELEASED = "unreleased.zip"  # sorts after the numbered archives
CHECKSUMS = "SHA256SUMS"  # of the numbered archives, in the format of `sha256sum`


def find_unfrozen_labs() -> list[str]:
    """Return the installed labs whose version no archive holds."""
    same_engine = [one for one in releases.shipped() if one.engine_version == ENGINE_VERSION]
    frozen = {version for release in same_engine for version in release.labs.items()}
    return [slug for slug, _ in sorted(installed.versions().items() - frozen)]


def find_changed_archives() -> list[str]:
    """Return the names of the numbered archives that are missing or not as they were sealed."""
    sealed = set((releases.ARCHIVES / CHECKSUMS).read_text().splitlines())
    present = set(map(_format_checksum, _list_sealed()))
    return sorted({line.partition("  ")[2] for line in sealed ^ present})


def freeze() -> Path | None:
    """Archive the installed code, unless the last release has the same. Return the new file."""
    path, files = releases.ARCHIVES / UNRELEASED, installed.files()
    sealed = [one.read_bytes() for one in _list_sealed()]
    releases.shipped.cache_clear()
    if sealed and archive.read_files(sealed[-1], sealed[:-1]) == files:
        path.unlink(missing_ok=True)
        return None
    path.write_bytes(archive.pack_increment(files, ENGINE_VERSION, installed.versions(), sealed))
    return path


def seal(version: str) -> Path | None:
    """Freeze the installed code for good, as that of this release. Return the new file."""
    if path := freeze():
        path = path.rename(path.with_name(f"{len(_list_sealed()) + 1:03}-{version}.zip"))
        with path.with_name(CHECKSUMS).open("a") as checksums:
            print(_format_checksum(path), file=checksums)
    return path


def _format_checksum(path: Path) -> str:
    return f"{sha256(path.read_bytes()).hexdigest()}  {path.name}"


def _list_sealed() -> list[Path]:
    return sorted(path for path in releases.ARCHIVES.glob("*.zip") if path.name != UNRELEASED)
