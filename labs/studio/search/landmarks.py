"""The bill and the margins of our design of each chapter, with which students compare theirs.

Measuring them takes minutes, so the results are stored in `landmarks.json`.
`python -m labs.studio.search.landmarks [SLUG...]` writes that file anew.
"""

import sys
from functools import cache
from pathlib import Path

import msgspec

from labs.catalog.studio.brief import Brief
from labs.studio import library
from labs.studio.judge import judge
from labs.studio.ladder import list_chapters, read_solution
from labs.studio.search.limits import find_limits

FILE = Path(__file__).with_name("landmarks.json")


class Landmark(msgspec.Struct, frozen=True):
    cost_dollars: int
    times: int
    degraded_times: int


@cache
def read_landmarks() -> dict[str, Landmark]:
    """By the slug of the chapter."""
    return msgspec.json.decode(FILE.read_bytes(), type=dict[str, Landmark])


def compute_landmark(brief: Brief) -> Landmark:
    design = read_solution(brief.slug).design
    verdict, limits = judge(design, brief, explain=False), find_limits(design, brief)
    return Landmark(verdict.cost_dollars, limits.healthy.times, limits.degraded.times)


def write_landmarks(slugs: list[str]) -> None:
    landmarks = dict(read_landmarks())
    for slug in slugs or [brief.slug for brief in list_chapters()]:
        landmarks[slug] = compute_landmark(library.briefs()[slug])
        lines = (f'"{one}": {msgspec.json.encode(landmarks[one]).decode()}' for one in landmarks)
        FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
        print(slug, landmarks[slug], flush=True)


if __name__ == "__main__":
    write_landmarks(sys.argv[1:])
