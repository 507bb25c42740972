"""Formats templates with DjHTML and style sheets with Biome. With `--check`, it only reports.

DjHTML changes nothing but indentation, so a page's text and attributes stay as they were written.
It does not break lines, so their length is checked here.

The files in `.ci/unformatted.txt` are older than this rule. Take a file off that list when you
rewrite it, and never add one.
"""

import argparse
import subprocess
import sys
from pathlib import Path

from academy.operations.launch.terminal import complain
from academy.runtime.paths import ROOT

UNFORMATTED = ".ci/unformatted.txt"
LINE_LENGTH_MAX = 140
COMMAND = f".venv/bin/python -m {__spec__.name}"
DJHTML = [sys.executable, "-m", "djhtml", "--tabwidth=2"]
BIOME = [
    *(str(Path(sys.executable).with_name("biome")), "format", "--colors=off"),
    *("--indent-style=space", "--line-width=100"),
]


def format_files(checkout: Path, check: bool) -> list[str]:
    """Returns what is still wrong."""

    def list_new_files(glob: str) -> list[str]:
        names = (path.relative_to(checkout).as_posix() for path in checkout.glob(glob))
        return sorted(set(names) - set(old_files))

    old_files = (checkout / UNFORMATTED).read_text().splitlines()
    templates, sheets = list_new_files("templates/**/*.html"), list_new_files("static/**/*.css")
    problems = [
        f"{name} is gone, so take it off {UNFORMATTED}."
        for name in old_files
        if not (checkout / name).exists()
    ]
    for kind, command, files in (
        ("templates", [*DJHTML, "--check"] if check else DJHTML, templates),
        ("style sheets", BIOME if check else [*BIOME, "--write"], sheets),
    ):
        if files and subprocess.run([*command, *files], cwd=checkout).returncode:
            problems.append(f"Some {kind} are not formatted. To format them: {COMMAND}")
    return problems + [
        f"{name}:{number}: Break this line, which has more than {LINE_LENGTH_MAX} characters."
        for name in templates
        for number, line in enumerate((checkout / name).read_text().splitlines(), 1)
        if len(line) > LINE_LENGTH_MAX
    ]


def main() -> int:
    parser = argparse.ArgumentParser(prog=COMMAND, description="Format new templates and CSS.")
    parser.add_argument("--check", action="store_true", help="change nothing")
    problems = format_files(ROOT, parser.parse_args().check)
    for problem in problems:
        complain(problem)
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
