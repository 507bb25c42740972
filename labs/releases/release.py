"""An archive, imported as a package of its own.

Its files are unpacked into a private cache, with `labs` renamed in their imports. Two modules are
shared with the current code: `engine.events`, since the player and stored recordings know only one
schema, and `engine.errors`, so that callers catch the same exceptions from every release.
"""

from __future__ import annotations

import os
import re
import secrets
import stat
import sys
import tempfile
from functools import cache, cached_property
from hashlib import blake2b
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import cast

from labs.engine.definition import Lab
from labs.releases import archive

SHARED = ("events", "errors")
LABS = re.compile(
    rf"(?<![\w./-])labs(?=\.(?:{'|'.join(archive.PACKAGES)})\b)|(?<=from )labs(?= import )".encode()
)


class Release:
    def __init__(self, data: bytes) -> None:
        manifest = archive.manifest_of(data)
        self.data, self.engine_version, self.labs = data, manifest.engine_version, manifest.labs

    def files(self) -> dict[str, bytes]:
        return archive.files_of(self.data)

    def lab(self, slug: str) -> Lab:
        """Only this lab is imported, if it is one of the catalogue."""
        catalog = _cache_folder() / self.package / "catalog"
        # Labs are the keys of caches, and the first release compared them by their fields.
        import_module(f"{self.package}.engine.definition").Lab.__hash__ = object.__hash__
        for name in (slug, slug.replace("-", "_")):
            if (catalog / name).is_dir():
                return cast(Lab, import_module(f"{self.package}.catalog.{name}").LAB)
        return cast(Lab, import_module(f"{self.package}.exercises.registry").labs()[slug])

    @cached_property
    def package(self) -> str:
        """The name under which the release can be imported."""
        name = f"labs_{blake2b(self.data, digest_size=8).hexdigest()}"
        folder = _cache_folder() / name
        stubs = {f"engine/{one}.py": f"from labs.engine.{one} import *\n" for one in SHARED}
        for file, data in self.files().items():
            renamed = LABS.sub(name.encode(), data) if file.endswith(".py") else data
            _write(folder / file, stubs[file].encode() if file in stubs else renamed)
        package = ModuleType(name)
        package.__path__ = [str(folder)]
        sys.modules.setdefault(name, package)
        return name


def _write(path: Path, data: bytes) -> None:
    """Several processes may unpack at once, so a file appears whole or not at all."""
    if not path.exists():
        path.parent.mkdir(parents=True, exist_ok=True)
        draft = path.with_name(f".{secrets.token_hex(8)}")
        draft.write_bytes(data)
        draft.replace(path)


@cache
def _cache_folder() -> Path:
    """Code is imported from here, so no other account may be able to write to it."""
    folder = Path(tempfile.gettempdir()) / f"academy-releases-{os.getuid()}"
    folder.mkdir(mode=0o700, exist_ok=True)
    status = folder.lstat()
    if status.st_uid == os.getuid() and status.st_mode == stat.S_IFDIR | 0o700:
        return folder
    return Path(tempfile.mkdtemp(prefix="academy-releases-"))
