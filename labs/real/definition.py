"""What a lab on real servers declares. It is a `Lab`, so pages, lessons and quizzes can use it."""

import inspect
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from labs.engine.definition import Action, Lab
from labs.engine.errors import DefinitionError
from labs.real import actions, limits
from labs.real.console import Console
from labs.real.programs import Program, Template
from labs.real.scripts import Script
from labs.real.system import System
from labs.real.verdicts import history_invariant
from labs.sandbox.server.jail import ServerLimits

NOTES: dict[str, dict[str, Any]] = {
    "fetching": {"text": "{program} is being downloaded, which happens only once"},
    "healthy": {"text": "The cluster runs {versions} and is ready"},
    "exited": {"text": "{program} on {node} exited with status {status}", "mark": "exited"},
    "trouble": {"text": "{text}"},
    # These have panels of their own.
    **{name: {"quiet": True} for name in ("log", "configured", "typed", "printed", "answered")},
    "detached": {"quiet": True},
    "starting": {"quiet": True},
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Twin:
    """A figure of a simulated lab, and the scripted scenario that repeats it on the real system."""

    lab: str
    figure: str
    scenario: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class RealLab(Lab):
    """The faults, the console's actions and the standard notes are added to those that it lists,
    and each of its history checkers becomes an invariant.
    """

    programs: tuple[Program, ...]
    system: type[System]
    template: Template | None = None
    limits: ServerLimits = field(default_factory=ServerLimits)
    consoles: tuple[Console, ...] = ()
    scripts: Mapping[str, Script] = field(default_factory=dict)  # by the name of their scenario
    # for each figure, the scripted scenario that follows its guide and is shipped as a recording
    demonstrations: Mapping[str, str] = field(default_factory=dict)
    twins: tuple[Twin, ...] = ()

    actions: tuple[Action, ...] = ()
    panels: tuple[dict[str, Any], ...] = ()

    def __post_init__(self) -> None:
        standard = (*actions.FAULTS, *actions.console_actions(self.consoles), actions.KEEP_ALIVE)
        by_name = {one.name: one for one in (*standard, *self.actions)}
        checkers = map(history_invariant, self.history_checkers())
        invariants = {one.name: one for one in (*self.invariants, *checkers)}
        object.__setattr__(self, "actions", tuple(by_name.values()))
        object.__setattr__(self, "invariants", tuple(invariants.values()))
        object.__setattr__(self, "notes", NOTES | self.notes)
        Lab.__post_init__(self)
        if any(one.script for one in self.scenarios):
            raise DefinitionError(f"A scenario of {self.slug} has a script; use `scripts` instead.")
        for name in self.scripts:
            self.scenario(name)
        if not self.figures or set(self.demonstrations) != {one.name for one in self.figures}:
            raise DefinitionError(f"{self.slug} needs figures, and a demonstration for each.")
        named = {*self.demonstrations.values(), *(twin.scenario for twin in self.twins)}
        if unscripted := named - set(self.scripts):
            raise DefinitionError(f"The scenario {min(unscripted)} of {self.slug} has no script.")

    @property
    def folder(self) -> Path:
        return Path(inspect.getfile(self.system)).parent

    def figure_for(self, scenario: str | None) -> str:
        """The name of the figure that shows a run of this scenario."""
        fitting = (
            one.name
            for one in self.figures
            if scenario in (one.scenario, self.demonstrations[one.name])
        )
        return next(fitting, self.figures[0].name)

    def info(self) -> Mapping[str, Any]:
        return _info(self)


@cache
def _info(lab: RealLab) -> Mapping[str, Any]:
    shown = ("name", "title", "prompt", "nodes", "examples", "completions", "terminator")
    real = {
        "system": " and ".join(one.title for one in lab.programs),
        "consoles": [{name: getattr(one, name) for name in shown} for one in lab.consoles],
        "scripted": list(lab.scripts),
        "run_s": limits.RUN_S,
        "idle_s": limits.IDLE_S,
        "line_max": limits.LINE_MAX,
    }
    return {**Lab.info(lab), "real": real}
