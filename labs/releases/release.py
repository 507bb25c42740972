"""An archive, imported as a package of its own.

Its files are unpacked into a private cache, with `labs` renamed in their imports. Two modules are
shared with the current code: `engine.events`, since the player and stored recordings know only one
schema, and `engine.errors`, so that callers catch the same exceptions from every release.
"""

import os
import re
import secrets
import stat
import sys
import tempfile
from collections.abc import Sequence
from hashlib import blake2b
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import cast

from labs.budget import guard
from labs.engine.definition import Lab
from labs.releases import archive

SHARED = {"engine/events.py": "labs.engine.events", "engine/errors.py": "labs.engine.errors"}
# Up to release 0.8.0, an import hook outside the archives let a school's lab use these old names.
RENAMED = {
    "engine/busy_context.py": "engine.node",
    "engine/by_hand.py": "engine.stepping",
    "engine/dice.py": "engine.rng",
    "engine/fast_contexts.py": "engine.node",
    "engine/heap.py": "engine.event_queue",
    "engine/trace.py": "engine.text_log",
}
# The archives of that time read this pattern and `shipped`, so both keep their names.
LABS = re.compile(
    rf"(?<![\w./-])labs(?=\.(?:{'|'.join(archive.PACKAGES)})\b)|(?<=from )labs(?= import )".encode()
)


class Release:
    def __init__(self, data: bytes, earlier: Sequence[bytes] = ()) -> None:
        manifest = archive.read_manifest(data)
        self._earlier = earlier
        self.data, self.engine_version, self.labs = data, manifest.engine_version, manifest.labs
        self._imported: dict[str, Lab] = {}

    def files(self) -> dict[str, bytes]:
        return archive.read_files(self.data, self._earlier)

    def lab(self, slug: str) -> Lab:
        if slug not in self._imported:
            self._imported[slug] = self._import(slug)
        return self._imported[slug]

    def _import(self, slug: str) -> Lab:
        """Only this lab, if it is one of the catalogue."""
        folder = self._unpack()
        package = ModuleType(folder.name)
        package.__path__ = [str(folder)]
        sys.modules.setdefault(folder.name, package)
        # Labs are the keys of caches, and the first release compared them by their fields.
        import_module(f"{folder.name}.engine.definition").Lab.__hash__ = object.__hash__
        guard.guard_engine(folder.name)
        for name in (slug, slug.replace("-", "_")):
            if (folder / "catalog" / name).is_dir():
                return cast(Lab, import_module(f"{folder.name}.catalog.{name}").LAB)
        return cast(Lab, import_module(f"{folder.name}.exercises.registry").labs()[slug])

    def _unpack(self) -> Path:
        """Writes the files that are missing, since the system may clean the cache at any time."""
        folder = make_private_folder() / f"labs_{blake2b(self.data, digest_size=8).hexdigest()}"
        renamed = {old: f"from labs.{new} import *\n".encode() for old, new in RENAMED.items()}
        for name, data in (renamed | self.files()).items():
            if (folder / name).exists():
                continue
            if name in SHARED:
                data = f"from {SHARED[name]} import *\n".encode()
            elif name.endswith(".py"):
                data = LABS.sub(folder.name.encode(), data)
            _write(folder / name, data)
        return folder


def _write(path: Path, data: bytes) -> None:
    """Several processes may unpack at once, so a file appears whole or not at all."""
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = path.with_name(f".{secrets.token_hex(8)}")
    draft.write_bytes(data)
    draft.replace(path)


def make_private_folder() -> Path:
    """Code is imported from here, so no other account may be able to write to it."""
    folder = Path(tempfile.gettempdir()) / f"academy-releases-{os.getuid()}"
    folder.mkdir(mode=0o700, exist_ok=True)
    status = folder.lstat()
    if status.st_uid == os.getuid() and status.st_mode == stat.S_IFDIR | 0o700:
        return folder
    return Path(tempfile.mkdtemp(prefix="academy-releases-"))
