"""What a lab's controls need of a run. The workbench disables those whose requirement is not met,
gives the reason, and offers a scenario in which it is met. Commands themselves are not checked.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Requirement:
    controls: tuple[str, ...]  # names of actions and of steps; a step also has its action's
    reason: str  # a sentence that is true when the requirement is not met
    parameters: Mapping[str, tuple[Any, ...]] = field(default_factory=dict)  # the allowed values
    state: Mapping[str, Any] = field(default_factory=dict)  # of some running node, at the moment


def require(controls: str, reason: str, /, **parameters: Any) -> Requirement:
    """The controls, separated by spaces, need each parameter to have this value or one of these."""
    allowed = {
        name: tuple(value)
        if isinstance(value, Iterable) and not isinstance(value, str)
        else (value,)
        for name, value in parameters.items()
    }
    return Requirement(controls=tuple(controls.split()), reason=reason, parameters=allowed)


def require_node(controls: str, reason: str, /, **state: Any) -> Requirement:
    """The controls need a running node whose snapshot has these values."""
    return Requirement(controls=tuple(controls.split()), reason=reason, state=state)
