"""An archive is a zip file with the simulation code of a release, and a manifest of its versions.

Names are relative to the package `labs`, and the same files always give the same bytes. There are
two layouts:

- A whole archive has each file under its name. The database stores a site's own labs like this, so
  that a backup depends on nothing else.
- An increment has only the contents that earlier archives lack, each under its digest, and its
  manifest maps all names to digests. The project ships these, so each file is stored once.
"""

import io
import zipfile
from collections.abc import Mapping, Sequence
from hashlib import blake2b
from pathlib import Path

import msgspec

PACKAGES = ("engine", "parts", "catalog", "sandbox", "exercises")
PLUG_INS = ("catalog/", "exercises/track/", "exercises/bugs/")  # a folder in these is one lab
LEFT_OUT = {"tests", "__pycache__", "maelstrom", "card.yaml", "card.svg", "stills.yaml"}
MANIFEST = "manifest.json"


class Manifest(msgspec.Struct, frozen=True, omit_defaults=True):
    engine_version: int
    labs: dict[str, int]  # slug -> version
    digests: dict[str, str] = {}  # name -> digest; empty in a whole archive


def read_folder(folder: Path, name: str) -> dict[str, bytes]:
    """Return the files below a folder, named as in an archive where the folder is `name`.

    Pictures and cards are left out, because the installed ones serve for every release.
    """
    return {
        f"{name}/{inner.as_posix()}": path.read_bytes()
        for path in folder.rglob("*")
        for inner in [path.relative_to(folder)]
        if path.is_file() and path.suffix != ".js"
        if not any(part in LEFT_OUT or part[0] == "." for part in inner.parts)
    }


def folder_of(name: str) -> str:
    """The folder of the lab that a file belongs to; "" for a file of no single lab."""
    for prefix in PLUG_INS:
        folder, inside, _ = name.removeprefix(prefix).partition("/")
        if name.startswith(prefix) and inside:
            return prefix + folder
    return ""


def pack(files: Mapping[str, bytes], engine_version: int, labs: Mapping[str, int]) -> bytes:
    """Return a whole archive."""
    return _zip(files, Manifest(engine_version, dict(labs)))


def pack_increment(
    files: Mapping[str, bytes],
    engine_version: int,
    labs: Mapping[str, int],
    earlier: Sequence[bytes],
) -> bytes:
    """Return an archive that leaves out the contents which the earlier ones hold."""
    digests = {name: blake2b(data, digest_size=12).hexdigest() for name, data in files.items()}
    stored = _index_members(earlier)
    new = {digests[name]: data for name, data in files.items() if digests[name] not in stored}
    return _zip(new, Manifest(engine_version, dict(labs), digests))


def read_manifest(data: bytes) -> Manifest:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return msgspec.json.decode(archive.read(MANIFEST), type=Manifest)


def read_files(data: bytes, earlier: Sequence[bytes] = ()) -> dict[str, bytes]:
    """Return the files of an archive by name. An increment needs the archives before it."""
    if digests := read_manifest(data).digests:
        stored = _index_members([*earlier, data])
        return {name: stored[digest].read(digest) for name, digest in digests.items()}
    return {name: archive.read(name) for name, archive in _index_members([data]).items()}


def _index_members(archives: Sequence[bytes]) -> dict[str, zipfile.ZipFile]:
    opened = [zipfile.ZipFile(io.BytesIO(data)) for data in archives]
    return {name: archive for archive in opened for name in archive.namelist() if name != MANIFEST}


def _zip(members: Mapping[str, bytes], manifest: Manifest) -> bytes:
    members = {**members, MANIFEST: msgspec.json.encode(manifest, order="sorted")}
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, data in sorted(members.items()):
            archive.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()
