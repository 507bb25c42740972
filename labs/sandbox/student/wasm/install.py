"""Finds the package wasmtime in its pinned version, or downloads it on first use.

It is not among the requirements, because most sites never judge a module and every first start
would pay for it. An image runs `python -m labs.sandbox.student.wasm.install` when it is built.
"""

import re
import subprocess
import sys
import tempfile
from contextlib import suppress
from functools import cache
from importlib import invalidate_caches, metadata
from pathlib import Path

from labs.sandbox import downloads
from labs.sandbox.jail import Unavailable

VERSION = "51.0.0"
FETCH_S = 300
LIBRARY = re.compile(r"(/\S+) \(0x")  # in the output of ldd


@cache
def provide_wasmtime() -> tuple[Path, ...]:
    """Lets a jail import the package, and returns the shared libraries that the jail must see for
    that. This process never loads it. Raises Unavailable.
    """
    if not is_installed():
        folders = (home / f"wasmtime-{VERSION}" for home in downloads.homes())
        sys.path.insert(0, str(next(filter(Path.exists, folders), None) or fetch()))
        invalidate_caches()
    package = Path(str(metadata.distribution("wasmtime").locate_file("wasmtime")))
    try:
        needed = subprocess.run(  # noqa: S603
            ["ldd", *package.glob("*/*.so")],  # noqa: S607
            capture_output=True,
            text=True,
            timeout=30,
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Unavailable(f"The libraries of wasmtime could not be listed: {error}") from error
    return tuple(map(Path, LIBRARY.findall(needed.stdout)))


def is_installed() -> bool:
    with suppress(metadata.PackageNotFoundError):
        return metadata.version("wasmtime") == VERSION
    return False


def fetch() -> Path:
    """The folder appears complete or not at all, so two processes may fetch at the same time."""
    folder = downloads.writable_home() / f"wasmtime-{VERSION}"
    pip: tuple[str, ...] = (
        sys.executable,
        "-m",
        "pip",
        "install",
        "--no-input",
        "--no-user",
        "--no-deps",
    )
    pip += ("--retries", "1", "--only-binary", ":all:")
    with suppress(OSError, subprocess.SubprocessError):
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix="wasmtime-", dir=folder.parent) as scratch:
            draft = Path(scratch) / "draft"
            subprocess.run(  # noqa: S603
                [*pip, "--target", draft, f"wasmtime=={VERSION}"],
                stdin=subprocess.DEVNULL,
                capture_output=True,
                check=True,
                timeout=FETCH_S,
            )
            draft.rename(folder)
    if not folder.exists():
        raise Unavailable(
            "WebAssembly modules need the package wasmtime, which could not be downloaded. "
            f"Install it beside Academy with: pip install wasmtime=={VERSION}"
        )
    return folder


if __name__ == "__main__":
    try:
        provide_wasmtime()
    except Unavailable as error:
        sys.exit(str(error))
