"""Hold a text against what it points at: labs and their steps, drawings, other lessons."""

import json
import operator
from collections.abc import Callable, Iterator, Mapping
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl

from django.template import TemplateDoesNotExist, engines
from django.template.loader import get_template

from labs.pages.retired_figures import list_released_parts, list_removed_actions
from lessons.content import blocks, cards, concepts, guides, links, pages, quizzes
from lessons.content.guide_needs import SCRUBBER
from lessons.content.guide_quotes import list_quotes
from lessons.content.lab_references import wrong_lab, wrong_parameters, wrong_view
from lessons.content.problems import Problem, one_of
from lessons.content.text import Text

type LabInfo = Callable[[str], Mapping[str, Any] | None]
# the anchors of each lesson, by number; None where its text cannot be read
type Anchors = Mapping[str, set[str] | None]
COMPARE = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


def check(
    text: Text, lab_info: LabInfo, anchors: Anchors, names: quizzes.Names = quizzes.NOBODY
) -> list[Problem]:
    """`lab_info(slug)` is what a lab declares, or None; `names` are the site's questions.

    What cannot be read is no fault of those who point at it: a lab, a file of concepts or a lesson
    that is broken is named on its own.
    """
    labs = {block.name: (block, lab_info(block.lab)) for block in text.labs}
    names = names.beside(text.matter.number, text.concepts)
    found = quizzes.wrong_definitions(text.concepts, text.matter.number, names)
    for block, info in labs.values():
        found += wrong_lab(block, info)
    for part in text.parts:
        if isinstance(part, blocks.FigureBlock):
            found += wrong_figure(part)
        elif isinstance(part, blocks.GuideBlock):
            found += wrong_guide(part, labs)
        elif isinstance(part, blocks.CardBlock):
            found += cards.check_card(part)
    for link in text.links:
        if isinstance(link, links.LabLink):
            found += wrong_lab_link(link, labs)
        elif isinstance(link, links.LessonLink):
            found += wrong_lesson_link(link, anchors)
        elif isinstance(link, links.ConceptLink):
            found += [] if link.slug in names.concepts else wrong_concept_link(link)
        elif isinstance(link, tuple):
            found += wrong_place(link[0], link[1], text)
    found += wrong_moves(text, anchors)
    found += quizzes.check_needed_pages(text.questions, anchors)
    found += quizzes.wrong_quizzes(text.quizzes, text.matter.number, names)
    return found + quizzes.wrong(text.questions, text.matter.number, lab_info, names)


def wrong_figure(block: blocks.FigureBlock) -> list[Problem]:
    if is_drawn(block):
        return []
    return [
        Problem(
            line=block.line,
            what=f"There is no drawing {block.name!r}.",
            expected="a picture of your own from the Picture button, or a drawing in "
            f"templates/lessons/figures: {one_of(block.name, drawings())}",
            example=blocks.KINDS["figure"],
        )
    ]


def is_drawn(block: blocks.FigureBlock) -> bool:
    try:
        get_template(block.template)
    except TemplateDoesNotExist:
        return False
    return True


@cache
def drawings() -> list[str]:
    """The names of the drawings that a figure block can show."""
    folders = (Path(folder) / "lessons/figures" for folder in engines["django"].dirs)
    return sorted({path.stem for folder in folders for path in folder.glob("*.html")})


def wrong_guide(
    block: blocks.GuideBlock, labs: Mapping[str, tuple[blocks.LabBlock, Mapping[str, Any] | None]]
) -> list[Problem]:
    if block.name not in labs:
        what = f"No lab in this lesson is named {block.name!r}."
        return [
            Problem(
                line=block.line,
                what=what,
                expected=one_of(block.name, labs),
                example=blocks.KINDS["guide"],
                advice="This guide's figure is gone. Choose another one, or delete the guide.",
            )
        ]
    lab, info = labs[block.name]
    if info is None or wrong_view(lab, info):
        return []
    figure = lab.view.of(info) if lab.view else {"controls": [], "numbers": []}
    # they do what a link to the lab does, and are checked in the same way
    options = [
        links.LabLink(line=step.line, name=block.name, step=step.button, params=step.start_query)
        for step in block.steps
    ]
    return [problem for link in options for problem in wrong_lab_link(link, labs)] + [
        Problem(
            line=step.line,
            what=f"The lab {lab.lab} shows no {term!r}.",
            expected=one_of(term, sorted(known)) if known else "a lab block with a figure.",
            example=guides.EXAMPLE,
            advice=f"Step {block.steps.index(step) + 1} needs “{term}”, "
            "which this figure does not show. Choose something else.",
        )
        for step in block.steps
        for term, known in (
            *unknown_terms(step.conditions, info, figure),
            *unknown_quotes(step, figure),
            *unknown_moves(step, info, figure),
            *unknown_needs(step, info, figure),
        )
        if not was_released(term, lab)
    ]


def list_outdated_terms(
    guide: blocks.GuideBlock, lab: blocks.LabBlock, info: Mapping[str, Any] | None
) -> list[str]:
    """Lists the guide's terms that only an earlier release of its figure had. That is no
    mistake of the author's, so the lesson stays valid, but the guide cannot be played.
    """
    if info is None or lab.view is None or wrong_view(lab, info):
        return []
    figure = lab.view.of(info)
    unknown = (
        term for step in guide.steps for term, _ in unknown_terms(step.conditions, info, figure)
    )
    removed = list_removed_actions(lab.lab, figure)
    return [term for term in unknown if was_released(term, lab)] + [
        term
        for step in guide.steps
        if not step.button and "data-step=" not in step.html  # these act without the figure
        for term in guides.terms(step.see)
        if {one.partition("(")[0] for one in term.split(" or ")} <= removed
    ]


def was_released(term: str, lab: blocks.LabBlock) -> bool:
    if lab.view is None:
        return False
    name, _, rest = term.partition(" ")
    is_borrowed = name in (*(lab.view.controls or ()), *(lab.view.numbers or ()))
    values = list_released_parts(lab.lab, "" if is_borrowed else lab.view.name).get(name)
    return values is not None and (not values or can_meet(rest, values))


def can_meet(comparison: str, values: set[str]) -> bool:
    """Whether a control with these values can fulfil a comparison such as `>= 4`."""
    sign, _, wanted = comparison.partition(" ")
    if sign not in COMPARE:
        return sign == "=" and wanted in values
    numbers = [float(one) for one in values if one.lstrip("-").replace(".", "", 1).isdecimal()]
    return any(COMPARE[sign](number, float(wanted)) for number in numbers)


def unknown_quotes(
    step: blocks.GuideStep, figure: Mapping[str, Any]
) -> Iterator[tuple[str, set[str]]]:
    """A lone word in braces that names no number is ordinary text."""
    numbers = {number["name"] for number in figure["numbers"]}
    for quote in list_quotes(" ".join([step.result, *(html for _, html in step.other_ways)])):
        name, _, before = quote.partition(" ")
        if before and name not in numbers:
            yield name, numbers


def unknown_moves(
    step: blocks.GuideStep, info: Mapping[str, Any], figure: Mapping[str, Any]
) -> list[tuple[str, set[str]]]:
    known = {one["name"] for one in (*info["actions"], *figure["controls"])}
    return [(name, known) for name in step.allowed if name not in known]


def unknown_needs(
    step: blocks.GuideStep, info: Mapping[str, Any], figure: Mapping[str, Any]
) -> Iterator[tuple[str, set[str]]]:
    """Only its picture knows all labels of a figure, so those are not checked."""
    parts = {one["name"] for one in (*figure["controls"], *figure["numbers"])}
    with_arguments = {one["name"] for one in info["actions"] if one["args"]}
    for need in step.needs:
        name, bracket, _ = need.partition("(")
        known = with_arguments if bracket else {*parts, *seen_in(info), SCRUBBER}
        if name not in known and not need.startswith('"'):
            yield need, known


def unknown_terms(
    see: str, info: Mapping[str, Any], figure: Mapping[str, Any]
) -> Iterator[tuple[str, set[str]]]:
    """The terms that could never be met, each with what could stand in its place."""
    values = {
        control["name"]: {json.dumps(one["value"]).strip('"') for one in control["options"]}
        for control in figure["controls"]
        if control["start"] is not None
    }
    values["status"] = {"green"}
    numbers = {number["name"] for number in figure["numbers"]}
    comparable = {*values, *numbers}
    on_nodes = {
        one["name"] for one in info["actions"] if any(arg["name"] == "node" for arg in one["args"])
    }
    for term in guides.terms(see):
        if compared := guides.COMPARISON.fullmatch(term):
            name = compared["name"]
            if name not in comparable:
                yield term, comparable
            elif name in values and not can_meet(term.partition(" ")[2], values[name]):
                yield term, values[name]
        elif changed := guides.CHANGE.fullmatch(term):
            if changed["name"] not in numbers:
                yield term, numbers
        elif aimed := guides.ON_NODE.fullmatch(term):
            if aimed["name"] not in on_nodes:
                yield term, on_nodes
        elif not guides.SECONDS.fullmatch(term) and not set(term.split(" or ")) <= seen_in(info):
            yield term, seen_in(info)


def seen_in(info: Mapping[str, Any]) -> set[str]:
    """What a run of the lab can show: actions done, notes of nodes, rules broken,
    challenges met.
    """
    return {
        one["name"] for key in ("actions", "checkers", "challenges") for one in info[key]
    } | set(info["notes"])


def wrong_lab_link(
    link: links.LabLink, labs: Mapping[str, tuple[blocks.LabBlock, Mapping[str, Any] | None]]
) -> list[Problem]:
    if link.name not in labs:
        what = f"No lab in this lesson is named {link.name!r}."
        return [
            Problem(
                line=link.line,
                what=what,
                expected=one_of(link.name, labs),
                example=links.EXAMPLE_LAB,
                advice=f"The link drives the figure “{link.name}”, which is gone.",
            )
        ]
    info = labs[link.name][1]
    if info is None:
        return []  # said once, at the block
    steps = [s["name"] for s in info["steps"]]
    found = wrong_parameters(dict(parse_qsl(link.params)), info, link.line)
    if link.step and link.step not in steps:
        what = f"The lab {info['slug']} has no step {link.step[:40]!r}."
        found.append(
            Problem(
                line=link.line,
                what=what,
                expected=one_of(link.step, steps),
                example=f"(lab:{link.name}#{next(iter(steps), 'step')})",
            )
        )
    return found


def wrong_lesson_link(link: links.LessonLink, anchors: Anchors) -> list[Problem]:
    if link.number not in anchors:
        what = f"There is no lesson {link.number}."
        return [
            Problem(
                line=link.line,
                what=what,
                expected=f"one of {', '.join(anchors)}.",
                example=links.EXAMPLE_LESSON,
            )
        ]
    known = anchors[link.number]
    if link.anchor and known is not None and link.anchor not in known:
        what = f"Lesson {link.number} has no heading {link.anchor!r}."
        return [
            Problem(
                line=link.line,
                what=what,
                expected=one_of(link.anchor, sorted(known)),
                example=links.EXAMPLE_LESSON,
            )
        ]
    return []


def wrong_moves(text: Text, anchors: Anchors) -> Iterator[Problem]:
    matter = text.matter
    own = {anchor for _, anchor in pages.find_anchors(text)}
    for _, place in matter.moved:
        number, _, anchor = place.partition("#")
        link = links.LessonLink(
            line=matter.moved_line, number=number or matter.number, anchor=anchor
        )
        yield from wrong_lesson_link(link, {**anchors, matter.number: own})


def wrong_concept_link(link: links.ConceptLink) -> list[Problem]:
    if link.slug in concepts.by_slug() or concepts.faults():
        return []
    near = get_close_matches(link.slug, concepts.by_slug(), n=3, cutoff=0.4) or [
        "a slug of lessons/concepts"
    ]
    return [
        Problem(
            line=link.line,
            what=f"There is no concept {link.slug!r}.",
            expected=f"{' or '.join(near)}.",
            example=links.EXAMPLE_CONCEPT,
        )
    ]


def wrong_place(line: int, identifier: str, text: Text) -> list[Problem]:
    ids = {heading.id for heading in text.outline}
    if identifier in ids:
        return []
    return [
        Problem(
            line=line,
            what=f"This lesson has no heading {identifier[:40]!r}.",
            expected=one_of(identifier, sorted(ids)),
            example="[above](#majority)",
        )
    ]
