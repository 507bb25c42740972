"""Reads the space-time diagram. Scripts know it as `panel`."""

from typing import Any

PANEL = "p.view.tabs.panels[p.view.tabs.names.indexOf('space-time')]"


def player(page: Any, script: str) -> Any:
    return page.evaluate(
        f"() => {{ const p = document.querySelector('lab-run'); const panel = p?.view && {PANEL}; return {script}; }}"
    )


def until(page: Any, script: str) -> None:
    found = f"const p = document.querySelector('lab-run'); const panel = p?.view && {PANEL};"
    page.wait_for_function(f"() => {{ {found} return panel && ({script}); }}")


def scrub(page: Any, moment_s: float) -> None:
    player(page, f"p.transport.jump({round(moment_s * 1e6)})")
    until(page, f"p.playback.here && p.viewer.now.t_us === {round(moment_s * 1e6)}")


def centre(page: Any, one: dict[str, Any]) -> tuple[float, float]:
    box = page.locator(".st-field").bounding_box()
    x, y = (
        (one["x"], one["y"])
        if "x" in one
        else ((one["x1"] + one["x2"]) / 2, (one["y1"] + one["y2"]) / 2)
    )
    return box["x"] + x, box["y"] + y
