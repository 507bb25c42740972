"""The checks other than tests. `.ci/run` runs a stage of them with `python -m`, and
`manage.py test --changed` runs those that read a changed file.
"""

import os
import secrets
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

from academy.operations.launch.terminal import complain, say
from academy.operations.testing.areas import compile_pattern
from academy.runtime.paths import ROOT, command_line

BIN = Path(sys.executable).parent
PURE = ("labs/engine", "labs/parts", "labs/catalog", "labs/studio")
SOURCE = ("academy/*.py", "labs/*.py", "lessons/*.py")


@dataclass(frozen=True, slots=True)
class Check:
    name: str
    command: list[str]
    reads: tuple[str, ...]  # patterns as in tests/areas.toml
    environment: dict[str, str] = field(default_factory=dict)


def tool(name: str, *arguments: str) -> list[str]:
    return [str(BIN / name), *arguments]


BIOME = tool("biome", "ci", "--colors=off", "--config-path", ".ci")
STAGES = {
    "lint": [
        Check("lint", tool("ruff", "check", "."), ("*.py", "deploy/check-image")),
        Check("format", tool("ruff", "format", "--check", "."), ("*.py", "*.md", "deploy/*")),
        Check("JavaScript", [*BIOME, "static", "labs", "tests/javascript"], ("*.js", ".ci/*")),
        Check(
            "new JavaScript has types",
            tool("python", "-m", "academy.operations.testing.script_types"),
            ("*.js", ".ci/*"),
        ),
        Check(
            "format of templates and CSS",
            tool("python", "-m", "academy.operations.testing.formatting", "--check"),
            ("templates/*", "*.css", ".ci/*"),
        ),
        Check("layers", tool("lint-imports"), SOURCE),
        Check("every lab version is archived", tool("python", "-m", "labs.releases"), ("labs/*",)),
        Check(
            "migrations are complete",
            command_line("makemigrations", "--check", "--dry-run"),
            ("*/models.py", "*/models/*", "*/migrations/*"),
        ),
        Check(
            "deployment settings",
            command_line("check", "--deploy", "--fail-level", "WARNING"),
            ("academy/*.py",),
            {"HTTPS": "1"},
        ),
    ],
    "types": [
        Check(
            "strict types of the simulation",
            # With one cache, each of the two runs of mypy would replace the other's.
            tool("mypy", "--strict", "--cache-dir", ".mypy_cache/strict", *PURE),
            tuple(f"{folder}/*.py" for folder in PURE),
        ),
        Check("types of JavaScript", [".ci/tsc"], ("*.js", ".ci/*")),
        Check(
            "types", tool("mypy", "academy", "labs", "lessons", "manage.py"), (*SOURCE, "manage.py")
        ),
    ],
}
CHECKS = [check for stage in STAGES.values() for check in stage]


def select_checks(files: list[str]) -> list[Check]:
    return [
        check
        for check in CHECKS
        if any(compile_pattern(one).fullmatch(file) for one in check.reads for file in files)
    ]


def run_checks(checks: Iterable[Check]) -> list[str]:
    """The names of those that failed. None of them sees a site that this checkout may have."""
    inherited = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("DATABASE_URL", "REDIS_"))
    }
    failed = []
    with tempfile.TemporaryDirectory(prefix="academy-checks-") as data:
        environment = inherited | {"ACADEMY_LOCAL": data, "SECRET_KEY": secrets.token_urlsafe(50)}
        for check in checks:
            say(f"== {check.name}")
            ended = subprocess.run(check.command, cwd=ROOT, env=environment | check.environment)
            if ended.returncode:
                complain(f"FAILED: {check.name}")
                failed.append(check.name)
    return failed


if __name__ == "__main__":
    sys.exit(bool(run_checks(STAGES[sys.argv[1]])))
