"""A trial sends the same attacks and honest requests through the shop after each move."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from labs.catalog.access.experiments import rounds
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.node import Node
from labs.engine.simulation import Simulation
from labs.parts.clients.rounds import make_move

LIMITS = {"breaches": 0, "refused": 0}


class Case(NamedTuple):
    name: str
    label: str
    is_attack: bool
    effect: str  # if it gets through
    facts: Mapping[str, Any]  # what its call is made of


class Defence(NamedTuple):
    name: str
    label: str
    options: Mapping[str, str]  # the shop begins with the first


class Tester(rounds.RoundCaller):
    limits = LIMITS

    def tries_every_attack(self) -> bool:
        return True

    def count_scores(self) -> dict[str, int]:
        breaches, refused = map(self.count_verdicts, ("breached", "refused"))
        return {"breaches": breaches, "refused": refused}


def list_defaults(cases: tuple[Case, ...], defences: tuple[Defence, ...]) -> dict[str, Any]:
    """`watched` is the case that the picture follows."""
    return {"watched": cases[0].name} | {one.name: next(iter(one.options)) for one in defences}


@dataclass(frozen=True, slots=True)
class Trial:
    topic: str
    title: str
    cases: tuple[Case, ...]
    defences: tuple[Defence, ...]
    nodes: dict[str, type[Node]]
    fixed: dict[str, Any] = field(default_factory=dict)  # the shop's other settings

    @property
    def preset(self) -> dict[str, Any]:
        return self.fixed | list_defaults(self.cases, self.defences)

    def list_moves(self) -> tuple[Action, ...]:
        labels = {case.name: case.label for case in self.cases}
        watched = Defence("watched", "Request", labels)
        return (
            self.make_action(f"watch_{self.topic}", "Follow a request", watched),
            *(
                self.make_action(f"choose_{one.name}", f"Choose “{one.label}”", one)
                for one in self.defences
            ),
        )

    def make_action(self, name: str, title: str, choice: Defence) -> Action:
        def move(simulation: Simulation, value: str) -> str:
            rounds.begin_round(simulation, **{choice.name: value})
            return f"{choice.label}: {choice.options[value]}. All requests are sent again"

        arg = choice_arg("value", choice.label, dict(choice.options))
        return replace(make_move(self.topic, title, move, arg), name=name)
