"""Every guide of every lesson can be played to its end, with the controls that its steps name.

All guides are played against the engine, without animation. A few that together have every kind of
step are also played with the mouse on a page of their own, and the soak tier does that with all.

With FIGURE_SHOTS=folder, the tests leave a screenshot of every step there.
"""

import operator
import re

import pytest

from labs.catalog import find
from labs.real import registry
from lessons.content import course_files, guides
from lessons.content.blocks import GuideBlock
from lessons.content.text import parse
from tests.player.figure_page import figure_in, look_at, overlaps
from tests.player.readers import BrowserReader
from tests.tiers import covering

pytestmark = pytest.mark.slow

COMPARE = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
STEP_US_MAX = 45_000_000  # of watching: no reader waits longer for one term
READS_US = 1_500_000  # of watching, before the reader does the next thing
STRIP = ".guide-strip"
# Labs about traffic, whose guides all end with a repair. Others may end on a lasting violation.
SERVICES = {
    "autoscale", "balancing", "caching", "capacity", "ratelimit", "request-path", "resilience",
    "sharding",
}  # fmt: skip
LESSON = (
    '---\nid: "9.1"\ntitle: Load\n---\n# Load\n\n'
    ":::{lab} balancing\n:name: lb\n:figure: slow-server\n:numbers: p99, errors\n:::\n\n"
    ":::{guide} lb\n"
)
GUIDES = [
    pytest.param(guide, lab, id=f"{lab.lab}-{file.number}-{guide.key}")
    for file in course_files.read_all()
    for guide in file.text.parts
    if isinstance(guide, GuideBlock)
    for lab in file.text.labs
    if lab.name == guide.name and lab.view and lab.lab not in registry.labs()  # see tests/real
]


def moves_in(step, lab, figure):
    """For each term of the step: the term, what kind of thing it asks for, and how to do that.

    The last is a control with the index of its option, a selector to click, or None to only watch.
    """
    links = re.findall(r'data-step="([^"]+)"', step.html)
    controls = {one["name"]: one for one in figure["controls"]}
    sources = {one["name"]: one["source"] for one in figure["numbers"]}
    for term in guides.terms(step.see):
        name, names = term.split()[0], term.split(" or ")
        if guides.SECONDS.fullmatch(term):
            yield term, "time", None
        elif guides.COMPARISON.fullmatch(term) and name in controls:
            control = controls[name]
            index = option_for(control, term)
            effect = "command" if control["options"][index]["action"] else "new run"
            yield term, f"{control['kind']} for a {effect}", (control, index)
        elif guides.CHANGE.fullmatch(term):
            yield term, "change of a number", None
        elif guides.COMPARISON.fullmatch(term):
            yield term, f"number from {sources[name]}" if name in sources else name, None
        elif not any(action.name in names for action in lab.actions):
            yield term, "note" if name in lab.notes else "check or goal", None
        elif links:
            yield term, "link in the text", f'{STRIP} a[data-step="{links.pop(0)}"]'
        else:
            kinds = {o["action"]: one["kind"] for one in controls.values() for o in one["options"]}
            yield term, f"click on {kinds.get(name, 'picture')}", f'.figure [data-action="{name}"]'


def option_for(control, term):
    """The index of the option that only just fulfils a comparison."""
    _, sign, wanted = term.split(" ", 2)
    fitting = [
        index
        for index, one in enumerate(control["options"])
        if (
            str(one["value"]).lower() == wanted.lower()
            if sign == "="
            else COMPARE[sign](one["value"], float(wanted))
        )
    ]
    return fitting[-1] if "<" in sign else fitting[0]


def kinds_of_steps(guide, block):
    lab, figure = find(block.lab), figure_in(block)
    kinds = {kind for step in guide.steps for _, kind, _ in moves_in(step, lab, figure)}
    return kinds | {"prediction" if step.choices else "no prediction" for step in guide.steps}


FOR_EACH_KIND_OF_STEP = covering(GUIDES, kinds_of_steps)


def play_step(reader, lab, figure, step):
    """Up to the pause on its result."""
    page = reader.page
    reader.advance(READS_US)
    assert overlaps(page) == []
    phase = page.evaluate(f"document.querySelector('{STRIP}').dataset.phase")
    assert phase != "result", "The step passed without the reader."
    if phase in ("predict", "ready"):
        reader.click(f"{STRIP} button")
    moves = list(moves_in(step, lab, figure))
    for done, (term, _, move) in enumerate(moves, 1):
        if isinstance(move, str):
            reader.click(move)
        elif move:
            reader.operate(*move)
        assert reader.advance(STEP_US_MAX, len(moves) - done), f"The run never shows {term!r}."
    assert not page.evaluate("document.querySelector('lab-run').clock.playing")


def play_guide(reader, guide, block):
    page, lab, figure = reader.page, find(block.lab), figure_in(block)
    page.set_viewport_size({"width": 390, "height": 800})
    reader.open(block.lab, figure, guide, name=block.name)
    for number, step in enumerate(guide.steps, 1):
        assert step.result, f"Step {number} does not say what happened."
        play_step(reader, lab, figure, step)
        look_at(page, f"{block.lab}-guide-{block.name}-{number}")
        status = page.locator(".figure-status").get_attribute("data-kind")
        reader.click(f"{STRIP} .strip-buttons button")
    assert page.locator(STRIP).is_hidden()
    if block.lab in SERVICES:
        assert status in ("ok", "recovered"), "The guide leaves the service broken."


@pytest.mark.parametrize(("guide", "block"), GUIDES)
def test_the_engine_reaches_every_step_of_a_guide(engine_reader, guide, block):
    play_guide(engine_reader, guide, block)


def test_a_result_quotes_a_number_from_before_and_after_the_readers_action(engine_reader):
    text = parse(
        f"{LESSON}1. Slow it. {{see: speed >= 4 then p99 rises by 50%}}\n\n"
        "   It is slow. The p99 rose from {p99 before} to {p99}. Keep `{p99}` and {x}.\n:::\n"
    )
    guide, block, page = text.parts[-1], text.labs[0], engine_reader.page
    figure, number = figure_in(block), page.locator("[data-number=p99] b")
    engine_reader.open(block.lab, figure, guide, name=block.name)
    engine_reader.advance(5_000_000)
    before = number.inner_text()
    engine_reader.operate(*next(moves_in(guide.steps[0], find(block.lab), figure))[2])
    assert engine_reader.advance(STEP_US_MAX, 0)
    engine_reader.advance(0)
    after = number.inner_text()
    assert page.locator(".strip-words").inner_text().split() == (
        f"It is slow. The p99 rose from {before} ms to {after} ms. Keep {{p99}} and {{x}}.".split()
    )
    assert int(after.replace(",", "")) >= 1.49 * int(before)


def test_a_step_that_cannot_be_reached_fails(engine_reader):
    text = parse(f"{LESSON}1. Look. {{see: 1s then errors > 100}}\n\n   It happened.\n:::\n")
    with pytest.raises(AssertionError, match="never shows 'errors > 100'"):
        play_guide(engine_reader, text.parts[-1], text.labs[0])


@pytest.mark.parametrize(("guide", "block"), FOR_EACH_KIND_OF_STEP)
def test_a_guide_can_be_played_to_its_end(stage, guide, block):
    play_guide(BrowserReader(stage), guide, block)
