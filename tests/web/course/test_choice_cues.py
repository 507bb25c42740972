"""A student who goes by the wording or the length of the choices does no better than chance."""

import math
import re

import pytest
from django.utils.html import strip_tags

from tests.web.course.blind_strategies import measure_gains
from tests.web.course.course_text import QUESTIONS

CHOICES = [question.items for question in QUESTIONS if question.type in ("single", "multiple")]


def match_words(words):
    pattern = re.compile(rf"\b({words})\b", re.IGNORECASE)
    return lambda choices: [choice for choice in choices if pattern.search(choice.text)]


def match_length(extreme):
    def pick(choices):
        length = extreme(len(choice.text) for choice in choices)
        return [choice for choice in choices if len(choice.text) == length]

    return pick


CUES = {
    "because": match_words("because"),
    "any reason": match_words("because|since|so"),
    "absolutes": match_words("always|never|only|all"),
    "longest": match_length(max),
    "shortest": match_length(min),
}


def measure_cue(pick, choice_sets):
    """How many choices with the cue are right, and the mean and deviation that chance gives."""
    right = expected = variance = 0
    for choices in choice_sets:
        picked, size = pick(choices), len(choices)
        share = sum(choice.right for choice in choices) / size
        right += sum(choice.right for choice in picked)
        expected += len(picked) * share
        variance += len(picked) * share * (1 - share) * (size - len(picked)) / (size - 1)
    return right, expected, math.sqrt(variance)


@pytest.mark.parametrize("cue", CUES)
def test_choices_with_a_cue_are_right_about_as_often_as_others(cue):
    right, expected, deviation = measure_cue(CUES[cue], CHOICES)
    assert right == pytest.approx(expected, abs=2.5 * deviation)


def test_no_blind_strategy_beats_a_guess_on_fixed_choices():
    """One that loses much is a cue too, because it rules out a choice."""
    fixed = [
        (strip_tags(question.prompt_html), {item.text: item.right for item in question.items})
        for question in QUESTIONS
        if question.type == "single" and not question.is_template
    ]
    gains = measure_gains(fixed)
    assert {strategy: gain for strategy, gain in gains.items() if not -0.05 < gain < 0.03} == {}
