"""Builds the figure in which a challenge is played: its goal, a picture and a few controls.

A challenge may name its picture and its controls. Otherwise it gets a figure of its scenario, and
the controls that its solution and its near miss use. A control always offers the wrong values too,
and the order of the controls is the lab's, so neither gives the solution away.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict, replace
from typing import Any

from labs import catalog
from labs.engine.definition import Lab
from labs.engine.errors import ParameterError
from labs.engine.figures import CONTROLS_MAX, Control, Figure, form
from labs.engine.goals import CLUSTER, Challenge
from labs.engine.settings import Setting
from labs.real import registry
from labs.real.definition import RealLab

REACTION_US = 1_000_000
BUTTON_LABELS = {"Pause": "Pause the node", "Start": "Restart"}  # the figure has these two itself
CLICKS = ("node", "link")
NODE_ARGS = ("node", "nodes", "process")


def has_figure(lab: Lab, name: str) -> bool:
    """A challenge needs the workbench if nothing tells its controls, or if the student has to pick
    single messages and timers, or to edit a document.
    """
    challenge = next((found for found in lab.challenges if found.name == name), None)
    if challenge is None or isinstance(lab, RealLab) or challenge.controls:
        return challenge is not None
    types = {arg.type for _, action, _ in challenge.solution for arg in lab.action(action).args}
    return bool(challenge.solution) and types.isdisjoint(("message", "timer", "document"))


def find_challenge_figure(slug: str, name: str, task: str = "") -> dict[str, Any]:
    """Returns the figure of an installed lab's challenge. Raises ParameterError."""
    lab = registry.labs().get(slug) or catalog.find(slug)
    for challenge in lab.challenges:
        if challenge.name == name and has_figure(lab, name):
            return build_figure(lab, replace(challenge, brief=task or challenge.brief))
    raise ParameterError(f"The lab {slug} has no figure for the challenge {name[:40]!r}.")


def build_dealt_figure(lab: Lab, dealt: Mapping[str, Any]) -> dict[str, Any]:
    """A question may change the set-up, and a picture only knows the nodes of its own."""
    declared = next(found for found in lab.challenges if found.name == dealt["challenge"])
    asked = replace(declared, scenario=dealt["scenario"], parameters=dealt["parameters"])
    if not isinstance(lab, RealLab) and list_nodes(lab, asked) != list_nodes(lab, declared):
        asked = replace(asked, figure=CLUSTER)
    return build_figure(lab, asked)


def build_figure(lab: Lab, challenge: Challenge) -> dict[str, Any]:
    """Returns the data of a figure, as `figure_of` does, with the additional key `challenge`."""
    own = {
        "title": challenge.title,
        "task": challenge.brief,
        "scenario": challenge.scenario,
        "parameters": challenge.parameters,
        "challenge": {"name": challenge.name},
    }
    if isinstance(lab, RealLab):  # its consoles are its controls
        return asdict(get_figure(lab, lab.figure_for(challenge.scenario))) | own
    figure = choose_figure(lab, challenge)
    return {
        **(asdict(figure) if figure else {"picture": "", "alt": "", "numbers": []}),
        **own,
        "name": f"challenge-{challenge.name}",
        "status": "none",  # the verdict takes its place
        "controls": [asdict(control) for control in choose_controls(lab, challenge, figure)],
        "challenge": {
            "name": challenge.name,
            "panels": challenge.panels,
            "selectors": list_selectors(lab, challenge),
            "needs_early_move": needs_early_move(lab, challenge),
        },
    }


def needs_early_move(lab: Lab, challenge: Challenge) -> bool:
    """A try starts paused if the student must act at once, or before the script does."""
    script = lab.scenario(challenge.scenario).script
    deadline_us = max([REACTION_US, *(at_us for at_us, _, _ in script)])
    return any(at_us < deadline_us for at_us, _, _ in challenge.solution)


def get_figure(lab: Lab, name: str) -> Figure:
    return next(figure for figure in lab.figures if figure.name == name)


def fill_parameters(lab: Lab, challenge: Challenge) -> dict[str, Any]:
    return lab.fill_parameters(lab.scenario(challenge.scenario).parameters | challenge.parameters)


def list_nodes(lab: Lab, challenge: Challenge) -> list[str]:
    return list(lab.setup(fill_parameters(lab, challenge)).nodes)


def list_selectors(lab: Lab, challenge: Challenge) -> list[str]:
    """Roles such as "leader" move between nodes, so a form offers those that the solution names."""
    values = [value for _, _, args in challenge.solution for value in args.values()]
    return [selector for selector in lab.selectors if selector in values]


def choose_figure(lab: Lab, challenge: Challenge) -> Figure | None:
    """Returns the figure that lends its picture and numbers, or None for the cluster."""
    if challenge.figure:
        return None if challenge.figure == CLUSTER else get_figure(lab, challenge.figure)
    parameters = fill_parameters(lab, challenge)
    fitting = (
        figure
        for figure in lab.figures
        if figure.scenario == challenge.scenario and figure.parameters.items() <= parameters.items()
    )
    return next(fitting, None)


def choose_controls(lab: Lab, challenge: Challenge, figure: Figure | None) -> list[Control]:
    offered = list(list_controls(lab, figure))
    if challenge.controls:
        named = {
            control.name: control for control in reversed(offered) if control.kind not in CLICKS
        }
        chosen = [named[item] if isinstance(item, str) else item for item in challenge.controls]
    else:
        chosen = derive_controls(challenge, offered)
    parameters = fill_parameters(lab, challenge)
    return [control.starting_with(parameters) for control in join_forms(lab, chosen)]


def derive_controls(challenge: Challenge, offered: list[Control]) -> list[Control]:
    """The near miss adds wrong choices while there is room."""
    chosen: list[Control] = []
    for number, (_, action, args) in enumerate((*challenge.solution, *challenge.near_miss)):
        has_room = number < len(challenge.solution) or len(chosen) < CONTROLS_MAX
        fitting = [control for control in offered if can_send(control, action, args)]
        if has_room and not any(control in chosen for control in fitting):
            chosen += fitting[:1]
    return sorted(chosen, key=offered.index)


def list_controls(lab: Lab, figure: Figure | None) -> Iterator[Control]:
    """Yields all that a challenge could offer, the preferred first. A number without stops is
    better typed into a form, so its slider comes last.
    """
    for setting in lab.settings:
        if setting.live and (setting.type in ("bool", "choice") or setting.stops):
            yield make_control(lab, setting)
    if figure:
        yield from (control for control in figure.controls if control.kind in CLICKS)
    for action in lab.actions:
        yield form(BUTTON_LABELS.get(action.title, action.title), action.name)
    yield from (setting.control() for setting in lab.settings if setting.live and not setting.read)


def make_control(lab: Lab, setting: Setting) -> Control:
    """Values without a label of their own get the one that the lab's sentences use."""
    labels = {value: lab.labels.get(words, words) for value, words in setting.options.items()}
    return setting.control(options=labels)


def can_send(control: Control, action: str, args: Mapping[str, Any]) -> bool:
    return any(
        option.action == action and option.args.items() <= args.items()
        for option in control.options
    )


def join_forms(lab: Lab, controls: Iterable[Control]) -> list[Control]:
    """Forms with the same fields become one with several buttons, as for Stop and Restart."""
    joined: dict[object, Control] = {}
    for control in controls:
        key = describe_fields(lab, control) if control.kind == "form" else control.name
        first = joined.get(key)
        joined[key] = replace(first, options=first.options + control.options) if first else control
    return list(joined.values())


def describe_fields(lab: Lab, control: Control) -> tuple[str, ...]:
    option = control.options[0]
    asked = [arg for arg in lab.action(option.action).args if arg.name not in option.args]
    return tuple(f"{arg.name} {arg.type}" if arg.type in NODE_ARGS else repr(arg) for arg in asked)
