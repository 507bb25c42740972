"""Servers from conda-forge, for a machine that has none of its own.

Run as a script, in a process that can be ended: `conda_forge.py "postgresql 18.*" FOLDER`. It keeps
nothing but the folder. The major version is pinned, since it decides the format of the data. Of its
releases we take the newest that conda-forge has, which can be years behind the project's own.
With `--progress` after the folder, it prints lines of the form `STAGE DONE TOTAL`.
"""

import asyncio
import fcntl
import os
import shutil
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

CHANNEL = "https://conda.anaconda.org/conda-forge"
COMPLETE = "complete"  # a file, there once all of the program is
Report = Callable[[str, int, int], None]  # the stage, how much of it is done, and of how much


class InstallProgress:
    """A reporter for rattler, which counts the downloaded bytes and then the linked packages."""

    def __init__(self, sizes: list[int], report: Report) -> None:
        self.sizes, self.report = sizes, report
        self.downloaded: dict[int, int] = {}  # bytes, by operation
        self.linked = 0

    def __getattr__(self, name: str) -> Callable[..., Any]:
        """The other callbacks only pass on the number of their operation."""
        return lambda operation=0, *_: operation

    def on_download_progress(self, operation: int, size_bytes: int, _: int | None) -> None:
        self.downloaded[operation] = size_bytes
        self._report()

    def on_link_complete(self, _: int) -> None:
        self.linked += 1
        self._report()

    def _report(self) -> None:
        if (done := sum(self.downloaded.values())) < sum(self.sizes):
            self.report("downloading", done, sum(self.sizes))
        else:
            self.report("installing", self.linked, len(self.sizes))


def print_progress(stage: str, done: int, total: int) -> None:
    if "--progress" in sys.argv:
        os.write(1, f"{stage} {done} {total}\n".encode())  # one write, since threads report


def fetch(specification: str, folder: Path) -> None:
    """Two who need it at once wait for each other."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    with folder.with_suffix(".lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            print_progress("waiting", 0, 0)
            fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / COMPLETE).exists():
            print_progress("solving", 0, 0)
            asyncio.run(install(specification, folder))
            (folder / COMPLETE).touch()


async def install(specification: str, folder: Path) -> None:
    # imported here: only a machine without servers needs it
    from rattler import Gateway, VirtualPackage, solve
    from rattler import install as link

    packages = folder.with_suffix(".packages")
    shutil.rmtree(folder, ignore_errors=True)
    try:
        records = await solve(
            sources=[CHANNEL],
            specs=[specification],
            gateway=Gateway(cache_dir=packages / "index"),
            virtual_packages=VirtualPackage.detect(),
        )
        sizes = [record.size or 0 for record in records]
        reporter: Any = InstallProgress(sizes, print_progress)
        await link(records, folder, cache_dir=packages, show_progress=False, reporter=reporter)
    finally:
        shutil.rmtree(packages, ignore_errors=True)


if __name__ == "__main__":
    fetch(sys.argv[1], Path(sys.argv[2]))
