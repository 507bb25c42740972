"""The requirements of a guide's steps: the parts of the figure to show, and the moves to offer.

Both come from the step's terms, links, quotes and options, and never from its wording. A guide
without any `{needs: ...}` may ask for things in words alone, so it gets the whole figure, and the
player accepts the moves of which its terms say nothing.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from lessons.content import guides
from lessons.content.blocks import GuideBlock, GuideStep
from lessons.content.guide_quotes import list_quotes

SCRUBBER = "scrubber"
LINKED_STEP = re.compile(r'data-step="([^"]+)"')

type Fields = Mapping[str, Any]


def attach_needs(guide: GuideBlock, info: Fields, figure: Fields | None) -> GuideBlock:
    """Gives each step its `needs_json`, which is a `Needs` of static/player/figure/staging.js."""
    figure = figure or {"controls": [], "numbers": []}
    is_complete = any(step.needs for step in guide.steps)
    needs: list[dict[str, Any]] = [
        derive_needs(step, info, figure) | {"isComplete": is_complete} for step in guide.steps
    ]
    # A number that no step needs is there from the start.
    needed = {part for one in needs for part in one["parts"]}
    for first in needs[:1]:
        first["parts"] += [one["name"] for one in figure["numbers"] if one["name"] not in needed]
    steps = (
        replace(step, needs_json=json.dumps(one, ensure_ascii=False, separators=(",", ":")))
        for step, one in zip(guide.steps, needs, strict=True)
    )
    return replace(guide, steps=tuple(steps))


def derive_needs(step: GuideStep, info: Fields, figure: Fields) -> dict[str, Any]:
    labels = [need.strip('"') for need in step.needs if need.startswith('"')]
    moves = list(list_moves(step, labels, info, figure))
    names = sorted({*list_names(step, moves), *labels})
    return {
        "names": names,
        "parts": list(list_parts(step, names, moves, figure)),
        "controls": [one["name"] for one in figure["controls"] if one["name"] in step.needs],
        "moves": moves,
        "labels": labels,
        "isGoal": step.is_goal,
    }


def list_moves(
    step: GuideStep, labels: Sequence[str], info: Fields, figure: Fields
) -> Iterator[Fields]:
    """The commands that the step's links send, and those that its option names."""
    declared = {one["name"]: one for one in info["steps"]}
    names = (step.button, *LINKED_STEP.findall(step.html))
    links = [declared[name] for name in names if name in declared]
    yield from (
        {"action": one["action"], "args": one["args"], "link": one["name"]} for one in links
    )
    arguments = {one["name"]: [arg["name"] for arg in one["args"]] for one in info["actions"]}
    for action, _, value in (need.removesuffix(")").partition("(") for need in step.needs):
        is_linked = not value and any(link["action"] == action for link in links)
        if action in arguments and not is_linked:
            subject = "node" if "node" in arguments[action] else next(iter(arguments[action]), "")
            yield {"action": action, "args": {subject: value} if value else {}}
    for button in list_buttons(figure):
        if button["label"] in labels:
            yield {"action": button["action"], "args": button["args"]}


def list_names(step: GuideStep, moves: Sequence[Fields]) -> Iterator[str]:
    """Each term whole, and the controls, numbers, actions and notes in it. A term that a link
    meets needs nothing in the figure.
    """
    linked = {move["action"] for move in moves if "link" in move}
    ways = guides.terms(" then ".join([step.see, *(see for see, _ in step.other_ways)]))
    terms = [term for term in ways if not linked & set(re.split(r" or |\(", term))]
    asides = [html for _, html in (*step.comments, *step.other_ways)]
    quotes = list_quotes(" ".join([step.result, step.hint, *asides]))
    needs = [need for need in step.needs if not need.startswith('"')]
    for term in (*terms, *quotes, *step.allowed, *needs):
        for alternative in term.split(" or "):
            yield from (alternative, re.split(r"[ (]", alternative)[0])
    yield from (move["action"] for move in moves if "link" not in move)


def list_parts(
    step: GuideStep, names: Sequence[str], moves: Sequence[Fields], figure: Fields
) -> Iterator[str]:
    """Controls and numbers by their names, and buttons by their labels. A goal needs all of them,
    because its solution and its wrong choices may be any.
    """
    for part in (*figure["controls"], *figure["numbers"]):
        actions = [one["action"] for one in part.get("options", ())]
        is_named = part["name"] in names or any(action in names for action in actions)
        if part.get("kind") != "buttons":
            yield from [part["name"]] if step.is_goal or is_named else []
            continue
        for button in part["options"]:
            wanted = [move["args"] for move in moves if move["action"] == button["action"]]
            fits = not wanted or any(has_arguments(button, args) for args in wanted)
            if step.is_goal or part["name"] in step.needs or (button["action"] in names and fits):
                yield button["label"]
    if SCRUBBER in step.needs:
        yield SCRUBBER


def list_buttons(figure: Fields) -> list[Fields]:
    controls = [one for one in figure["controls"] if one["kind"] == "buttons"]
    return [button for control in controls for button in control["options"]]


def has_arguments(button: Fields, args: Fields) -> bool:
    return all(str(button["args"].get(name, value)) == str(value) for name, value in args.items())
