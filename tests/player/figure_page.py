"""Opens a figure on the stage, operates its controls, and looks for overlaps."""

import os
from typing import Any

from django.template import Context, Engine

from labs.catalog import find
from lessons.content.blocks import GuideBlock, LabBlock
from lessons.content.guide_needs import attach_needs
from lessons.content.lab_references import values_of
from tests.lab_page import FIND, player, until
from tests.player.conftest import template

GUIDE_SCRIPT = '<script type="module" src="/static/js/guide.js"></script>'
PHONE_HEIGHT = 780  # what a browser leaves of a screen of 390 by 844 px once its bars have shrunk

# Moves the playhead in steps of a twentieth of a watched second, without waiting for frames, until
# the condition holds, the guide pauses, or a chunk is missing. While its own clock stands still,
# the figure gets a frame only when something has changed, as a paused one does.
ADVANCE = f"""([until_us, terms]) => {{ {FIND}
  const guide = document.querySelector("[data-guide]");
  const there = () => terms === null
    ? p.clock.t_us >= until_us
    : Number(guide.dataset.waiting) <= terms;
  p.clock.speed = 1e-6;
  p.frames.draw = (now_ms) => p.frame(now_ms) && p.clock.speed > 1e-6;
  while (!there() && p.clock.playing && !p.clock.held && p.clock.t_us < until_us) {{
    const next_us = p.clock.t_us + 50_000 * p.runs.scenario.speed;
    if (next_us >= (p.ready_us ?? 0)) {{
      if (!p.session.run) p.runs.make();
      // The player leaves a worker up to a second before it asks again, but the stage has none.
      if (p.lacked_us !== next_us) p.session.requests.last = null;
      p.lacked_us = next_us;
      p.session.requests.send(p.clock.t_us, Math.max(1, p.runs.scenario.speed));
      return false;
    }}
    p.clock.seek(next_us);
    p.draw(performance.now(), p.ready_us);
    p.commands.look();
  }}
  if (there() || (terms === null && !p.clock.playing)) return "there";
  return p.clock.t_us >= until_us && "late";
}}"""

SHOW_EVERYTHING = """() => {
  const p = document.querySelector("lab-run");
  if (!p.view.showsEverything) p.view.revealer.click();
  p.draw(performance.now(), p.ready_us);
}"""

OVERLAPS = """() => {
  const p = document.querySelector("lab-run");
  p.view.description.steady = new p.view.description.steady.constructor();
  p.draw(performance.now(), p.ready_us);
  const picture = document.querySelector(".figure-picture > svg");
  const boxOf = (one) => ({ one, ...one.getBoundingClientRect().toJSON() });
  const all = (selector) => [...picture.querySelectorAll(selector)].map(boxOf);
  const frame = boxOf(picture);
  // a text's box is higher than its letters
  const texts = all("text").map((box) => ({ ...box, top: box.top + 3, bottom: box.bottom - 3 }));
  const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
  const within = (a, b, slack = 1) => a.left >= b.left - slack && a.right <= b.right + slack &&
    a.top >= b.top - slack && a.bottom <= b.bottom + slack;
  const covers = all(".layer-shapes :is(rect, circle):not(.fill-none, .faint)");
  const marks = all(".layer-marks *");
  const found = [];
  for (const [i, text] of texts.entries()) {
    const words = text.one.textContent;
    if (!within(text, frame, 4)) found.push(`"${words}" leaves the picture`);
    if (/…$|undefined|NaN|\\[object/.test(words)) found.push(`"${words}" is cut or broken`);
    for (const other of texts.slice(i + 1))
      if (meet(text, other)) found.push(`"${words}" overlaps "${other.one.textContent}"`);
    if (!covers.some((cover) => within(text, cover)) && marks.some((mark) => meet(text, mark)))
      found.push(`"${words}" is crossed by a moving mark`);
  }
  for (const tile of p.querySelectorAll(".figure-number:not([hidden])"))
    if ([...tile.querySelectorAll("dd > *")].some((one) => one.offsetWidth > tile.offsetWidth))
      found.push(`the number ${tile.dataset.number} overflows its tile`);
  const buttons = [...p.querySelectorAll(".figure-picture button:not([aria-hidden=true])")];
  const names = buttons.map((button) => button.ariaLabel ?? button.textContent);
  for (const name of new Set(names.filter((one, at) => names.indexOf(one) < at)))
    found.push(`several buttons are called "${name}"`);
  const described = p.view.description.element;
  if (!described.textContent || /undefined|NaN|\\[object/.test(described.textContent))
    found.push(`the description is empty or broken: ${described.textContent}`);
  for (const { label } of p.view.scrubber.moments)
    if (label.includes("{")) found.push(`the moment "${label}" lacks a field`);
  if (document.documentElement.scrollWidth > innerWidth) found.push("the page scrolls sideways");
  return found;
}"""


def figure_html(stage: Any, slug: str, figure: Any, guide: GuideBlock | None, **given: Any) -> str:
    stage.lab = slug
    html = stage.partial(figure["scenario"], figure=figure, **given)
    if guide:
        steps = Engine().from_string(template("lessons/blocks/guide.html"))
        html += (
            steps.render(Context({"part": attach_needs(guide, find(slug).info(), figure)}))
            + GUIDE_SCRIPT
        )
    return html


def open_figure(stage: Any, slug: str, figure: Any, guide: GuideBlock | None = None, **given: Any):
    stage.open(figure["scenario"], around=figure_html(stage, slug, figure, guide, **given))
    until(stage.page, "p.view.isDrawn")
    return stage.page


def overlaps(page: Any) -> list[str]:
    return page.evaluate(OVERLAPS)


def look_at(page: Any, name: str) -> None:
    """Nothing overlaps, and the whole figure fits on one screen."""
    found = overlaps(page)
    if folder := os.environ.get("FIGURE_SHOTS"):
        theme = "dark" if page.viewport_size["width"] < 400 else "light"
        page.evaluate("(theme) => (document.documentElement.dataset.theme = theme)", theme)
        page.locator("lab-run").screenshot(path=f"{folder}/{name}.png")
    assert found == [], found
    green = ".figure-status:is([data-kind=ok], [data-kind=recovered])"
    assert not page.locator(f".figure:has(.figure-number.bad) {green}").count()
    height = player(page, "p.offsetHeight")
    assert height <= PHONE_HEIGHT or page.viewport_size["width"] > 400


def figure_in(block: LabBlock) -> dict[str, Any]:
    info = find(block.lab).info()
    figure = block.view.of(info)
    return figure | {"parameters": figure["parameters"] | values_of(block.parameters, info)}


def advance(page: Any, watched_us: int, terms: int | None = None) -> bool:
    """Plays for so long, or until the guide's step waits for no more than so many terms."""
    until_us = player(page, f"p.clock.t_us + {watched_us} * p.runs.scenario.speed")
    outcome = page.wait_for_function(ADVANCE, arg=[until_us, terms], polling=20).json_value()
    return outcome == "there"


def operate(page: Any, control: dict[str, Any], index: int) -> None:
    """Puts a control to one of its options, and waits until the run has taken it."""
    widget = page.locator(f'[data-control="{control["name"]}"]')
    if control["kind"] == "slider":
        widget.get_by_role("slider").fill(str(index))
    elif control["kind"] == "choice":
        widget.get_by_role("radio").nth(index).check()
    elif control["kind"] == "toggle":
        widget.get_by_role("switch").set_checked(index == 1)
    elif control["kind"] == "buttons":
        widget.get_by_role("button").nth(index).click()
    else:
        target = f'.target[data-action="{control["options"][index]["action"]}"]'
        page.locator(target).first.click()
    settle(page)


def show_everything(page: Any) -> None:
    """As the menu's entry does, for a test that uses what its guide has not asked for."""
    page.evaluate(SHOW_EVERYTHING)


def settle(page: Any) -> None:
    until(page, "!p.view.controls.sending && !p.clock.held && p.playback.here")


def open_on_phone(reader, slug, name, **parameters):
    """Returns the figure's controls by their names."""
    figure = next(one for one in find(slug).info()["figures"] if one["name"] == name)
    reader.open(slug, figure | {"parameters": figure["parameters"] | parameters})
    reader.resize(390, 800)
    return {one["name"]: one for one in figure["controls"]}
