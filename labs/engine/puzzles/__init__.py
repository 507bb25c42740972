"""Puzzles: problems whose answer is a few moves, which the lab's own nodes then play.

`family` has what a lab declares, `scene` its picture, and `stage` runs its nodes one message at a
time. `search` deals a case with a solution, and `survey` measures whether a family can be guessed
or memorised.
"""

from labs.engine.puzzles.family import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Verdict,
    pick,
    shuffle,
)
from labs.engine.puzzles.stage import Stage

__all__ = [
    "Brief",
    "Case",
    "Explanation",
    "Impossible",
    "Move",
    "Puzzle",
    "Stage",
    "Verdict",
    "pick",
    "shuffle",
]
