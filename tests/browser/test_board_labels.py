"""No label on the board overlaps another or leaves its box, whatever the settings and numbers."""

import pytest
from msgspec.structs import replace

from labs.catalog.studio.board import palette
from labs.catalog.studio.design import Component, Design, Wire, plain
from labs.catalog.studio.free_play import FREE_PLAY
from labs.catalog.studio.palette import COMPONENT_TYPES
from labs.studio.shop import list_chapters, read_solution
from tests.browser.board_steps import start

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

OVERLAPS = """async ([palette, design, dollars, running, far]) => {
  const scene = new (await import("/static/studio/scene.js")).Scene(palette);
  const reading = { busy_percent: 100, queue: 1111, rate_per_s: 1111, hit_percent: 100,
    machines: [], reasons: [] };
  const each = (value) => new Map(design.boxes.map(({ id }) => [id, value]));
  const flows = new Map(design.wires.map((w) => [`${w.source} ${w.target}`, { per_s: 11111 }]));
  scene.draw({
    design,
    readings: running ? { boxes: each(reading), flows } : null,
    costs: each({ dollars, dearest: "costs most now" }),
    problems: design.boxes.filter((_, i) => i % 2).map(({ id }) => ({ box: id, text: "" })),
  });
  const world = document.querySelector(".board-world");
  world.classList.toggle("far", far);
  world.replaceChildren(scene.element);
  const rect = (element) => element.getBoundingClientRect();
  const shown = (within, what) => [...within.querySelectorAll(what)].filter((e) => rect(e).width);
  const meet = (a, b) => Math.min(a.right, b.right) > Math.max(a.left, b.left)
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > a.height / 4;
  const labels = shown(world, "text:not(.board-tag text, .machines text), .board-tag, .glyph");
  const found = labels.flatMap((a, i) => labels.slice(0, i)
    .filter((b) => meet(rect(a), rect(b))).map((b) => `${a.textContent} | ${b.textContent}`));
  for (const body of shown(world, ".box-body")) {
    for (const text of shown(body.parentNode, ":scope > text"))
      if (rect(text).left < rect(body).left || rect(text).right > rect(body).right)
        found.push(`${text.textContent} leaves its box`);
    for (const text of shown(world, ".on-wire text"))
      if (meet(rect(text), rect(body))) found.push(`${text.textContent} is under a box`);
  }
  return [labels.length, found];
}"""


def crowded() -> Design:
    """Each type with a long name, once with its defaults and once for each number's maximum."""
    components = []
    for type in COMPONENT_TYPES.values():
        usual = Component(id="usual", part=type.name, name=f"{type.title} of Western Australia")
        numbers = (one for one in type.settings if one.type == "int")
        components += [usual, *(usual.having(**{one.name: one.max}) for one in numbers)]
    placed = tuple(
        replace(one, id=f"c{n}", x=240 * (n % 5), y=140 * (n // 5))
        for n, one in enumerate(components)
    )
    wire = Wire(id="wire", source="c0", target="c1", settings={"carries": "a-very-long-name"})
    return Design(boxes=placed, wires=(wire,))


@pytest.mark.full
def test_no_labels_overlap(page, live_site):
    start(page, live_site)
    design, found = plain(crowded()), set()
    for dollars in (1, 60, 11_111):
        for running, far in ((False, False), (True, False), (False, True), (True, True)):
            arguments = [palette(FREE_PLAY), design, dollars, running, far]
            labels, overlaps = page.evaluate(OVERLAPS, arguments)
            assert labels > 2 * len(design["boxes"])
            found |= set(overlaps)
    assert sorted(found) == []


COVERED_LABELS = """async ([palette, designs]) => {
  const { Scene } = await import("/static/studio/scene.js");
  const { arrangeInRows } = await import("/static/studio/rows.js");
  const rect = (element) => element.getBoundingClientRect();
  const meet = (a, b) => Math.min(a.right, b.right) > Math.max(a.left, b.left)
    && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top);
  const found = [];
  let count = 0;
  for (const [name, design] of Object.entries(designs))
    for (const columns of [2, 3, 4, 5, 6]) {
      const scene = Object.assign(new Scene(palette), { axis: "y", isCalm: true });
      const loads = Object.fromEntries(
        design.boxes.map(({ id }) => [id, { peak_percent: 100, queue: 100 }]));
      scene.draw({ design: arrangeInRows(palette, design, columns), loads });
      document.querySelector(".board-world").replaceChildren(scene.element);
      const all = [...scene.element.querySelectorAll(":is(.on-wire, .load) rect, .box-body")];
      for (const label of all.filter((one) => one.closest(".on-wire"))) {
        count += 1;
        const { wire } = label.parentNode.dataset;
        const arrows = scene.element.querySelectorAll(`:not([data-id="${wire}"]) > .wire-head`);
        if ([...all, ...arrows].some((other) => other !== label && meet(rect(label), rect(other))))
          found.push(`${wire} of ${name} in ${columns} columns`);
      }
    }
  return [count, found];
}"""


@pytest.mark.full
def test_a_wires_label_meets_no_box_and_no_other_arrow_in_our_shops(page, live_site):
    start(page, live_site)
    designs = {
        f"{brief.slug} {which}": plain(getattr(read_solution(brief.slug), which))
        for brief in list_chapters()
        for which in ("design", "alternative")
    }
    labels, covered = page.evaluate(COVERED_LABELS, [palette(list_chapters()[-1]), designs])
    assert labels > 100 and covered == []


WRAP = """async (phrases) =>
  (await import("/static/studio/shapes.js")).layOutLabel(phrases, "on").lines.join(" ")"""


@pytest.mark.full
def test_a_long_label_of_a_wire_is_not_cut_in_the_middle_of_a_setting(page, live_site):
    start(page, live_site)
    phrases = ["timeout 600 ms", "3 attempts", "retry budget 20 %", "circuit breaker 20"]
    assert page.evaluate(WRAP, phrases).replace(",", "") == " ".join(phrases)
    crowded = page.evaluate(WRAP, phrases * 3)
    assert crowded.endswith("more") and "…" not in crowded
