"""What tests do on the studio's board, with the mouse and with keys."""

from typing import Any

Point = tuple[float, float]


def start(page: Any, site: str) -> None:
    """A new design in free play: people, balancer, shop and database, with wires w1 to w3."""
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{site}/practice/briefs/")
    press(page, "Start free play")
    item(page, "shop").wait_for()


def item(page: Any, id: str) -> Any:
    return page.locator(f'.board [data-id="{id}"]')


def button(page: Any, name: str) -> Any:
    return page.get_by_role("button", name=name, exact=True)


def press(page: Any, name: str) -> None:
    button(page, name).click()


def unfold(page: Any, heading: str) -> None:
    """Opens a section of the desk's column."""
    page.locator("details:not([open]) > summary", has_text=heading).click()


def keys(page: Any, names: str) -> None:
    for name in names.split():
        page.keyboard.press(name)


def middle(element: Any, down_px: int = 0) -> Point:
    box = element.bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2 + down_px
