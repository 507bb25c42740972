"""A student who goes by the wording or the length of the choices does no better than chance."""

import math
import re
from fractions import Fraction
from statistics import fmean

import pytest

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


def match_likeness(extreme):
    """By the share of words that a choice has in common with each of the others."""

    def pick(choices):
        words = [set(re.findall(r"\w+", choice.text.lower())) for choice in choices]
        sums = [
            sum(Fraction(len(own & other), len(own | other)) for other in words) for own in words
        ]
        return [choice for choice, own in zip(choices, sums, strict=True) if own == extreme(sums)]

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


@pytest.mark.parametrize("extreme", [max, min])
def test_the_fixed_choice_that_is_most_or_least_like_the_others_earns_what_a_guess_does(extreme):
    fixed = [one.items for one in QUESTIONS if one.type == "single" and not one.is_template]
    picks = map(match_likeness(extreme), fixed)
    earned = fmean(fmean(choice.right for choice in picked) for picked in picks)
    assert -0.05 < earned - fmean(1 / len(choices) for choices in fixed) < 0.03
