"""What a lab declares: settings, scenarios, actions, panels and words, all as data, all checked
when it is made.

The browser gets `Lab.info()` and knows nothing else of a lab.
"""

from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

from labs.engine import defaults
from labs.engine.actions import Action as Action
from labs.engine.arguments import Arg as Arg
from labs.engine.arguments import names_in
from labs.engine.checkers import Invariant
from labs.engine.errors import DefinitionError, ParameterError
from labs.engine.figures import Figure
from labs.engine.goals import CLUSTER, Challenge, Switch
from labs.engine.histories.consistency import CHECKERS, LINEARIZABLE
from labs.engine.histories.keys import MODELS
from labs.engine.histories.rows import TYPES
from labs.engine.measures import Dealer, Given, Measure
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.parameters import Parameter as Parameter
from labs.engine.puzzles import Puzzle
from labs.engine.requirements import Requirement
from labs.engine.settings import Setting, check_tunable
from labs.engine.shapes import describe_type
from labs.engine.simulation import Simulation
from labs.engine.subjects import Subject
from labs.engine.topology import for_browser, wrong_topology

# Raise it when the engine or `labs.parts` compute other events: labs outside the project stand on
# them, and keep their own version. docs/operating/compatibility.md says what follows.
ENGINE_VERSION = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """A named act that prose can link to."""

    name: str
    title: str
    action: str
    args: dict[str, Any] = field(default_factory=dict)


def step(name: str, title: str, action: str, /, **args: Any) -> Step:
    """Return the step that sends this command."""
    return Step(name=name, title=title, action=action, args=args)


@dataclass(frozen=True, slots=True, kw_only=True)
class Chapter:
    """One step of a lab's own guide, in the form that `guide.md` has replaced."""

    text: str
    parameters: dict[str, Any]  # of its run
    step: str  # the name of a step of the lab, offered as a button
    # what must be seen, one after the other: an action, a note or a broken promise
    until: tuple[str, ...]
    result: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Objective:
    """What the clients of a lab may expect. The header of a run is red while they get less."""

    p99_ms: int  # of the requests that were answered
    failures_percent: float = 0  # refused or never answered
    of: str = ""  # the only operation that is judged, and who asks for it; "": all of them
    who: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Scenario:
    """A named start. `why` says why this seed was chosen; `script` is a list of `(at_us, action,
    args)`.
    """

    name: str
    title: str
    why: str = ""
    seed: int = 1
    parameters: dict[str, Any] = field(default_factory=dict)
    script: tuple[tuple[int, str, dict[str, Any]], ...] = ()
    speed: float = 1.0  # how fast it is played at first
    opens_at_us: int = 0  # where the first look begins: shortly before something happens
    objective: Objective | None = None  # in place of the lab's
    panel: str = ""  # the title of the panel that is shown first
    steps: tuple[
        str, ...
    ] = ()  # the workbench's headline buttons; by default the lab's first three


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """The cluster that parameters ask for. `zones` says which servers stand and fall together."""

    nodes: dict[str, Node]
    link: LinkSpec | Callable[[str, str], LinkSpec] = defaults.LINK
    sync_us: int = 0
    zones: dict[str, tuple[str, ...]] = field(default_factory=dict)
    metrics_us: int = 0  # length of a metrics window; 0: none
    sample_every: int = 1  # a busy lab shows one request in so many, the rest as flows


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Lab:
    """One lab. Only `title` and `setup` are required, and the lab's folder is that of `setup`.

    `version` rises whenever the same log would give other events.
    """

    title: str
    setup: Callable[[Mapping[str, Any]], Setup]
    slug: str = ""  # the folder's name, with hyphens for underscores
    version: int = 1
    summary: str = ""
    lessons: tuple[str, ...] = ()
    # each adds its parameter, its action and its switch to the fields of those names
    settings: tuple[Setting, ...] = ()
    parameters: tuple[Parameter, ...] = ()
    scenarios: tuple[Scenario, ...] = (Scenario(name="default", title="Default settings"),)
    # the words of a button, and the two scenarios that it starts side by side on one seed
    comparisons: dict[str, tuple[str, str]] = field(default_factory=dict)
    actions: tuple[Action, ...] = defaults.FAULTS
    steps: tuple[Step, ...] = ()
    invariants: tuple[type[Invariant], ...] = ()
    # message type -> how it is drawn and said. The folder's subclasses of `Message` are added
    messages: dict[type, dict[str, Any]] = field(default_factory=dict)
    notes: dict[str, dict[str, Any]] = field(default_factory=dict)  # `failed` is added
    topology: dict[str, Any] = field(default_factory=dict)
    # unless they are given, the figures and a table of the snapshots come before these
    panels: tuple[dict[str, Any], ...] = defaults.PANELS
    objective: Objective | None = None
    selectors: dict[str, Callable[[Simulation], list[str]]] = field(default_factory=dict)
    # for a lab whose nodes come and go (`labs.engine.reshape`): a command may use any name, and
    # this says which nodes it means at its moment
    resolve: Callable[[Simulation, str], list[str]] | None = None
    switches: tuple[Switch, ...] = ()
    challenges: tuple[Challenge, ...] = ()
    figures: tuple[Figure, ...] = ()  # the simplest first: the lab's own page opens with it
    # for pictures, the types of the snapshot fields that hold tuples: {"locks": list[Lock]}. Where
    # nodes differ, a key begins with a node's id or role: "store.rows"
    rows: Mapping[str, Any] = field(default_factory=dict)
    constants: Mapping[str, Any] = field(default_factory=dict)  # a picture's `view.constants`
    # the steps of a guide in Markdown, from the folder's guide.md. A page that embeds the lab
    # without a figure or a guide shows them
    guide: str = ""
    story: tuple[Chapter, ...] = ()  # the former way to declare that guide
    # the model its operations are checked against, where they are: register or kv
    history: str = ""
    # what names in the code are called in a sentence: fields of snapshots, messages and notes,
    # metrics, and values of parameters. A name whose words say it all, such as commit_index, needs
    # no label, and a parameter has its own
    labels: dict[str, str] = field(default_factory=dict)
    # what two runs are compared by first: a label, and a note to count, a field to sum over all
    # nodes, or a metric (docs/extending/panels.md)
    outcomes: tuple[dict[str, Any], ...] = ()
    # half a page in Markdown, from the folder's brief.md: what this is, what to try, what it leaves
    # out
    brief: str = ""
    # history checkers whose guarantee it claims; with a model and none named: linearizable
    consistency: tuple[str, ...] = ()
    # note -> type of row (effect, acquire), for the checkers of effects
    effects: dict[str, str] = field(default_factory=dict)
    # the invariants, by name, that are about service or liveness, so that a run can recover from
    # their violation. All others are safety properties.
    transient: tuple[str, ...] = ()
    measures: tuple[Measure, ...] = ()  # what a question can ask of a run
    givens: tuple[Given, ...] = ()  # what it can show, so that the answer can be reasoned out
    dealers: tuple[Dealer, ...] = ()  # what can set up its run
    puzzles: tuple[type[Puzzle], ...] = ()  # the families that a question can deal
    # no longer offered, but still carried out for the logs and scripts that have them
    retired_actions: tuple[Action, ...] = ()
    # the workbench draws it in place of the cluster, in every run that has its `parameters`
    free_play: Figure | None = None
    subjects: tuple[Subject, ...] = ()  # free play offers these first, and then the other figures
    requirements: tuple[Requirement, ...] = ()  # of the controls that do not work in every run

    def __post_init__(self) -> None:
        self._expand_settings()
        nodes = self.setup(self.fill_parameters({})).nodes
        self._fill_defaults(nodes)
        check_tunable(self.settings, nodes.values())
        for what in wrong_topology(self.topology, nodes.values()):
            raise DefinitionError(f"The lab {self.slug} cannot be drawn. {what}")
        titles = [panel.get("title", "") for panel in self.panels]
        for pair in self.comparisons.values():
            for name in pair:
                self.scenario(name)
        for scenario in self.scenarios:
            if scenario.panel and scenario.panel not in titles:
                raise DefinitionError(
                    f"Scenario {scenario.name} begins with the panel {scenario.panel!r}; "
                    f"expected one of {', '.join(titles)}."
                )
            parameters = self.fill_parameters(scenario.parameters)
            for _, action, args in scenario.script:
                self.check_action(action, args, parameters)
        for step in self.steps:
            self.check_action(step.action, step.args, self.fill_parameters({}))
        for switch in self.switches:
            if not any(
                p.name == switch.name and p.type == "bool" and p.default is True
                for p in self.parameters
            ):
                raise DefinitionError(
                    f"Switch {switch.name} needs a bool parameter of that name, true by default."
                )
            parameters = self.fill_parameters({**switch.parameters, switch.name: False})
            for _, action, args in switch.script:
                self.check_action(action, args, parameters)
        if strange := set(self.transient) - {invariant.name for invariant in self.invariants}:
            raise DefinitionError(f"The lab {self.slug} has no invariant {min(strange)}.")
        self._check_histories()
        for what in ("measures", "givens", "dealers", "puzzles"):
            of = getattr(self, what)
            if len({one.name for one in of}) < len(of):
                raise DefinitionError(
                    f"Two {what} have the same name: {', '.join(sorted(one.name for one in of))}."
                )
        self._check_story()
        self._check_figures()
        self._check_controls()
        self._check_picture_data()
        for panel in self.panels:
            _check_states(panel)
        for challenge in self.challenges:
            parameters = self.fill_parameters(
                self.scenario(challenge.scenario).parameters | challenge.parameters
            )
            for _, action, args in (*challenge.solution, *challenge.near_miss):
                self.check_action(action, args, parameters)
            self._check_challenge_figure(challenge)

    @property
    def folder(self) -> Path:
        return defaults.find_folder(self.setup)

    def _check_picture_data(self) -> None:
        try:
            msgspec.json.encode(dict(self.constants))
            for annotation in self.rows.values():
                describe_type(annotation)
        except (TypeError, NameError) as error:
            raise DefinitionError(
                f"The `rows` of {self.slug} must be types, and its `constants` must be plain "
                f"values: {error}"
            ) from error

    def _assign(self, **values: Any) -> None:
        for name, value in values.items():
            object.__setattr__(self, name, value)

    def _expand_settings(self) -> None:
        """Add what follows from the settings. What is listed already stays where it is, so a copy
        made with `dataclasses.replace` has nothing twice.
        """
        names = [setting.name for setting in self.settings]
        if twice := [name for name in names if names.count(name) > 1]:
            raise DefinitionError(f"{self.title} has two settings with the name {twice[0]}.")
        derived: dict[str, list[Any]] = {
            "parameters": [setting.parameter() for setting in self.settings],
            "actions": [setting.action() for setting in self.settings if setting.change],
            "switches": [setting.switch() for setting in self.settings if setting.without],
        }
        for name, items in derived.items():
            listed = getattr(self, name)
            taken = {item.name for item in listed}
            self._assign(**{name: (*(item for item in items if item.name not in taken), *listed)})

    def _fill_defaults(self, nodes: Mapping[str, Node]) -> None:
        first = self.scenarios[0].name if self.scenarios else ""
        messages = defaults.find_messages(self.setup)
        self._assign(
            slug=self.slug or self.folder.name.replace("_", "-"),
            brief=self.brief or defaults.read_if_present(self.folder / "brief.md"),
            guide=self.guide or defaults.read_if_present(self.folder / "guide.md"),
            messages=self.messages | {t: messages[t] for t in messages if t not in self.messages},
            notes=self.notes | {"failed": self.notes.get("failed", defaults.FAILED)},
            challenges=tuple(replace(c, scenario=c.scenario or first) for c in self.challenges),
            figures=tuple(map(self._place_figure, self.figures)),
            free_play=self.free_play and self._place_figure(self.free_play),
        )
        if self.panels is defaults.PANELS:
            self._assign(panels=defaults.choose_panels(bool(self.figures), nodes.values()))

    def _place_figure(self, figure: Figure) -> Figure:
        """Return the figure in its scenario, with each control at the value that it has there."""
        scenario = self.scenario(figure.scenario or None)
        parameters = self.fill_parameters(scenario.parameters | figure.parameters)
        controls = tuple(control.starting_with(parameters) for control in figure.controls)
        return replace(figure, scenario=scenario.name, controls=controls)

    def adapt_figures(self) -> list[Figure]:
        """Return the figures that `subjects` name, as free play shows them."""
        return [self._place_figure(subject.adapt(self.figures)) for subject in self.subjects]

    def _check_story(self) -> None:
        steps = {step.name for step in self.steps}
        seen = {action.name for action in self.actions} | set(self.notes)
        seen |= {invariant.name for invariant in self.invariants}
        for chapter in self.story:
            self.check_parameters(chapter.parameters)
            for name, known in [(chapter.step, steps), *((name, seen) for name in chapter.until)]:
                if name not in known:
                    raise DefinitionError(
                        f"The story names {name!r}; expected one of {', '.join(sorted(known))}."
                    )

    def _check_controls(self) -> None:
        steps = {step.name for step in self.steps}
        controls = steps | {action.name for action in self.actions}
        unknown = {name for scenario in self.scenarios for name in scenario.steps} - steps
        for requirement in self.requirements:
            unknown |= set(requirement.controls) - controls
            for name, values in requirement.parameters.items():
                for value in values:
                    self.fill_parameters({name: value})
        if unknown:
            raise DefinitionError(f"The lab {self.slug} has no step or action {min(unknown)!r}.")

    def _check_figures(self) -> None:
        for figure in filter(None, (*self.figures, *self.adapt_figures(), self.free_play)):
            given = self.scenario(figure.scenario).parameters | figure.parameters
            for name, values in figure.adjustable.items():
                for value in values:
                    self.fill_parameters(given | {name: value})
            for control in figure.controls:
                for option in control.options:
                    self.fill_parameters(given | option.parameters)
                    if option.action and option.action not in {a.name for a in self.actions}:
                        raise DefinitionError(
                            f"The control {control.name} of the figure {figure.name} sends "
                            f"{option.action!r}, which is not an action of the lab."
                        )

    def _check_challenge_figure(self, challenge: Challenge) -> None:
        controls = {setting.name for setting in self.settings if setting.live}
        controls |= {action.name for action in self.actions}
        sent = [
            name
            for item in challenge.controls
            for name in ([item] if isinstance(item, str) else [o.action for o in item.options])
        ]
        for kind, names, known in (
            ("figure", [challenge.figure or CLUSTER], {CLUSTER, *(f.name for f in self.figures)}),
            ("control", sent, controls),
            ("panel", challenge.panels, {panel.get("title", "") for panel in self.panels}),
        ):
            if unknown := set(names) - known:
                raise DefinitionError(
                    f"The challenge {challenge.name} names the {kind} {min(unknown)!r}; "
                    f"expected one of {', '.join(sorted(known))}."
                )

    def _check_histories(self) -> None:
        if self.history not in ("", *MODELS):
            raise DefinitionError(
                f"A history's model is one of {', '.join(MODELS)}; got {self.history!r}."
            )
        for note, kind in self.effects.items():
            if note not in self.notes or kind not in TYPES:
                raise DefinitionError(
                    f"effects maps notes of the lab to one of {', '.join(TYPES)}; got {note!r}: "
                    f"{kind!r}."
                )
        for name in self.consistency:
            checker = CHECKERS.get(name)
            if checker is None:
                raise DefinitionError(
                    f"There is no history checker {name!r}; expected one of {', '.join(CHECKERS)}."
                )
            if checker.wants is None and not self.history:
                raise DefinitionError(
                    f"History checker {name} needs the model of the operations: history is "
                    f"register or kv."
                )
            if checker.wants is not None and "effect" not in self.effects.values():
                raise DefinitionError(
                    f"History checker {name} needs a note that says what took effect: effects "
                    f"names none."
                )

    def history_checkers(self) -> tuple[str, ...]:
        """The names of the checkers that a run's whole history is given to."""
        return self.consistency or ((LINEARIZABLE,) if self.history else ())

    def check_parameters(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """All parameters, defaults filled in. Raises ParameterError unless a run can start with
        them: only `setup` knows which values do not go together.
        """
        checked = self.fill_parameters(given)
        self.setup(checked)
        return checked

    def fill_parameters(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """All parameters, defaults filled in. Raises ParameterError for an unknown or unbounded
        one.
        """
        by_name = {p.name: p for p in self.parameters}
        strange = sorted(set(given) - set(by_name))
        if strange:
            raise ParameterError(
                f"{self.title} has no parameter {strange[0][:60]!r}; it has {', '.join(by_name)}."
            )
        return {name: p.check(given.get(name, p.default)) for name, p in by_name.items()}

    def accepted_actions(self) -> tuple[Action, ...]:
        """What a command may name."""
        return (*self.actions, *self.retired_actions)

    def check_action(
        self, name: str, args: Mapping[str, Any], parameters: Mapping[str, Any]
    ) -> dict[str, Any]:
        """The checked arguments of an action (selectors not yet resolved)."""
        action = next((a for a in self.accepted_actions() if a.name == name), None)
        if action is None:
            raise ParameterError(
                f"There is no action {name[:60]!r}; expected one of "
                f"{', '.join(a.name for a in self.actions)}."
            )
        nodes = self.setup(parameters).nodes
        servers = tuple(id for id, node in nodes.items() if node.kind == "server")
        if self.resolve:
            servers += names_in(args.values())
        return action.check(args, servers + tuple(self.selectors), tuple(nodes))

    def action(self, name: str) -> Action:
        return next(a for a in self.accepted_actions() if a.name == name)

    def scenario(self, name: str | None) -> Scenario:
        """The named scenario; the first one for None."""
        if name is None:
            return self.scenarios[0]
        found = next((s for s in self.scenarios if s.name == name), None)
        if found is None:
            raise ParameterError(
                f"{self.title} has no scenario {name[:60]!r}; it has "
                f"{', '.join(s.name for s in self.scenarios)}."
            )
        return found

    def info(self) -> Mapping[str, Any]:
        """All that the browser knows of this lab, as JSON-able data (docs/internals/stream.md).
        Made once, for everybody: change nothing in it.
        """
        return _info(self)


@cache
def _info(lab: Lab) -> Mapping[str, Any]:
    return {
        "slug": lab.slug,
        "title": lab.title,
        "version": lab.version,
        "summary": lab.summary,
        "brief": lab.brief,
        "lessons": list(lab.lessons),
        "parameters": [_plain(p) for p in lab.parameters],
        "scenarios": [
            {
                "name": s.name,
                "title": s.title,
                "why": s.why,
                "seed": s.seed,
                "parameters": s.parameters,
                "speed": s.speed,
                "panel": s.panel,
                "steps": list(s.steps),
                "opens_at_us": s.opens_at_us,
                "objective": _objective(s.objective or lab.objective),
            }
            | {
                "script": [
                    {"at_us": at, "action": action, "args": args} for at, action, args in s.script
                ]
            }
            for s in lab.scenarios
        ],
        "actions": [
            {k: v for k, v in _plain(a).items() if k != "apply"}
            | {"args": [_plain(arg) for arg in a.args]}
            for a in lab.actions
        ],
        "steps": [_plain(s) for s in lab.steps],
        "requirements": [
            {name: value for name, value in _plain(requirement).items() if value}
            for requirement in lab.requirements
        ],
        "story": [_plain(chapter) for chapter in lab.story],
        "figures": [asdict(figure) for figure in lab.figures],
        "selectors": list(lab.selectors),
        "switches": [
            {"name": s.name, "title": s.title, "text": s.text, "exposed_by": s.exposed_by}
            for s in lab.switches
        ],
        "challenges": [
            {
                "name": c.name,
                "title": c.title,
                "brief": c.brief,
                "hints": list(c.hints),
                "start": c.goal.start,
            }
            | {"scenario": c.scenario, "parameters": c.parameters}
            for c in lab.challenges
        ],
        "measures": [
            {"name": m.name, "title": m.title, "kind": m.kind, "unit": m.unit, "at": m.at}
            for m in lab.measures
        ],
        "givens": [{"name": g.name, "title": g.title, "at": g.at} for g in lab.givens],
        "dealers": [{"name": d.name, "title": d.title} for d in lab.dealers],
        "puzzles": [{"name": p.name, "title": p.title} for p in lab.puzzles],
        "checkers": [
            {"name": i.name, "title": i.title, "text": i.text, "failure": i.failure}
            | {"safety": i.name not in lab.transient}
            for i in lab.invariants
        ],
        "histories": [
            {"name": name, "title": CHECKERS[name].title, "failure": CHECKERS[name].failure}
            for name in lab.history_checkers()
        ],
        "messages": {
            t.__name__: {"fields": [field.name for field in msgspec.structs.fields(t)], **marks}
            for t, marks in lab.messages.items()
        },
        "notes": lab.notes,
        "outcomes": list(lab.outcomes),
        "labels": {p.name: p.label for p in lab.parameters} | lab.labels,
        "topology": for_browser(lab.topology),
        "panels": list(lab.panels),
    }


def _objective(objective: Objective | None) -> dict[str, Any] | None:
    return _plain(objective) if objective else None


def _check_states(panel: dict[str, Any]) -> None:
    """A state machine's transitions go between states it has; None is where a node starts."""
    states = {state["name"] for state in panel.get("states", ())}
    for transition in panel.get("transitions", ()):
        if not {transition["from"] or transition["to"], transition["to"]} <= states:
            raise DefinitionError(
                f"Panel {panel.get('title')!r} has no such states: {transition['from']!r} to "
                f"{transition['to']!r}."
            )


def _plain(item: Any) -> dict[str, Any]:
    return {
        name: list(v) if isinstance(v := getattr(item, name), tuple) else v
        for name in item.__dataclass_fields__
        if name != "read"
    }
