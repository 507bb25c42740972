"""What a screen reader gets from figures and guides, through live regions and the page's tree."""

from collections import Counter

import pytest
from playwright.sync_api import expect

from tests.lab_page import player
from tests.player.figure_page import figure_in, show_everything
from tests.player.guide_steps import GUIDES, STEP_US_MAX, STEPS, STRIP, open_guide
from tests.tiers import move_to_full

CHANGES_PER_S_MAX = 3  # on average
PLAYED_S = 20
BLOCKS = {f"{block.lab}-{block.name}": block for _, block in (case.values for case in GUIDES)}
IN_CI = {"raft-raft-first", "raft-raft-split"}
FIGURES = [pytest.param(block, id=name) for name, block in BLOCKS.items()]
LISTEN = """(lab) => {
  window.heard = [];
  const note = (records) => {
    const regions = records.map(({ target }) => target.closest?.("[aria-live], [role=status]"));
    for (const region of new Set(regions))
      if (region?.textContent && !region.matches(".figure-announcement"))
        heard.push(region.textContent);
  };
  new MutationObserver(note).observe(lab, { subtree: true, childList: true });
}"""


@pytest.mark.parametrize(
    "block", [one if one.id in IN_CI else move_to_full(one) for one in FIGURES]
)
def test_a_running_figure_holds_still_for_a_screen_reader(engine_reader, block):
    engine_reader.open(block.lab, figure_in(block))
    changes = engine_reader.call("listChanges", PLAYED_S)
    assert len(changes) <= CHANGES_PER_S_MAX * PLAYED_S, Counter(changes).most_common(3)


def test_the_numbers_are_sentences_and_a_countdown_has_a_value_when_paused(engine_reader):
    page = engine_reader.page
    open_guide(engine_reader, STEPS)
    show_everything(page)
    engine_reader.advance(3_000_000)
    player(page, "p.transport.pause()")
    engine_reader.call("draw")
    tree = page.locator("lab-run").aria_snapshot()
    digits = page.locator("[data-number=p99] b").text_content()
    assert f": {digits} ms, target: ≤ " in tree
    assert "- term" not in tree
    assert "- status" not in tree
    # Orca reads by the lines of the layout, even where that is one pixel wide.
    for text in ("p", "td"):
        expect(page.locator(f".figure-description {text}").first).to_have_css(
            "white-space", "nowrap"
        )

    block = BLOCKS["raft-raft-first"]
    engine_reader.open(block.lab, figure_in(block))
    engine_reader.call("listChanges", 10)
    table = page.get_by_role("table", name="Servers")
    expect(table.get_by_role("cell", name="counting down")).to_have_count(4)
    player(page, "p.transport.pause()")
    engine_reader.call("draw")
    expect(table.get_by_role("cell", name="counting down")).to_have_count(0)


@pytest.mark.parametrize("key", ["Tab", "Alt+g"])
def test_a_guide_speaks_each_step_once_and_leads_to_its_button(engine_reader, key):
    reader, page = engine_reader, engine_reader.page
    speed = open_guide(reader, STEPS.replace("Slow it", "Slow **it** down"))
    voice = page.locator(".guide-announcement")
    expect(voice).to_have_text("")
    page.locator("lab-run").evaluate(LISTEN)
    page.locator("[data-control=speed] input").focus()
    reader.operate(speed, len(speed["options"]) - 1)
    assert reader.advance(STEP_US_MAX, 0)
    expect(voice).to_contain_text("Slow.")
    page.keyboard.press(key)
    expect(page.locator(STRIP).get_by_role("button", name="Next")).to_be_focused()
    page.keyboard.press("Enter")
    expect(voice).to_contain_text("Speed it up.")
    assert page.evaluate("heard") == [
        "Result: Slow. Press Alt+G for the button Next.",
        "Step 2 of 2. Speed it up.",
    ]


@pytest.mark.full
@pytest.mark.parametrize(
    ("name", "targets"),
    [
        ("locks-transfers", ["lock Ana", "lock Tom", "lock Ana"]),
        ("raft-raft-partition", ["pay Ana"]),
    ],
)
def test_a_button_keeps_the_focus_while_its_actor_waits(engine_reader, name, targets):
    """A move of the focus would cut off the words that say what the press did."""
    reader, page = engine_reader, engine_reader.page
    reader.open(BLOCKS[name].lab, figure_in(BLOCKS[name]))
    reader.advance(2_000_000)
    page.keyboard.press("Tab")
    for target in targets:
        reader.advance(500_000)
        page.locator(f'[data-target="{target}"]').focus()
        reader.click(f'[data-target="{target}"]')
    reader.advance(5_000 if name.startswith("raft") else 500_000)
    expect(page.locator(f'[data-target="{target}"]:focus')).to_be_disabled()


def test_a_button_that_is_disabled_keeps_the_focus(engine_reader):
    reader, page = engine_reader, engine_reader.page
    block = next(one for one in BLOCKS.values() if figure_in(one)["picture"] == "drills")
    reader.open(block.lab, figure_in(block))
    plug = page.get_by_role("button", name="Pull the plug")
    page.keyboard.press("Tab")
    plug.focus()
    reader.click("[data-target=plug]")
    reader.advance(1_000_000)
    expect(plug).to_be_disabled()
    expect(plug).to_be_focused()
    reader.advance(15_000_000)
    expect(plug).to_be_enabled()
