"""A file of `install` ends with its own checksum, which tells it from a foreign or edited one."""

import os
from hashlib import sha256
from pathlib import Path

from academy.operations.launch.data_directory import write_private

SEAL = "\n# Written by Academy's `install`, which leaves this file alone once it is edited. "


def seal(text: str) -> str:
    return f"{text}{SEAL}{sha256(text.encode()).hexdigest()[:12]}\n"


def read_own(path: Path) -> str | None:
    """None unless `install` wrote the file and nobody has changed it."""
    if path.is_symlink() or not path.is_file():
        return None
    sealed = path.read_text(encoding="utf-8", errors="replace")
    text = sealed.partition(SEAL)[0]
    return text if seal(text) == sealed else None


def is_foreign(path: Path) -> bool:
    return os.path.lexists(path) and read_own(path) is None


def write_own(path: Path, text: str) -> None:
    if read_own(path) != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        write_private(path, seal(text))
    path.chmod(0o755 if text.startswith("#!") else 0o644)
