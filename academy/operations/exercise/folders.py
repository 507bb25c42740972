"""The student's folder, as the subcommands use it."""

import shlex
from pathlib import Path

from academy.operations.launch.terminal import complain
from academy.runtime.paths import INSTALLED, ROOT, TYPED


def spell_command(*arguments: object, within: Path = Path()) -> str:
    """`exercise` with these arguments, as somebody types it in the folder `within`."""
    is_found = INSTALLED or within.resolve() == ROOT
    program = TYPED if is_found else f"python3 {shlex.quote(str(ROOT / 'manage.py'))}"
    return f"{program} exercise {shlex.join(map(str, arguments))}"


def list_sources(module: Path) -> list[Path]:
    """The Go files beside a module. Subfolders are left out, since they hold the libraries."""
    files = sorted(module.parent.glob("[!.]*.go"))
    return [one for one in files if one.is_file() and not one.name.endswith("_test.go")]


def warn_if_stale(module: Path, sources: list[Path]) -> None:
    built = module.stat().st_mtime
    if newer := [one.name for one in sources if one.stat().st_mtime > built]:
        complain(f"Warning: {newer[0]} has changed since {module.name} was built.")
