"""Estimates how long each section of a lesson takes."""

import re
from collections.abc import Mapping
from html import unescape
from statistics import fmean

from lessons.content.blocks import Block, FigureBlock, GuideBlock, LabBlock, PictureBlock, QuizBlock
from lessons.content.quiz_display import Display
from lessons.content.sections import HEADING_ID, by_section, html_of
from lessons.content.text import Prose, Text
from lessons.questions import registry

# Seconds. Careful readers of a text that is new to them take about 180 words a minute.
WORD_S = 60 / 180
FIGURE_S = 30
LAB_S = 120  # to look around; what is done there is in the steps
STEP_S = 30
QUESTION_S = 45  # for one choice of a few; other types take a multiple of it
WORKING_S = 50  # more for a calculation, a prediction or a puzzle
TAG = re.compile(r"<[^>]+>")
FOOTNOTES = '<section class="footnotes"'


def minutes_of(text: Text) -> dict[str, int]:
    """Without the optional sections."""
    optional = {heading.id for heading in text.optional_sections}
    return {id: spent for id, spent in all_minutes_of(text).items() if id not in optional}


def all_minutes_of(text: Text) -> dict[str, int]:
    """At least one for each section, so that the sum is what a reader adds up."""
    sections = [heading.id for heading in text.sections]
    seconds = dict.fromkeys(sections, 0.0)
    here = next(iter(sections), "")  # with what stands before the first heading
    types = {question.uid: question.type for question in text.questions}
    for part in text.parts:
        if isinstance(part, Prose):
            for html in by_section(part.html.partition(FOOTNOTES)[0]):
                heading = HEADING_ID.match(html)
                here = heading["id"] if heading else here
                seconds[here] = seconds.get(here, 0) + words(html) * WORD_S
        elif isinstance(part, QuizBlock) and part.is_inline:
            seconds[here] = seconds.get(here, 0) + estimate_answers_s(part, types)
        else:
            seconds[here] = seconds.get(here, 0) + seconds_of(part)
    return {id: max(1, round(spent / 60)) for id, spent in seconds.items()}


def words(html: str) -> int:
    return len(unescape(TAG.sub(" ", html)).split())


def seconds_of(part: Block) -> float:
    spent = sum(map(words, html_of(part))) * WORD_S
    if isinstance(part, FigureBlock | PictureBlock):
        return spent + FIGURE_S
    if isinstance(part, LabBlock):
        return spent + LAB_S
    if isinstance(part, GuideBlock):
        return spent + len(part.steps) * STEP_S
    if isinstance(part, QuizBlock) and not part.exam and part.display != Display.NONE:
        return spent + part.size * QUESTION_S
    return spent


def estimate_answers_s(quiz: QuizBlock, types: Mapping[str, str]) -> float:
    """`types` are those of the lesson's own questions, by id. The others' are not known here."""
    names = [question.type for question in quiz.questions]
    names += [types[reference.text] for reference in quiz.references if reference.text in types]
    return quiz.size * (fmean(map(estimate_question_s, names)) if names else QUESTION_S)


def estimate_question_s(type_name: str) -> float:
    kind = registry.type_of(type_name)
    return QUESTION_S * kind.slowness + WORKING_S * (kind.simulates or kind.skill == "calculation")
