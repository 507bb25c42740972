"""The end of `.ci/run`: its minutes by stage, and the files of tests that grew most.

Run with `python -m`, a file with a line "STAGE SECONDS" for each stage, and the seconds in all.
"""

import sys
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


def report(stages: str, total_s: int) -> None:
    ended = {stage: int(seconds) for stage, seconds in map(str.split, stages.splitlines())}
    say("== minutes by stage; some run side by side")
    for stage, seconds in (ended | {"in all": total_s}).items():
        say(f"{seconds / 60:6.1f}  {stage}")
    if tiers := [tier for tier in TIERS if tier in ended]:
        now, recorded = (read_seconds(ROOT / folder, tiers) for folder in (LEFT, RECORDED))
        say("\n".join(describe_growth(now, recorded)))


if __name__ == "__main__":
    report(Path(sys.argv[1]).read_text(), int(sys.argv[2]))
