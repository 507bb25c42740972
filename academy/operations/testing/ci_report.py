"""The end of `.ci/run`: its minutes by stage, the files of tests that grew most, and what it ran.

Run with `python -m`, a file with a line "STAGE SECONDS" for each stage, the file of pytest's
`--tally`, and the seconds in all.
"""

import sys
import time
from collections import Counter
from pathlib import Path

from academy.operations.launch.terminal import say
from academy.operations.testing.pytest_durations import LEFT, RECORDED, read_seconds
from academy.runtime.paths import ROOT

TIERS = ("quick", "slow")
FILES_MAX = 10
GROWTH_MIN_S = 5


def describe_growth(now: Counter[str], recorded: Counter[str]) -> list[str]:
    """The record may be from a faster or slower machine, so it is scaled to this run first."""
    common = now.keys() & recorded.keys()
    scale = sum(now[file] for file in common) / max(1, sum(recorded[file] for file in common))
    growth = Counter({file: round(now[file] - scale * recorded[file]) for file in now})
    return [
        f"The tests took {scale:.2f} of their recorded time. Beyond that, these files grew:",
        *(
            f"{seconds:+6} s, to {now[file]} s  {file}{'' if file in recorded else ' (new)'}"
            for file, seconds in growth.most_common(FILES_MAX)
            if seconds >= GROWTH_MIN_S
        ),
    ]


def describe_tests(outcomes: Counter[str]) -> str:
    failed = outcomes["failed"] + outcomes["error"]
    return f"tests: {outcomes['passed']} passed, {failed} failed, {outcomes['skipped']} skipped"


def has_new_durations(tier: str, total_s: int) -> bool:
    """A run that was narrowed or stopped leaves the list of an earlier one."""
    path = ROOT / LEFT / f"{tier}.txt"
    return path.exists() and path.stat().st_mtime >= time.time() - total_s


def report(stages: str, tally: str, total_s: int) -> None:
    ended = {stage: int(seconds) for stage, seconds in map(str.split, stages.splitlines())}
    say("== minutes by stage; some run side by side")
    for stage, seconds in (ended | {"in all": total_s}).items():
        say(f"{seconds / 60:6.1f}  {stage}")
    if tiers := [tier for tier in TIERS if has_new_durations(tier, total_s)]:
        now, recorded = (read_seconds(ROOT / folder, tiers) for folder in (LEFT, RECORDED))
        say("\n".join(describe_growth(now, recorded)))
    if outcomes := Counter(tally.split()):
        say(describe_tests(outcomes))


if __name__ == "__main__":
    report(Path(sys.argv[1]).read_text(), Path(sys.argv[2]).read_text(), int(sys.argv[3]))
