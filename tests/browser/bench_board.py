"""Frames of a board with 60 boxes. Figures as JSON, not a test; nothing fails because it was slow.

    python3 manage.py test -- tests/browser/bench_board.py -q -s

`frames_per_s` is what the browser shows. `main_thread_ms` is the processor time of a frame for
scripts, style, layout and paint, without rasterizing. Other programs change it much less.
"""

import json
from itertools import pairwise
from typing import Any

import pytest

from academy.studio.models import Design
from labs.catalog.studio.design import plain, read_design
from tests.browser.board_steps import item, keys, middle, press, start
from tests.lab_page import until

FRAMES = 180
PLAY = """async ([frames, gesture, x, y]) => {
  const viewport = document.querySelector(".board-viewport");
  const from_ms = await new Promise(requestAnimationFrame);
  let now_ms;
  for (let i = 0; i < frames; i++) {
    const at = { clientX: x + 120 * Math.sin(i / 9), clientY: y + 90 * Math.cos(i / 9) };
    const wheel = { ...at, ctrlKey: true, deltaY: -2 * Math.sin(i / 20) };
    const pointer = { ...at, pointerId: 1, bubbles: true };
    if (gesture === "drag") viewport.dispatchEvent(new PointerEvent("pointermove", pointer));
    if (gesture === "zoom") viewport.dispatchEvent(new WheelEvent("wheel", wheel));
    now_ms = await new Promise(requestAnimationFrame);
  }
  return (1000 * frames) / (now_ms - from_ms);
}"""


def sixty_boxes() -> dict[str, Any]:
    """People, three doors in a row, and eight chains of seven boxes."""
    doors = ("people", "cdn", "gateway", "balancer")
    chain = ("gateway", "balancer", "service", "balancer", "service", "cache", "database")
    boxes = [{"id": part, "part": part, "x": -240, "y": 140 * i} for i, part in enumerate(doors)]
    ends = list(pairwise(doors))
    for row in range(8):
        ids = [f"{part}{row}{i}" for i, part in enumerate(chain)]
        boxes += [
            {"id": id, "part": chain[i], "x": 240 * i, "y": 140 * row} for i, id in enumerate(ids)
        ]
        ends += pairwise(["balancer", *ids])
    wires = [{"id": f"{a}-{b}", "source": a, "target": b} for a, b in ends]
    return plain(read_design({"boxes": boxes, "wires": wires}))


@pytest.mark.django_db(transaction=True)
def test_sixty_boxes(page: Any, live_site: str) -> None:
    page.set_viewport_size({"width": 1440, "height": 900})
    start(page, live_site)
    Design.objects.update(drawing=sixty_boxes())
    page.emulate_media(reduced_motion="no-preference")
    page.reload()
    page.locator(".traffic-bars").wait_for()
    device = page.context.new_cdp_session(page)
    device.send("Performance.enable")

    def thread_s() -> float:
        metrics = device.send("Performance.getMetrics")["metrics"]
        return next(one["value"] for one in metrics if one["name"] == "ThreadTime")

    def measure(case: str, gesture: str = "", button: str = "left") -> None:
        page.locator("[data-command=fit]").click()
        at = middle(item(page, "service32"))
        page.mouse.move(*at)
        page.mouse.down(button=button)
        page.evaluate(PLAY, [FRAMES // 6, gesture, *at])
        before_s = thread_s()
        rate = page.evaluate(PLAY, [FRAMES, gesture, *at])
        work_ms = (thread_s() - before_s) * 1000 / FRAMES
        assert page.locator(".board.dragging").count() == (gesture == "drag")
        keys(page, "Escape Escape")
        page.mouse.up(button=button)
        figures = {"frames_per_s": round(rate, 1), "main_thread_ms": round(work_ms, 1)}
        print("\n" + json.dumps({"case": case, **figures}))

    measure("drag one box", "drag")
    keys(page, "Control+a")
    measure("drag all boxes", "drag")
    measure("pan", "drag", "middle")
    measure("zoom", "zoom")
    press(page, "Run")
    until(page, "p.clock.t_us > 3e6")
    measure("run")
    measure("run, and drag one box", "drag")
