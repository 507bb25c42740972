"""What a lab's controls need of a run. The workbench disables those whose requirement is not met,
gives the reason, and offers a scenario in which it is met. Commands themselves are not checked.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

type Allowed = dict[str, tuple[Any, ...]]  # the values that each name may have


@dataclass(frozen=True, slots=True, kw_only=True)
class Requirement:
    """It is met if any one of its conditions holds. An empty condition never does."""

    controls: tuple[str, ...]  # names of actions and of steps; a step also has its action's
    reason: str  # a sentence that is true when the requirement is not met
    parameters: Allowed  # with which the run began
    node: Allowed  # the snapshot of some node, which is running unless `status` says otherwise
    target: Allowed  # the snapshot or the `id` of the node that the action is aimed at
    target_not: Allowed  # the same, for the nodes that it cannot be aimed at
    after: Allowed  # the `action` and the arguments of an earlier command


def require(
    controls: str,
    reason: str,
    /,
    *,
    node: Mapping[str, Any] | None = None,
    target: Mapping[str, Any] | None = None,
    target_not: Mapping[str, Any] | None = None,
    after: Mapping[str, Any] | None = None,
    **parameters: Any,
) -> Requirement:
    """`controls` are separated by spaces. Each value may also be a collection of alternatives."""
    return Requirement(
        controls=tuple(controls.split()),
        reason=reason,
        parameters=_list_allowed(parameters),
        node=_list_allowed(node or {}),
        target=_list_allowed(target or {}),
        target_not=_list_allowed(target_not or {}),
        after=_list_allowed(after or {}),
    )


def _list_allowed(values: Mapping[str, Any]) -> Allowed:
    return {
        name: (value,) if isinstance(value, str) or not isinstance(value, Iterable) else (*value,)
        for name, value in values.items()
    }
