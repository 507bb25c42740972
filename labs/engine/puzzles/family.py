"""A subclass of `Puzzle` is a family of problems, and an instance is one play of one case.

A case is JSON. It holds what decides the answer and nothing else, so cases that differ only in
their names must be equal. A move is identified by its sentence, so a stored answer can be read
without the lab.
"""

import json
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

from labs.engine.rng import Rng, seed_of

if TYPE_CHECKING:
    from labs.engine.definition import Lab
    from labs.engine.measures import Table
    from labs.engine.puzzles.scene import Scene

Case = dict[str, Any]


class Impossible(Exception):
    """A move cannot be made now. It has changed nothing, and the text tells the student why."""


class Move(NamedTuple):
    """`make` returns a sentence about what happened. A replay draws an arrow to `target`."""

    actor: str
    action: str
    make: Callable[[], str]
    target: str = ""

    @property
    def text(self) -> str:
        return f"{self.actor} {self.action}"


class Brief(NamedTuple):
    goal: str
    rules: Sequence[str] = ()
    tables: Sequence[Table] = ()


class Verdict(NamedTuple):
    """Practice shows `text` before another try, so it must not give a solution away."""

    is_solved: bool
    text: str


class Explanation(NamedTuple):
    """The reason for a verdict. For a wrong answer, it also names the step that missed, counted
    from 1, and the boxes of the scene that show the miss. It must not give a solution away.
    """

    text: str = ""
    step: int = 0
    boxes: Sequence[str] = ()


class Puzzle(ABC):
    name: ClassVar[str]
    title: ClassVar[str]
    is_ordered: ClassVar[bool] = True  # otherwise an answer is a set of moves
    is_limited: ClassVar[bool] = True  # to the length of the solution that was found
    names: ClassVar[Sequence[str]] = ()  # those that can be swapped in a memorised answer
    moves_made: Sequence[Move] = ()  # in a replay, up to and without the present one

    def __init__(self, lab: Lab, case: Case) -> None:
        self.lab, self.case = lab, case
        self.set_up()

    @classmethod
    @abstractmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        """A random case. It is passed over if it has no solution or is too easy to guess."""

    @abstractmethod
    def set_up(self) -> None:
        """Builds the situation before the first move."""

    @abstractmethod
    def pose(self) -> Brief: ...

    @abstractmethod
    def list_moves(self) -> Iterable[Move]:
        """All that are offered, whether or not they are possible at first."""

    @abstractmethod
    def judge(self) -> Verdict:
        """Judges the moves so far, without changing anything."""

    def show(self) -> dict[str, str]:
        """The lanes of a replay, each with its state in a few words."""
        return {}

    def draw_scene(self) -> Scene | None:
        """Exams show it before the first move, so then it must reveal no more than the brief."""
        return None

    def explain_answer(self) -> Explanation:
        return Explanation()

    @property
    def step_number(self) -> int:
        """Of the move that a replay is making."""
        return len(self.moves_made) + 1

    def find_step(self, text: str) -> int:
        """The number of the last step that made this move, or 0."""
        return max((n for n, move in enumerate(self.moves_made, 1) if move.text == text), default=0)

    def propose(self) -> Iterable[Sequence[str]] | None:
        """Answers to try, shortest first, for a family that a random search does not solve."""
        return None

    def identify(self) -> Any:
        """JSON that is equal for cases that are the same problem."""
        return self.case

    @cached_property
    def rng(self) -> Rng:
        """Follows from the case. Use it to hand out names, so that their order is no clue."""
        return Rng(seed_of(json.dumps(self.case, sort_keys=True)))

    @cached_property
    def moves(self) -> dict[str, Move]:
        return {move.text: move for move in self.list_moves()}


def pick[Item](rng: Rng, items: Sequence[Item]) -> Item:
    return items[rng.between(0, len(items) - 1)]


def shuffle[Item](rng: Rng, items: Iterable[Item]) -> list[Item]:
    return sorted(items, key=lambda _: rng.bits())
