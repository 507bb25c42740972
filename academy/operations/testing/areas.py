"""Chooses the tests for a set of changed files, by the table in `tests/areas.toml`."""

import re
import tomllib
from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatch
from functools import cache
from pathlib import PurePosixPath

from academy.runtime.paths import ROOT

TABLE = "tests/areas.toml"
TABLE_TEST = "tests/test_changed.py"  # fails if a new test file is in no area
EVERYTHING = ("labs", "tests")


@dataclass(frozen=True, kw_only=True, slots=True)
class Area:
    name: str
    paths: list[str]
    tests: list[str]
    additional: bool = False
    full: bool = False


@dataclass(frozen=True, slots=True)
class Reason:
    """Why a changed file selects some tests."""

    area: str
    tests: tuple[str, ...]
    full: bool = False  # with their cases in the full tier


UNKNOWN = Reason(f"everything, because {TABLE} does not know these files", EVERYTHING)


@cache
def read_areas() -> list[Area]:
    table = tomllib.loads((ROOT / TABLE).read_text())
    return [Area(name=name, **fields) for name, fields in table.items()]


@cache
def compile_pattern(pattern: str) -> re.Pattern[str]:
    escaped = re.escape(pattern).replace(r"\*", ".*").replace(r"\{name\}", "(?P<name>[^/]+)")
    return re.compile(escaped, re.DOTALL)


def is_test_file(file: str) -> bool:
    """Those of earlier releases are data for tests/compatibility."""
    is_named_so = fnmatch(PurePosixPath(file).name, "test_*.py")
    return is_named_so and "tests" in PurePosixPath(file).parts and "/made_with_" not in file


def find_reasons(file: str) -> list[Reason]:
    if is_test_file(file):
        return [Reason("a test file", (file, TABLE_TEST))]
    reasons, is_known = [], False
    for area in read_areas():
        matches = (compile_pattern(pattern).fullmatch(file) for pattern in area.paths)
        if match := next(filter(None, matches), None):
            tests = (test.format_map(match.groupdict()) for test in area.tests)
            reasons.append(Reason(area.name, tuple(tests), area.full))
            is_known |= not area.additional
    if is_known:
        return reasons
    if folder := find_test_folder(file):
        return [Reason("code or data of the tests beside it", (folder,))]
    return [UNKNOWN]


def find_test_folder(file: str) -> str | None:
    """The nearest folder inside tests/ that is above the file and has tests."""
    for folder in PurePosixPath(file).parents:
        if folder.parts[:1] == ("tests",) and len(folder.parts) > 1 and expand(str(folder)):
            return str(folder)
    return None


@cache
def expand(glob: str) -> list[str]:
    """The test files that a folder, a file or a glob stands for."""
    paths = (one for path in ROOT.glob(glob) for one in (path, *path.rglob("test_*.py")))
    return sorted(filter(is_test_file, (path.relative_to(ROOT).as_posix() for path in paths)))


def select_tests(reasons: Iterable[Reason]) -> dict[str, set[str]]:
    """Each test file with the names of its chosen cases. With no name, all of the file runs."""
    whole: set[str] = set()
    narrowed: dict[str, set[str]] = {}
    for test in (test for reason in reasons for test in reason.tests):
        glob, _, name = test.removesuffix("]").partition("[")
        for file in expand(glob):
            if name:
                narrowed.setdefault(file, set()).add(name)
            else:
                whole.add(file)
    return narrowed | {file: set() for file in whole}
