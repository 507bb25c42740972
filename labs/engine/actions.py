"""Actions: what a student can do to a run, and the entries of scripts that do the same."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from labs.engine.arguments import Arg
from labs.engine.errors import ParameterError
from labs.engine.simulation import Simulation

type ScriptEntry = tuple[int, str, dict[str, Any]]  # at_us, action, args


@dataclass(frozen=True, slots=True, kw_only=True)
class Action:
    """Something a student can do to a run. `apply(simulation, args)` gets checked args with
    selectors resolved, and says in words what it did.
    """

    name: str
    title: str
    apply: Callable[[Simulation, dict[str, Any]], str]
    args: tuple[Arg, ...] = ()
    help: str = ""
    target: Literal["node", "nodes", "link", "message", "timer", "none"] = "none"
    # statuses of the node (up, down, paused) or link (open, changed, cut) it makes sense for
    when: tuple[str, ...] = ()
    # a link's action that means the way from its first node to its second alone
    one_way: bool = False
    fault: bool = True
    key: str = ""  # keyboard
    # whatever it does stands in the run's events at its moment: where nothing does, it was refused
    shows: bool = False
    # in a lab whose parameter `topic` chooses the nodes: the menu lists it only under this topic
    topic: str = ""
    # it only plays a round with the settings as they are, so no guide takes it for a detour
    starts_round: bool = False

    def check(
        self, args: Mapping[str, Any], known: tuple[str, ...], processes: tuple[str, ...] = ()
    ) -> dict[str, Any]:
        strange = set(args) - {arg.name for arg in self.args}
        if strange:
            raise ParameterError(
                f"{self.title} takes {', '.join(a.name for a in self.args) or 'no arguments'}; "
                f"got {', '.join(sorted(strange))[:60]!r}."
            )
        return {arg.name: arg.check(args.get(arg.name), known, processes) for arg in self.args}


def at(seconds: float, action: str, /, **args: Any) -> ScriptEntry:
    """Return the entry of a script that sends this command at this time."""
    return round(seconds * 1_000_000), action, args
