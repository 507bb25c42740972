"""An archive is a zip file with the simulation code of a release, and a manifest of its versions.

Names are relative to the package `labs`. The same files always give the same bytes.
"""

from __future__ import annotations

import io
import zipfile
from collections.abc import Mapping
from pathlib import Path

import msgspec

PACKAGES = ("engine", "parts", "catalog", "sandbox", "exercises")
PLUG_INS = ("catalog/", "exercises/track/", "exercises/bugs/")  # a folder in these is one lab
LEFT_OUT = {"tests", "__pycache__", "maelstrom"}
MANIFEST = "manifest.json"


class Manifest(msgspec.Struct, frozen=True):
    engine_version: int
    labs: dict[str, int]  # slug -> version


def read_folder(folder: Path, name: str) -> dict[str, bytes]:
    """The files below a folder, as they are called in an archive where the folder is `name`."""
    return {
        f"{name}/{inner.as_posix()}": path.read_bytes()
        for path in folder.rglob("*")
        for inner in [path.relative_to(folder)]
        if path.is_file() and not any(part in LEFT_OUT or part[0] == "." for part in inner.parts)
    }


def folder_of(name: str) -> str:
    """The folder of the lab that a file belongs to; "" for a file of no single lab."""
    for prefix in PLUG_INS:
        folder, inside, _ = name.removeprefix(prefix).partition("/")
        if name.startswith(prefix) and inside:
            return prefix + folder
    return ""


def packed(files: Mapping[str, bytes], engine_version: int, labs: Mapping[str, int]) -> bytes:
    manifest = msgspec.json.encode(Manifest(engine_version, dict(labs)), order="sorted")
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, data in sorted({**files, MANIFEST: manifest}.items()):
            archive.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def manifest_of(data: bytes) -> Manifest:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return msgspec.json.decode(archive.read(MANIFEST), type=Manifest)


def files_of(data: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return {name: archive.read(name) for name in archive.namelist() if name != MANIFEST}
