"""Fails for a script that TypeScript skips, because it does not begin with `// @ts-check`.

The scripts in `.ci/unchecked.txt` are older than this rule. That list can only shrink: its length
is pinned here, which needs no history, so the check also works in a shallow clone.
"""

import json
import os
import re
import sys
from pathlib import Path

from academy.operations.launch.terminal import complain
from academy.runtime.paths import ROOT

UNCHECKED = ".ci/unchecked.txt"
UNCHECKED_COUNT = 387  # never raise it
# TypeScript reads the directive only among the comments before the first statement.
LEADING_COMMENTS = re.compile(r"(?:\s+|//.*|/\*(?s:.*?)\*/)*")
DIRECTIVE = re.compile(r"^\s*// *@ts-(check|nocheck)\b", re.MULTILINE)


def is_checked(source: str) -> bool:
    comments = LEADING_COMMENTS.match(source)
    return bool(comments and DIRECTIVE.findall(comments[0])[-1:] == ["check"])


def find_unchecked(checkout: Path) -> set[str]:
    settings = checkout / ".ci/tsconfig.json"
    return {
        os.path.relpath(script, checkout)
        for pattern in json.loads(settings.read_text())["include"]
        for script in settings.parent.glob(pattern)
        if script.suffix == ".js" and not is_checked(script.read_text(encoding="utf-8"))
    }


def find_problems(checkout: Path, count: int = UNCHECKED_COUNT) -> list[str]:
    unchecked, listed = find_unchecked(checkout), set((checkout / UNCHECKED).read_text().split())
    problems = [
        f"{name}: Begin it with `// @ts-check`, and give it JSDoc types."
        for name in sorted(unchecked - listed)
    ]
    problems += [
        f"{name} is checked or gone, so take it off {UNCHECKED}."
        for name in sorted(listed - unchecked)
    ]
    if len(listed) > count:
        problems.append(f"{UNCHECKED} has grown. Give the new script types instead.")
    elif len(listed) < count:
        problems.append(
            f"{UNCHECKED} has shrunk. Set UNCHECKED_COUNT in {__file__} to {len(listed)}."
        )
    return problems


def main() -> int:
    problems = find_problems(ROOT)
    for problem in problems:
        complain(problem)
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
