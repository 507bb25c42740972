"""A guide quotes a moving average only after its whole window has passed since the reader's move."""

import pytest

from labs.catalog import find
from lessons.content import guides
from lessons.content.guide_quotes import list_quotes
from tests.player.figure_page import figure_in
from tests.player.guide_steps import GUIDES, moves_in

WINDOWED_SOURCES = ("operations", "notes")


def count_calm_seconds(step, lab, figure, calm_s):
    """The least time from the reader's last move to the step's result."""
    for term, _, move in moves_in(step, lab, figure):
        if move:
            calm_s = 0
        elif guides.SECONDS.fullmatch(term):
            calm_s += float(term.removesuffix("s"))
    return calm_s


@pytest.mark.parametrize(("guide", "block"), GUIDES)
def test_a_result_quotes_only_settled_numbers_of_its_figure(guide, block):
    lab, figure = find(block.lab), figure_in(block)
    numbers = {number["name"]: number for number in figure["numbers"]}
    calm_s = float("inf")
    for step in guide.steps:
        before_s, calm_s = calm_s, count_calm_seconds(step, lab, figure, calm_s)
        for quote in list_quotes(step.result):
            name, _, is_before = quote.partition(" ")
            if numbers[name]["source"] in WINDOWED_SOURCES:
                waited_s = before_s if is_before else calm_s
                assert waited_s >= numbers[name]["span_s"], f"{{{quote}}} after {step.see}"
