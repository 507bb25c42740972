"""Plays the answer to a puzzle on a worker, with the code that dealt it and within its budget."""

import logging
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from labs import releases
from labs.budget import guard
from labs.budget.overruns import Overrun
from labs.budget.steps import run_step
from labs.engine.definition import Lab
from labs.engine.puzzles import Puzzle
from labs.runs import faults, versions
from labs.runs.faults import LabFaulty
from labs.runs.workers import on_live_worker

logger = logging.getLogger(__name__)
FAILED = "This answer cannot be played, because the lab has a fault."
GONE = "This puzzle was dealt by a version of the lab whose code is no longer here."


def find_family(lab: Lab | None, name: str) -> type[Puzzle] | None:
    return next((family for family in getattr(lab, "puzzles", ()) if family.name == name), None)


def list_copies(slug: str, lab_version: int, engine_version: int) -> Iterator[Lab | None]:
    """A new puzzle changes no events, so the first release of a version may lack it."""
    yield versions.find(slug, lab_version, engine_version)
    for release in reversed(releases.shipped()):
        yield releases.first_of([release], slug, lab_version, engine_version)


@on_live_worker
def play_answer(puzzle: Mapping[str, Any], answer: Sequence[str]) -> dict[str, Any]:
    """`puzzle` has the family's `name`, the `case`, and the `code` that dealt it. Raises LabFaulty,
    and in a request NotReady.
    """
    for lab in list_copies(*puzzle["code"]):
        if lab and (family := find_family(lab, puzzle["name"])):
            return play_guarded(lab, family, puzzle["case"], answer)
    raise LabFaulty(GONE)


def play_guarded(lab: Lab, family: type[Puzzle], case: Any, answer: Sequence[str]) -> Any:
    play, step = releases.module(lab, "engine.puzzles.search").play, guard.plan_creation(None, lab)
    subject = faults.identify(lab, case, faults.REPLAY, family.name, answer)
    with faults.contain(subject, is_for_marks=True):
        try:
            return run_step(step, lambda: play(family(lab, case), answer))
        except Overrun:
            raise
        except Exception as error:  # the lab may be anybody's
            logger.exception("The puzzle %s of the lab %s failed.", family.name, lab.slug)
            raise LabFaulty(FAILED) from error
