"""Finds the programs of real systems in their pinned versions, or downloads them on first use."""

import asyncio
import fcntl
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from labs.real import conda_forge, limits
from labs.real.errors import ClusterError
from labs.sandbox import downloads
from labs.sandbox.jail.bubblewrap import ISOLATION

LIBRARY = re.compile(r"(/\S+) \(0x")  # in the output of ldd


@dataclass(frozen=True, slots=True, kw_only=True)
class Program:
    title: str
    package: str  # in conda-forge
    version: str  # the pin: "3.4" accepts 3.4.16 and 3.4.23
    command: str  # prints the version when it is given --version
    standalone: bool = False  # it needs no other file of its package, so one on PATH will do
    environment: tuple[tuple[str, str], ...] = ()  # that it needs even to print its version


@dataclass(frozen=True, slots=True, kw_only=True)
class Installed:
    program: Program
    path: Path  # of its command
    version: str
    read_only: tuple[str, ...]  # what a jail must see of the machine to run it
    environment: dict[str, str]

    def __str__(self) -> str:
        return f"{self.program.title} {self.version}"


Runner = Callable[..., None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Template:
    """What every server's disk holds at first. It is built once for each machine.

    `build(bin, folder, run)` fills `folder`. `run(*command, input="")` runs one of the program's
    tools as an ordinary user with a shell and without a network. Change `name` with `build`.
    """

    name: str
    program: Program
    build: Callable[[Path, Path, Runner], None]


def find(program: Program) -> Installed | None:
    """None if it has to be downloaded."""
    for home in downloads.homes():
        prefix = home / f"{program.package}-{program.version}"
        if (prefix / conda_forge.COMPLETE).exists():
            return _installed(program, prefix / "bin" / program.command, prefix)
    on_path = program.standalone and shutil.which(program.command)
    return _installed(program, Path(on_path).resolve(), None) if on_path else None


async def fetch(program: Program, report: conda_forge.Report = lambda *_: None) -> Installed:
    """Raises ClusterError."""
    folder = downloads.writable_home() / f"{program.package}-{program.version}"
    arguments = ["-P", conda_forge.__file__, f"{program.package} {program.version}.*", str(folder)]
    child = await asyncio.create_subprocess_exec(
        sys.executable, *arguments, "--progress", stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
    )
    assert child.stdout is not None
    try:
        with suppress(TimeoutError):
            async with asyncio.timeout(limits.FETCH_S):
                await _follow_progress(child.stdout, report)
                await child.wait()
    finally:
        if child.returncode is None:
            child.kill()
    if found := await asyncio.to_thread(find, program):
        return found
    raise ClusterError(
        f"This machine has no {program.title} {program.version}, and it could not be downloaded "
        "from conda-forge."
    )


async def _follow_progress(lines: asyncio.StreamReader, report: conda_forge.Report) -> None:
    """Reports each new stage, and its progress once in a chunk."""
    last_stage, last_s = "", 0.0
    async for line in lines:
        stage, done, total = line.decode().split()
        if stage != last_stage or time.monotonic() - last_s > limits.CHUNK_S:
            last_stage, last_s = stage, time.monotonic()
            report(stage, int(done), int(total))


@cache
def _installed(program: Program, path: Path, prefix: Path | None) -> Installed | None:
    """None for another version than the pinned one."""
    needed = dict(program.environment)
    version = re.search(r"\d+(\.\d+)+", _output(str(path), "--version", **needed))
    if version is None or not f"{version[0]}.".startswith(f"{program.version}."):
        return None
    return Installed(
        program=program,
        path=path,
        version=version[0],
        read_only=(str(prefix or path), *LIBRARY.findall(_output("ldd", str(path)))),
        # Without /proc, the loader cannot resolve a library path that is relative to the program.
        environment=needed | ({"LD_LIBRARY_PATH": str(prefix / "lib")} if prefix else {}),
    )


def _output(*command: str, **environment: str) -> str:
    try:
        return subprocess.run(  # noqa: S603
            command, env=os.environ | environment, capture_output=True, text=True, timeout=30
        ).stdout
    except OSError, subprocess.TimeoutExpired:
        return ""


def built(template: Template, installed: Installed) -> Path:
    """The template's folder. Two who need it at once wait for each other. Raises ClusterError."""
    name = f"template-{template.name}-{installed.version}"
    for home in downloads.homes():
        if os.access(home / name, os.R_OK | os.X_OK):
            return home / name
    folder = downloads.writable_home() / name
    folder.parent.mkdir(parents=True, exist_ok=True)
    with folder.with_name("templates.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        _remove_drafts(folder.parent)
        if not folder.exists():
            with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
                draft = Path(scratch) / "disk"
                draft.mkdir()
                template.build(
                    installed.path.parent,
                    draft,
                    lambda *command, input="": _run_tool(command, input, draft),
                )
                draft.rename(folder)
    return folder


def _remove_drafts(home: Path) -> None:
    """While we hold the lock nobody else builds, so a draft is what a killed worker left behind."""
    for draft in home.glob("tmp*"):
        shutil.rmtree(draft, ignore_errors=True)


def _run_tool(command: Sequence[str | Path], input: str, folder: Path) -> None:
    """Only for our own commands: the tool can read the whole machine."""
    mounts = ["--ro-bind", "/", "/", "--dev", "/dev", "--bind", str(folder), str(folder)]
    done = subprocess.run(  # noqa: S603
        [shutil.which("bwrap") or "bwrap", *ISOLATION, *mounts, "--", *command],
        input=input,
        env={"PATH": os.defpath},
        capture_output=True,
        text=True,
        timeout=limits.FETCH_S,
    )
    if done.returncode:
        raise ClusterError(f"{Path(command[0]).name} failed: {done.stderr.strip()[-300:]}")
