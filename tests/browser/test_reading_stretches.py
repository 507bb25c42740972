"""On a phone, nobody reads more than three screens of Essentials without something to do.

Only a live figure or a question ends a stretch. Next does not, so the end of one page and the
beginning of the next count together. Run this with `-s` to see each page's longest stretch.
"""

import pytest

from lessons.progress.tracking import list_published
from lessons.routes.files import list_routes
from lessons.routes.steps import list_steps, outline_lessons

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
PHONE = {"width": 390, "height": 844}
SCREENS_MAX = 3
# The heights before, between and after a page's actions, from its title to its Next button.
MEASURE_GAPS = """async () => {
  await document.fonts.ready;
  for (const folded of document.querySelectorAll(".prose details")) folded.open = true;
  const findTop = (selector) => document.querySelector(selector).getBoundingClientRect().top;
  const gaps = [];
  let start = findTop("h1");
  for (const action of document.querySelectorAll(".lab-figure lab-run, .page-question")) {
    const { top, bottom } = action.getBoundingClientRect();
    gaps.push(top - start);
    start = bottom;
  }
  return [...gaps, findTop("main > .turn") - start];
}"""


def test_no_stretch_of_essentials_is_longer_than_three_screens(page, live_site):
    page.set_viewport_size(PHONE)
    longest, carried = {}, 0
    for step in list_steps(list_routes()["essentials"], outline_lessons(list_published())):
        if step.kind != "page":
            carried = 0
            continue
        page.goto(live_site + step.url)
        gaps = [gap_px / PHONE["height"] for gap_px in page.evaluate(MEASURE_GAPS)]
        print(f"{step.name:22} {carried:.2f} carried +", *(f"{gap:.2f}" for gap in gaps))
        gaps[0] += carried
        longest[step.name], carried = max(gaps), gaps[-1]
    page.goto("about:blank")
    assert longest
    assert {name: screens for name, screens in longest.items() if screens > SCREENS_MAX} == {}
