"""Ways to choose an answer without knowing the subject.

A trait gives each choice a number. A strategy takes the choices with the highest or the lowest, or
those in between, because curing one extreme tends to move the key to the other or to the middle.
"""

import re
from fractions import Fraction
from itertools import product
from statistics import fmean


def read_words(text):
    return set(re.findall(r"\w+", text.lower()))


def measure_likeness(text, choices, prompt):
    own = read_words(text)
    return sum(Fraction(len(own & other), len(own | other)) for other in map(read_words, choices))


def count_echoes(text, choices, prompt):
    return sum(len(word) > 3 for word in read_words(text) & read_words(prompt))


def search_for(pattern):
    return lambda text, *_: bool(re.search(pattern, text, re.IGNORECASE))


TRAITS = {
    "characters": lambda text, *_: len(text),
    "words": lambda text, *_: len(text.split()),
    "word length": lambda text, *_: max(map(len, read_words(text))),
    "likeness": measure_likeness,
    "echoes of the prompt": count_echoes,
    "clauses": lambda text, *_: len(re.findall("[,;:] ", text)),
    "reasons": search_for(r"\b(because|since|so)\b"),
    "absolutes": search_for(r"\b(always|never|only|all|every)\b"),
    "hedges": search_for(r"\b(may|can|could|might|some|about|usually)\b"),
    "negations": search_for(r"\b(no|not|nothing|none|cannot|neither)\b"),
    "numbers": search_for(r"\d"),
}
RANKS = {
    "most": lambda value, values: value == max(values),
    "least": lambda value, values: value == min(values),
    "middling": lambda value, values: min(values) < value < max(values),
}


def measure_gains(questions):
    """By strategy, its share of the marks above a guess. A question is its prompt, and whether each
    choice is right, by its text. A strategy guesses among the choices that it cannot tell apart.
    """
    gains = {}
    for trait, rank in product(TRAITS, RANKS):
        earned = []
        for prompt, choices in questions:
            values = {text: TRAITS[trait](text, choices, prompt) for text in choices}
            picked = [text for text in choices if RANKS[rank](values[text], values.values())]
            earned.append(fmean(map(choices.get, picked or choices)) - 1 / len(choices))
        gains[f"{rank} {trait}"] = fmean(earned)
    return gains
