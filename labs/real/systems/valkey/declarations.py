"""Short forms for what all three labs declare."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from labs.engine.definition import Action, Arg, Scenario
from labs.engine.events import Event, NoteEvent
from labs.engine.figures import Control, Number, Option, toggle
from labs.engine.goals import Goal
from labs.engine.simulation import Simulation
from labs.real.actions import action
from labs.real.console import Console
from labs.real.systems.valkey.cli import ValkeyCli
from labs.real.systems.valkey.commands import list_completions
from labs.real.systems.valkey.servers import Valkey

CONSOLE_NOTES: dict[str, dict[str, Any]] = {
    "command_answered": {"quiet": True},
    "command_refused": {"quiet": True},
}
LOST = Number(name="lost", label="Lost writes", source="field", of="lost", most=0, trend=False)
HEAL = Option(label="Heal the network", action="heal")
RESTART_ALL = Option(label="Restart all", action="restart_all")


def console(shell: type[ValkeyCli], system: type[Valkey]) -> Console:
    return Console(
        name="valkey-cli",
        shell=shell,
        prompt="{node}>",
        examples=("help", "PING"),
        completions=list_completions((*system.commands, *shell.sentinel_commands)),
    )


def scenarios(**described: tuple[str, str]) -> tuple[Scenario, ...]:
    """From the title and the explanation of each. An underscore in a name becomes a hyphen."""
    return tuple(
        Scenario(name=name.replace("_", "-"), title=title, why=why, seed=0)
        for name, (title, why) in described.items()
    )


def buttons(*options: Option) -> Control:
    return Control(name="buttons", kind="buttons", label="", options=options)


def switch(
    name: str, label: str, run: Callable[..., Awaitable[None]], help: str, start: str = "off"
) -> tuple[Action, Control]:
    """An action that awaits `run(system, is_on)`, and its toggle."""
    state = Arg(name="state", type="choice", label=label, choices=("on", "off"), default="on")
    made = action(
        name,
        label,
        lambda system, state: run(system, state == "on"),
        f"{label} was turned {{state}}",
        args=(state,),
        help=help,
    )
    return made, toggle(name, label, "off", "on", start, action=name, arg="state")


def note_goal(name: str, fits: Callable[[Mapping[str, Any]], object], met: str) -> type[Goal]:
    """A goal that is met by a note whose fields fit. `met` may name them, and the `node`."""

    class NoteGoal(Goal):
        watches = (NoteEvent,)
        start = "This has not happened yet"

        def observe(self, event: Event, simulation: Simulation) -> None:
            if isinstance(event, NoteEvent) and event.name == name and fits(event.fields):
                self.reach(100, met.format(node=event.node, **event.fields), event.seq)

    return NoteGoal


def at(seconds: float, action: str, **args: Any) -> tuple[int, str, dict[str, Any]]:
    """A step of a challenge's solution."""
    return round(seconds * 1e6), action, args
