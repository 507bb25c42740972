"""The Python environments of a checkout. `manage.py` imports it before anything is installed,
so it uses only the standard library.

    .venv/env-<id>/            an environment
    .venv/current, previous    links to two of them
    .venv/bin, lib, ...        links into `current`, so that `.venv/bin/python` works as usual
    .venv/servers, programs    downloads, which remember their paths and therefore never move

No environment is changed once it is complete. For new requirements, pip updates a copy, which keeps
the school's own packages, and one rename then makes that copy current. A failed or killed build
leaves everything else as it was. A `.venv` without `current` is itself an environment, as in a
server's release.
"""

import fcntl
import hashlib
import os
import shlex
import shutil
import signal
import stat
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

from academy.operations.launch.owner import work_as_owner

ROOT = Path(__file__).resolve().parents[3]
# A server's release links to the checkout that it was copied from.
CHECKOUT = (ROOT / "checkout").resolve() if (ROOT / "checkout").is_symlink() else ROOT
VENV = ROOT / ".venv"
PACKAGES = "lib/python3.15/site-packages"
REQUIREMENTS = {
    "site": ["requirements.txt"],
    "tests": ["requirements.txt", "tests/requirements.txt"],
}
LINKED = ("bin", "lib", "lib64", "installed-site", "installed-tests", "pyvenv.cfg")
DOWNLOADS = ("servers", "programs")
SPACE_MB = 1000
SELDOM_IMPORTED = r"site-packages/(plotly|narwhals|selenium|mypyc?)/"  # a third of the source

type FindPythons = Callable[[], Iterator[str]]


def enter(arguments: list[str], find_pythons: FindPythons) -> None:
    """Returns if this process runs in an environment. Otherwise it starts again in the current one.

    The processes of a running site thus stay in theirs, even when the requirements change.
    """
    prefix, command = Path(sys.prefix).resolve(), "".join(arguments[:1])
    if prefix == find_current() or prefix.parent == VENV.resolve():
        fcntl.flock(os.open(prefix, os.O_RDONLY), fcntl.LOCK_SH)  # see `delete_unused`
        return
    wanted = "tests" if command in ("test", "environment") else "site"
    if command == "install":
        provide_for_service(arguments, find_pythons)
    elif command != "rollback" or not is_usable(find_current()):  # it may follow a failed build
        provide(wanted, find_pythons)
    python = find_current() / "bin/python"
    os.execv(python, (python, ROOT / "manage.py", *arguments))  # noqa: S606


def find_current() -> Path:
    return (VENV / "current" if (VENV / "current").exists() else VENV).resolve()


def hash_requirements(wanted: str) -> str:
    content = b"".join((ROOT / name).read_bytes() for name in REQUIREMENTS[wanted])
    return hashlib.sha256(content).hexdigest()


def has_requirements(environment: Path, wanted: str) -> bool:
    """The tests' requirements include the site's."""
    for name in {wanted, "tests"}:
        with suppress(FileNotFoundError):
            if (environment / f"installed-{name}").read_text() == hash_requirements(name):
                return True
    return False


def is_usable(environment: Path) -> bool:
    """Its Python is only a link, whose target an upgrade of the system may remove or replace."""
    python = environment / "bin/python"
    return (
        os.access(python, os.X_OK)
        and python.resolve().name in ("python", "python3", "python3.15")
        and (environment / PACKAGES).is_dir()
        and not (environment / "unfinished").exists()
    )


def is_complete(environment: Path, wanted: str) -> bool:
    return is_usable(environment) and has_requirements(environment, wanted)


def is_public(python: Path) -> bool:
    """Whether every account can follow its links and run it."""
    folders = {*python.parents, *python.resolve().parents}
    if not all(folder.stat().st_mode & stat.S_IXOTH for folder in folders):
        return False
    return not python.is_symlink() or is_public(python.parent / python.readlink())


def provide_for_service(arguments: list[str], find_pythons: FindPythons) -> None:
    """The service's account cannot run a Python in somebody's home, so another one is preferred."""
    os.umask(0o022)
    is_trial = any(word.startswith("--pr") for word in arguments)
    public = [] if is_trial else [path for path in find_pythons() if is_public(Path(path))]
    if child := os.fork():  # only the child becomes the owner, because `install` needs root
        if os.waitpid(child, 0)[1]:
            sys.exit(1)
        return
    work_as_owner(VENV)
    current = find_current()
    is_private = is_usable(current) and is_public(current) and not is_public(current / "bin/python")
    provide("site", lambda: iter(public or find_pythons()), again=is_private and bool(public))
    sys.exit()


def provide(wanted: str, find_pythons: FindPythons, again: bool = False) -> None:
    """Makes the current environment complete. Two starts at once wait for each other."""
    is_linked = find_current() == VENV.resolve() or (VENV / LINKED[-1]).is_symlink()
    if is_complete(find_current(), wanted) and is_linked and not again:
        return
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    try:
        VENV.mkdir(exist_ok=True)
        with (VENV / "environment.lock").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            delete_unused()
            current = find_current()
            if again or not is_complete(current, wanted):
                current = build(wanted, next(find_pythons()), current)
            switch(current)
            delete_unused()
    except PermissionError:
        stop_for_repair("is incomplete, and this account may not write there")
    except OSError as error:
        stop(f"The environment in {VENV} could not be made: {error}")


def build(wanted: str, python: str, old: Path) -> Path:
    if (free_mb := shutil.disk_usage(VENV).free // 1_000_000) < SPACE_MB:
        stop(f"A new environment needs {SPACE_MB} MB in {VENV}, and only {free_mb} MB are free.")
    print("Installing the requirements into .venv (a minute or two).", file=sys.stderr, flush=True)
    new = VENV.resolve() / f"env-{os.urandom(4).hex()}"
    pip = (new / "bin/python", "-m", "pip", "--quiet", "--no-input", "--disable-pip-version-check")
    try:
        foreign = copy_packages(old, new)
        if not run(python, "-m", "venv", new):
            stop(f"{python} could not make an environment. On Ubuntu, install python3.15-venv.")
        if foreign:
            run(*pip, "uninstall", "--yes", *foreign)
        if not run(*pip, "install", "--no-compile", "-r", ROOT / REQUIREMENTS[wanted][-1]):
            back = shlex.join(["python3", sys.argv[0], "rollback", *sys.argv[2:]])
            way_back = f" To start the version that ran before, run: {back}"
            stop(
                "pip could not install the requirements, for the reason above. It needs PyPI or a "
                "mirror, and a C compiler for any package without a wheel. Nothing was changed."
                f"{way_back * (is_usable(old) and sys.argv[1:2] == ['up'])}"
            )
        # On all cores, where pip would use one.
        run(
            new / "bin/python",
            "-m",
            "compileall",
            "-qq",
            "-j0",
            "-x",
            SELDOM_IMPORTED,
            new / PACKAGES,
        )
        if lost := sorted(foreign - set(list_packages(new / PACKAGES))):
            names = " ".join(lost)
            print(
                f"Warning: these packages were built for another Python, and are left out. If they "
                f"are your own, install them again with .venv/bin/pip: {names}",
                file=sys.stderr,
            )
        if is_usable(old):
            os.sync()  # or a power cut could leave the switch done and the files unwritten
        (new / f"installed-{wanted}").write_text(hash_requirements(wanted))
    except BaseException:
        shutil.rmtree(new, ignore_errors=True)
        raise
    return new


def run(*command: str | Path) -> bool:
    """Shows the end of its output if it fails."""
    variables = os.environ | {"PIP_USER": "0"}
    ended = subprocess.run(command, env=variables, capture_output=True, errors="replace")
    if ended.returncode:
        print(*(ended.stderr or ended.stdout).splitlines()[-12:], sep="\n", file=sys.stderr)
    return ended.returncode == 0


def copy_packages(old: Path, new: Path) -> set[str]:
    """Returns the names of those that were compiled for another version of Python."""
    source = next(old.glob("lib/python3.*/site-packages"), None)
    if source is None or (old / "unfinished").exists():
        return set()
    shutil.copytree(source, new / PACKAGES, symlinks=True)
    (new / "bin").mkdir()
    for script in old.glob("bin/*"):
        if script.is_file() and not script.name.startswith("python") and not script.is_symlink():
            content, copy = script.read_bytes(), new / "bin" / script.name
            if content.startswith(b"#!"):
                content = content.replace(bytes(old / "bin"), bytes(VENV / "bin"))
            copy.write_bytes(content)
            shutil.copymode(script, copy)
    wheels = {} if source == old / PACKAGES else list_packages(source)
    return {name for name, tags in wheels.items() if "-none-" not in tags and "-abi3-" not in tags}


def list_packages(folder: Path) -> dict[str, str]:
    """Each package's name, and the description of its wheel."""
    return {
        wheel.parent.name.partition("-")[0].lower(): wheel.read_text()
        for wheel in folder.glob("*.dist-info/WHEEL")
    }


def switch(new: Path) -> None:
    """It can be repeated after an interruption."""
    plain = VENV / "env-first"  # for the files of a `.venv` that was itself an environment
    if new != (old := find_current()):
        link_downloads(new)
        replace_link(VENV / "previous", plain.name if old == VENV.resolve() else old.name)
        replace_link(VENV / "current", new.name)
    for path in (VENV / name for name in LINKED if not (VENV / name).is_symlink()):
        if path.exists():
            plain.mkdir(exist_ok=True)
            path.rename(plain / path.name)
        path.symlink_to(f"current/{path.name}")


def link_downloads(environment: Path) -> None:
    for name in DOWNLOADS:
        replace_link(environment / name, f"../{name}")


def replace_link(link: Path, target: str | Path) -> None:
    """With one rename, so the link is never missing."""
    new = link.with_name(f".{link.name}.new")
    new.unlink(missing_ok=True)
    new.symlink_to(target)
    new.replace(link)


def delete_unused() -> None:
    """A process that runs in an environment holds a shared lock on its folder."""
    kept = {(VENV / name).resolve() for name in ("current", "previous")}
    for environment in set(VENV.resolve().glob("env-*")) - kept:
        folder = os.open(environment, os.O_RDONLY)
        with suppress(BlockingIOError):
            fcntl.flock(folder, fcntl.LOCK_EX | fcntl.LOCK_NB)
            shutil.rmtree(environment, ignore_errors=True)
        os.close(folder)


def go_back() -> Path:
    """After a checkout of older code. Returns the Python with which to start its `manage.py`."""
    previous = (VENV / "previous").resolve()
    if not has_requirements(find_current(), "site") and has_requirements(previous, "site"):
        switch(previous)
    python = VENV / "bin/python"
    return python if has_requirements(find_current(), "site") else python.resolve()


def stop_for_repair(problem: str) -> NoReturn:
    """For a process that cannot build an environment itself, such as the service."""
    is_service = os.environ.get("ACADEMY_COMMAND", "").startswith("sudo ")
    command = "sudo python3 {} install" if is_service else "python3 {} --version"
    who = "" if is_service or os.access(VENV, os.W_OK) else " as its owner"
    stop(f"{VENV} {problem}. To repair it, run{who}: {command.format(CHECKOUT / 'manage.py')}")


def stop(sentence: str) -> NoReturn:
    sys.exit(f"manage.py: {sentence}")
