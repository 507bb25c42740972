"""A figure is a lab reduced to one idea: a task, a picture, a few controls and a few numbers.

All of it is data. The picture is a module in the lab's folder `pictures`, and a control sends
the lab's ordinary commands, so a figure's run can be replayed, branched and graded like any other.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from labs.engine.errors import DefinitionError

CONTROLS_MAX = 3
NUMBERS_MAX = 3
STATES = {"on": True, "off": False}


@dataclass(frozen=True, slots=True, kw_only=True)
class Option:
    """One position of a control. It sends a command, or starts a new run with other parameters.

    An option that has both sends its command until a safety property is violated. No command can
    undo that, so from then on it starts a new run.
    """

    label: str = ""
    value: Any = None  # what a guide compares the control with
    action: str = ""
    args: dict[str, Any] = field(default_factory=dict)
    parameters: dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Control:
    """A slider, choice or toggle stands at the option that the run's log chose last, or at `start`.

    `buttons` has a button for each option. `node` and `link` are clicks in the picture, which send
    the first option that fits what was clicked; their label says so to the reader. Only a challenge
    has a `form`, which asks for the arguments that its options leave open.
    """

    name: str
    kind: Literal["slider", "choice", "toggle", "buttons", "node", "link", "form"]
    label: str
    options: tuple[Option, ...]
    start: Any = None
    drawn: bool = False  # by the picture, instead of standing below it

    def __post_init__(self) -> None:
        values = [option.value for option in self.options]
        if self.kind in ("slider", "choice", "toggle") and self.start not in values:
            raise DefinitionError(
                f"The control {self.name} starts at {self.start!r}; expected one of {values}."
            )

    def put_in_picture(self) -> Control:
        """Return this slider or toggle for `dragAlong`, `dragRound` or `drawSwitch` to draw."""
        if self.kind not in ("slider", "toggle"):
            raise DefinitionError(
                f"The control {self.name} is of kind {self.kind}; expected a slider or a toggle."
            )
        return replace(self, drawn=True)

    def starting_with(self, parameters: Mapping[str, Any]) -> Control:
        """Return this control, starting at the option that a run with these parameters has."""
        for option in self.options if self.start is not None else ():
            if option.parameters and option.parameters.items() <= parameters.items():
                return replace(self, start=option.value)
        return self


# `choice`, `slider` and `toggle` are for an argument of an action that is not a setting.
# A setting makes its own control: `Setting.control`.


def choice(
    name: str,
    label: str,
    options: Mapping[Any, str],
    start: Any,
    *,
    action: str = "",
    arg: str,
    args: Mapping[str, Any] | None = None,
    parameter: str = "",
    kind: Literal["slider", "choice", "toggle"] = "choice",
) -> Control:
    """`options` maps the values of the action's argument `arg` to their labels. Without an action,
    `arg` is a parameter, and choosing starts a new run. With one, `parameter` names the parameter
    that has the same effect in a new run, where "on" and "off" become True and False.
    """
    made = tuple(
        Option(
            label=words,
            value=value,
            action=action,
            args={**(args or {}), arg: value},
            parameters={parameter: STATES.get(value, value)} if parameter else {},
        )
        if action
        else Option(label=words, value=value, parameters={arg: value})
        for value, words in options.items()
    )
    return Control(name=name, kind=kind, label=label, options=made, start=start)


def slider(name: str, label: str, stops: Mapping[Any, str], start: Any, **command: Any) -> Control:
    """A choice whose options have an order."""
    return choice(name, label, stops, start, kind="slider", **command)


def toggle(name: str, label: str, off: Any, on: Any, start: Any, **command: Any) -> Control:
    return choice(name, label, {off: "Off", on: "On"}, start, kind="toggle", **command)


def buttons(name: str, label: str, *options: Option) -> Control:
    return Control(name=name, kind="buttons", label=label, options=options)


def button(name: str, label: str, action: str, **args: Any) -> Control:
    return buttons(name, "", Option(label=label, action=action, args=args))


def option(label: str, action: str, /, **args: Any) -> Option:
    """Return the option that sends this command."""
    return Option(label=label, action=action, args=args)


def form(label: str, action: str, /, **args: Any) -> Control:
    """Return a challenge's control that asks for the action's other arguments."""
    return Control(name=action, kind="form", label="", options=(option(label, action, **args),))


def click(name: str, kind: Literal["node", "link"], label: str, *actions: str) -> Control:
    options = tuple(Option(action=action) for action in actions)
    return Control(name=name, kind=kind, label=label, options=options)


@dataclass(frozen=True, slots=True, kw_only=True)
class Number:
    """A number beside the picture, computed in the browser from the run's events.

    | source       | `of`                                                                    |
    | `operations` | ok_per_s, failed_per_s, failed_percent, or a percentile such as p99_ms  |
    | `field`      | a field of the nodes' snapshots, combined by `combine`                  |
    | `metric`     | a metric, in its last window                                            |
    | `notes`      | a note, which is counted                                                |
    | `picture`    | a function in the `numbers` that the picture's module registers         |

    Operations and notes are those of the last `span_s`. `only` names the operations or nodes that
    count; all do if it is empty. The number is red above `most` and below `least`.
    """

    name: str
    label: str
    source: Literal["operations", "field", "metric", "notes", "picture"] = "picture"
    of: str = ""  # its name
    unit: str = ""
    only: tuple[str, ...] = ()
    combine: Literal["sum", "mean", "max", "min"] = "sum"
    scale: float = 1
    decimals: int = 0
    span_s: float = 4
    most: float | None = None
    least: float | None = None
    trend: bool = True  # a small line of its recent values
    drawn: bool = False  # the picture prints it, so it is not repeated below the picture

    def __post_init__(self) -> None:
        object.__setattr__(self, "of", self.of or self.name)


def readout(name: str, label: str, unit: str = "", **fields: Any) -> Number:
    """Return a number without a trend line. Unless it has a `source`, the picture computes it."""
    return Number(name=name, label=label, unit=unit, trend=False, **fields)


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """`status` chooses the subject of the line under the controls.

    | `service`    | the guarantees, the clients' requests and the numbers that have a limit |
    | `guarantees` | only a violated safety property; until then the line is empty           |
    | `picture`    | what the function `status` among the picture's `numbers` returns        |
    | `none`       | there is no line                                                        |

    `moments` maps the names of notes and actions to their labels on the scrubber, such as
    "{node} elected". An empty label hides a moment. Without `moments`, the notes with a `mark` are
    shown. Commands and violations are always moments.
    """

    name: str
    title: str
    task: str  # what to try, without giving the result away
    picture: str = ""  # the name of its module, if that is not the figure's
    alt: str  # what the picture shows, for those who cannot see it
    scenario: str = ""  # the lab's first
    parameters: dict[str, Any] = field(default_factory=dict)  # added to those of the scenario
    # the parameters that the recorder offers first, each with the values that the picture can show
    adjustable: dict[str, tuple[Any, ...]] = field(default_factory=dict)
    controls: tuple[Control, ...] = ()
    numbers: tuple[Number, ...] = ()
    show: dict[str, Any] = field(default_factory=dict)  # options that the picture's module reads
    status: Literal["service", "guarantees", "picture", "none"] = "service"
    moments: dict[str, str] = field(default_factory=dict)
    replaces: tuple[str, ...] = ()  # removed figures, whose names now lead to this one

    def __post_init__(self) -> None:
        object.__setattr__(self, "picture", self.picture or self.name)
        names = [one.name for one in self.controls] + [one.name for one in self.numbers]
        if len(set(names)) < len(names):
            raise DefinitionError(f"The figure {self.name} uses a name twice: {', '.join(names)}.")
        if len(self.controls) > CONTROLS_MAX or len(self.numbers) > NUMBERS_MAX:
            raise DefinitionError(
                f"The figure {self.name} has too much: at most {CONTROLS_MAX} controls and "
                f"{NUMBERS_MAX} numbers are allowed. Split it into two figures."
            )
