"""A setting is declared once, and the lab lists it in `Lab(settings=...)`.

    LOSS = Setting("loss_percent", "Lost messages", 0, 0, 50, "%")
    RETRY = Setting("retry", "Retries", True, live=True)

Every setting is a parameter that a run starts with, and a field of the form that starts one. A
`live` setting also has a command that changes it during a run. A setting that knows what breaks
`without` it is one of the lab's switches. `control()` puts any of them into a figure.

A command's action, arguments and result sentence are part of a run's events. `Change` and `Shared`
can therefore spell out each of them, so that stored runs keep playing.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from typing import Any, Literal, NamedTuple

from labs.engine import tunable
from labs.engine.actions import Action, ScriptEntry, at
from labs.engine.arguments import Arg
from labs.engine.errors import DefinitionError
from labs.engine.figures import Control, Option
from labs.engine.goals import Switch
from labs.engine.node import Node
from labs.engine.parameters import Parameter
from labs.engine.simulation import Simulation

ControlKind = Literal["slider", "choice", "toggle", "buttons"]

OFF_ON = {"off": "Off", "on": "On"}
WAS_SET = "“{label}” was set to {words}"
IS_NOW = "{label} is now {value} {unit}"
STOPS_MAX = 11  # of a slider that is not given any


@dataclass(frozen=True, slots=True)
class Change:
    """The command of one setting: by default `set_<name>`, with the argument `value`.

    `apply(simulation, value)` makes the change and returns a sentence that says what it did.
    Without it, every `Tunable` node gets the value, and the sentence is `result`.
    """

    title: str = ""
    apply: Callable[[Simulation, Any], str] | None = None
    _: KW_ONLY
    action: str = ""
    arg: str = "value"
    suggested: Any = None  # the argument that the form offers first
    help: str | None = None  # in place of the setting's
    result: str = WAS_SET
    form: Mapping[str, Any] = field(default_factory=dict)  # fields of its `Arg` that differ
    per: int = 1  # 1000, if the setting is in ms and the argument is in seconds
    # value -> argument, where they differ. A bool is sent as "on" or "off"
    spelling: Mapping[Any, Any] = field(default_factory=dict)
    # as in `Action`
    topic: str = ""
    fault: bool = False
    shows: bool = False


@dataclass(frozen=True, slots=True)
class Shared:
    """The command of several settings, which the lab lists among its actions.

    The argument `arg` carries the value, the argument `selector` carries the setting's name, and
    `args` are sent along. `action` may also map each value to an action of its own.
    """

    action: str | Mapping[Any, str]
    arg: str = ""
    _: KW_ONLY
    selector: str = ""
    args: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Counterexample:
    """A run that violates `invariant` if the setting is off, and keeps it if the setting is on."""

    invariant: str
    until_us: int
    script: tuple[ScriptEntry, ...] = ()
    parameters: dict[str, Any] = field(default_factory=dict)
    _: KW_ONLY
    seed: int = 1
    # for the lab's list of switches, in place of the setting's label and help
    title: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class Setting:
    """A bool, a whole number from `min` to `max`, one of `choices`, or a document that `read`
    checks.

    `choices` may map each value to its label. `stops` are the labelled values that a number's
    control offers, and the outermost are its default `min` and `max`.
    """

    name: str
    label: str
    default: Any
    min: int | None = None
    max: int | None = None
    unit: str = ""
    help: str = ""
    _: KW_ONLY
    choices: Sequence[Any] | Mapping[Any, str] = ()
    stops: Mapping[int, str] = field(default_factory=dict)
    read: Callable[[Any], Any] | None = None
    live: bool | Change | Shared = False
    without: Counterexample | None = None

    def __post_init__(self) -> None:
        if self.stops and self.min is None and self.max is None:
            object.__setattr__(self, "min", min(self.stops))
            object.__setattr__(self, "max", max(self.stops))
        if self.type == "int" and (type(self.default) is not int or None in (self.min, self.max)):
            raise DefinitionError(
                f"The setting {self.name} has the default {self.default!r:.60}; expected True or "
                f"False, a whole number followed by its min and max, or one of its `choices`."
            )
        if self.without and self.default is not True:
            raise DefinitionError(f"The setting {self.name} has `without`, so it must be True.")
        self.parameter()  # checks the default

    @property
    def type(self) -> Literal["int", "bool", "choice", "document"]:
        if self.read:
            return "document"
        if self.choices:
            return "choice"
        return "bool" if isinstance(self.default, bool) else "int"

    @property
    def change(self) -> Change | None:
        """The command that belongs to this setting alone."""
        if isinstance(self.live, Change):
            return self.live
        return Change() if self.live is True else None

    @property
    def options(self) -> Mapping[Any, str]:
        """The values that a control offers, with their labels."""
        if isinstance(self.choices, Mapping):
            return self.choices
        if self.type == "bool":
            return {False: "Off", True: "On"}
        values = self.choices
        if self.min is not None and self.max is not None:
            values = _spread(self.min, self.max, self.default)
        return self.stops or {value: f"{value} {self.unit}".strip() for value in values}

    def words(self, value: Any) -> str:
        """Return a value as a sentence says it."""
        plain = f"{value} {self.unit}".strip()
        return plain if self.type == "document" else self.options.get(value, plain)

    def parameter(self) -> Parameter:
        return Parameter(
            name=self.name,
            type=self.type,
            label=self.label,
            default=self.default,
            unit=self.unit,
            min=self.min,
            max=self.max,
            choices=tuple(self.choices),
            labels=dict(self.choices) if isinstance(self.choices, Mapping) else {},
            help=self.help,
            read=self.read,
        )

    def switch(self) -> Switch:
        assert self.without
        return Switch(
            name=self.name,
            title=self.without.title or self.label,
            text=self.without.text or self.help,
            exposed_by=self.without.invariant,
            seed=self.without.seed,
            until_us=self.without.until_us,
            parameters=self.without.parameters,
            script=self.without.script,
        )

    def arg(self, name: str = "", default: Any = None, **fields: Any) -> Arg:
        """Return an argument that takes this setting's values. `fields` replace its own."""
        parameter = self.parameter()
        choices = (True, False) if self.type == "bool" else parameter.choices
        own: dict[str, Any] = {
            "type": "choice" if choices else self.type,
            "label": self.label,
            "unit": self.unit,
            "min": self._spell(self.min) if self.min else 0,
            "max": self._spell(self.max) if self.max else 0,
            "choices": tuple(map(self._spell, choices)),
            "labels": {self._spell(value): label for value, label in parameter.labels.items()},
            "read": self.read,
        }
        default = self._spell(self.default) if default is None else default
        return Arg(name=name or self.name, default=default, **own | fields)

    def action(self) -> Action:
        change = self.change
        if change is None:
            raise DefinitionError(f"The setting {self.name} has no command of its own.")
        suggested = change.suggested
        if suggested is None and (others := [v for v in self.options if v != self.default]):
            suggested = self._spell(others[-1])
        return Action(
            name=change.action or f"set_{self.name}",
            title=change.title or f"Set “{self.label}”",
            apply=self._apply,
            args=(self.arg(change.arg, suggested, **change.form),),
            help=self.help if change.help is None else change.help,
            fault=change.fault,
            shows=change.shows,
            topic=change.topic,
        )

    def command(self, value: Any) -> tuple[str, dict[str, Any]]:
        """Return the action and the arguments that change this setting during a run."""
        if change := self.change:
            return change.action or f"set_{self.name}", {change.arg: self._spell(value)}
        if not isinstance(shared := self.live, Shared):
            raise DefinitionError(f"The setting {self.name} cannot change during a run: not live.")
        args = {shared.selector: self.name, **shared.args, shared.arg: self._spell(value)}
        action = shared.action if isinstance(shared.action, str) else shared.action[value]
        return action, {name: value for name, value in args.items() if name}

    def at(self, seconds: float, value: Any) -> ScriptEntry:
        """Return the entry of a script that changes this setting."""
        action, args = self.command(value)
        return at(seconds, action, **args)

    def control(
        self,
        name: str = "",
        label: str = "",
        options: Mapping[Any, str] | Iterable[Any] = (),
        *,
        kind: ControlKind | None = None,
        restarts: bool | None = None,
        args: Mapping[str, Any] | None = None,
        start: Any = None,
    ) -> Control:
        """Return a figure's control: a toggle for a bool, a slider for a number, or else a choice.

        `options` are values of the setting, which may be mapped to other labels. A live setting's
        control sends its command, with `args` added, and starts a new run only after a safety
        violation. With `restarts` it always starts a new run, and with `restarts=False` it never
        does. The lab finds where the control starts, unless it never restarts.
        """
        if not isinstance(options, Mapping):
            options = {value: self.words(value) for value in options} or self.options
        made = {}
        for value, words in options.items():
            action, sent = self.command(value) if self.live and not restarts else ("", {})
            has_argument = action and (not isinstance(self.live, Shared) or self.live.arg)
            made[value] = Option(
                label=words,
                value=self._spell(value) if has_argument else value,
                action=action,
                args={**sent, **(args or {})},
                parameters={} if restarts is False else {self.name: value},
            )
        first = made.get(self.default if start is None else start) or next(iter(made.values()))
        is_toggle = self.type == "bool" or self.choices == OFF_ON
        return Control(
            name=name or self.name,
            kind=kind or ("toggle" if is_toggle else "slider" if self.type == "int" else "choice"),
            label=label or self.label,
            options=tuple(made.values()),
            start=first.value,
        )

    def _spelling(self) -> Mapping[Any, Any]:
        usual = {True: "on", False: "off"} if self.type == "bool" else {}
        return (self.change and self.change.spelling) or usual

    def _spell(self, value: Any) -> Any:
        """Return a value as its command carries it."""
        if self.type == "int":
            return value // self.change.per if self.change else value
        return self._spelling().get(value, value) if self._spelling() else value

    def _apply(self, simulation: Simulation, args: dict[str, Any]) -> str:
        change = self.change
        assert change
        sent = args[change.arg]
        value = sent * change.per if self.type == "int" else sent
        value = next((own for own, spelled in self._spelling().items() if spelled == sent), value)
        if change.apply:
            return change.apply(simulation, value)
        matters = not change.topic or simulation.parameters["topic"] == change.topic
        tunable.change(simulation, self.name, value, tell=matters)
        sentence = change.result.format(
            label=self.label, value=sent, unit=self.unit, words=self.words(value)
        )
        return sentence.strip() + ("" if matters else ", which has no effect in this scenario")


def _spread(low: int, high: int, default: int) -> list[int]:
    """Return both ends, the default and round values in between, about `STOPS_MAX` in all."""
    strides = (digit * 10**power for power in range(20) for digit in (1, 2, 5))
    stride = next(stride for stride in strides if high - low < stride * STOPS_MAX)
    return sorted({low, default, high, *range(low + -low % stride, high, stride)})


def check_tunable(settings: Iterable[Setting], nodes: Iterable[Node]) -> None:
    """Refuse a live setting whose command would reach no node, and a node that it would miss."""
    names = [s.name for s in settings if s.change and not s.change.apply and not s.change.topic]
    if not names:
        return
    nodes = list(nodes)
    for node in nodes:
        if isinstance(node, tunable.Tunable) and not hasattr(node.disk, "changed"):
            raise DefinitionError(f"{type(node).__name__}.Disk must derive from Tunable.Disk.")
    if not any(hasattr(node.disk, "changed") for node in nodes):
        raise DefinitionError(
            f"The setting {names[0]} is live, but no node can change. Derive the nodes from "
            f"Tunable and read self.setting({names[0]!r}), or give its Change an `apply`."
        )


class SettingRow(NamedTuple):
    label: str
    value_label: str
    name: str
    value: Any


def describe_settings(node: tunable.Tunable, settings: Iterable[Setting]) -> tuple[SettingRow, ...]:
    """Return the current values of the settings, as rows for a snapshot."""
    values = ((setting, node.setting(setting.name)) for setting in settings)
    return tuple(SettingRow(s.label, s.words(value), s.name, value) for s, value in values)


def value_labels(settings: Iterable[Setting]) -> dict[str, str]:
    """Return the labels of the settings' values, for `Lab.labels` where snapshots show them."""
    return {
        value: words
        for setting in settings
        for value, words in setting.options.items()
        if isinstance(value, str)
    }
