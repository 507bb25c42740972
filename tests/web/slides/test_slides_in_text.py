"""How a lesson's text holds slides and their steps."""

import pytest

from lessons.authoring.first_texts import write_source
from lessons.authoring.page_editor import nodes
from lessons.content.text import parse

ONE, TWO, THREE = (f"slide-{digit * 16}.webp" for digit in "123")
STEPS = f'![Elect](media:{ONE})\n![Append](media:{TWO})\n![Raft](media:{THREE} "Its phases")'


def test_the_slides_of_one_paragraph_are_the_steps_of_the_last():
    text = parse(write_source("9.1", "Raft", STEPS))
    [slide] = text.parts
    assert (slide.name, slide.alt, slide.caption) == (THREE, "Raft", "Its phases")
    assert [(step.name, step.alt) for step in slide.steps] == [(ONE, "Elect"), (TWO, "Append")]
    assert slide.is_slide and [link.name for link in text.links] == [ONE, TWO, THREE]
    assert nodes.read_fragment(STEPS)["blocks"] == [{"first": 0, "last": 2, "kind": "picture"}]


@pytest.mark.parametrize("other", ["![Board](media:board.png)", f"and ![Two](media:{TWO})"])
def test_other_paragraphs_show_all_their_pictures(other):
    [prose] = parse(write_source("9.1", "Raft", f"![One](media:{ONE})\n{other}")).parts
    assert prose.html.count("<img") == 2
