"""The service runs a release: a copy of the checkout's code and environment in a folder of its own.

So the checkout can change while the site runs, and the next release is complete before the site
stops. The link `current` names the release that the service runs. The link `previous` names the
last one that worked before it, and its time is when the upgrade from that release began.
"""

import compileall
import hashlib
import os
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from academy.operations.install import owned_files
from academy.operations.install.layout import SITE, Layout
from academy.operations.launch import environments
from academy.operations.launch.data_directory import DataDirectory, try_lock
from academy.operations.launch.errors import LaunchError
from academy.runtime.paths import INSTALLED, ROOT
from academy.version import VERSION

# With their untracked files, because a school's own labs may be among them.
FOLDERS = ("academy", "labs", "lessons", "static", "templates", "docs/teaching")
FILES = ("manage.py", "requirements.txt", "tests/engine/test_every_lab.py")
# In an environment. An installed package lists the checksums of its files in RECORD.
PACKAGE_FILES = ("*.dist-info/RECORD", "*.py", "*.pth")


@contextmanager
def lock(layout: Layout) -> Iterator[None]:
    layout.releases.mkdir(parents=True, exist_ok=True)
    folder = os.open(layout.releases, os.O_RDONLY)
    try:
        if not try_lock(folder):
            raise LaunchError("Another `install` is running. Wait until it has ended.")
        # An older version of `install` may have taken the service back to the checkout.
        if str(layout.current) not in (owned_files.read_own(layout.units / SITE) or ""):
            for name in ("current", "previous"):
                (layout.releases / name).unlink(missing_ok=True)
        yield
    finally:
        os.close(folder)


def locate(layout: Layout) -> Path:
    """The release of this code. Its name is a digest, so the same code never makes a second one."""
    if INSTALLED or ROOT != environments.CHECKOUT:
        return ROOT
    prefix = Path(sys.prefix)
    digest = hashlib.sha256(bytes(ROOT) + (prefix / "pyvenv.cfg").read_bytes())
    packages = prefix / environments.PACKAGES
    installed = (path for pattern in PACKAGE_FILES for path in packages.glob(pattern))
    for path in (*list_code(), *sorted(installed)):
        digest.update(os.fsencode(f"{path.parent.name}/{path.name}") + path.read_bytes())
    return layout.releases / f"{VERSION}-{digest.hexdigest()[:12]}"


def list_code() -> Iterator[Path]:
    yield from (ROOT / name for name in FILES)
    for folder in FOLDERS:
        for path in sorted((ROOT / folder).rglob("*", recurse_symlinks=True)):
            if path.is_file() and {"__pycache__", ".git"}.isdisjoint(path.relative_to(ROOT).parts):
                yield path


def build(layout: Layout, release: Path) -> None:
    if release.exists():
        return
    if not environments.is_complete(Path(sys.prefix), "site"):
        raise LaunchError(f"{sys.prefix} lacks requirements. Start with: python3 manage.py install")
    delete_unused(layout)
    new = layout.releases / "unfinished"
    try:
        for path in list_code():
            (copy := new / path.relative_to(ROOT)).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(path, copy)
        # The site's account cannot write bytecode, so every process would compile the code.
        compileall.compile_dir(new, quiet=2, workers=0)
        copy_environment(Path(sys.prefix), new / ".venv")
        (new / "checkout").symlink_to(ROOT)
        os.sync()
        new.rename(release)
    finally:
        shutil.rmtree(new, ignore_errors=True)


def copy_environment(source: Path, copy: Path) -> None:
    copy.mkdir()
    for path in (source / name for name in environments.LINKED):
        if path.is_symlink():
            (copy / path.name).symlink_to(path.readlink())
        elif path.is_dir():
            shutil.copytree(path, copy / path.name, symlinks=True)
        elif path.exists():
            shutil.copy2(path, copy)
    for name in environments.DOWNLOADS:
        (copy / name).symlink_to((source / name).resolve())


def remember_current(layout: Layout, data: DataDirectory) -> bool:
    """Call it when an upgrade begins. Returns whether the current release is now the previous one.

    It is not if it has never started, because only the one before it is then known to work.
    """
    links = (link for link in (layout.current, layout.previous) if link.is_symlink())
    linked_at = max((link.lstat().st_mtime for link in links), default=None)
    if linked_at and data.last_start_file.stat().st_mtime > linked_at:
        environments.replace_link(layout.previous, layout.current.readlink())
    return layout.previous.resolve() == layout.current.resolve()


def switch(layout: Layout, release: Path) -> None:
    if layout.current.resolve() != release:
        environments.replace_link(layout.current, release.name)
    delete_unused(layout)


def delete_unused(layout: Layout) -> None:
    kept = {layout.current.resolve(), layout.previous.resolve()}
    for folder in layout.releases.iterdir():
        if not folder.is_symlink() and folder not in kept:
            doomed = folder.rename(
                folder.with_name(f"unused-{folder.name}")
            )  # never half a release
            shutil.rmtree(doomed, ignore_errors=True)
