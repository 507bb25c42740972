"""What tests ask of a page with a lab on it. The site's policy forbids eval, so scripts go as
functions.
"""

from typing import Any

from django.conf import settings
from django.test import Client

FIND = "const p = document.querySelector('lab-run');"
SET_RANGE = (
    "(range, ms) => { range.value = ms; range.dispatchEvent(new Event('input')); "
    "range.dispatchEvent(new Event('change')); }"
)


def player(page: Any, script: str) -> Any:
    """Something of the element, which is called `p` in the script."""
    return page.evaluate(f"() => {{ {FIND} return {script}; }}")


def until(page: Any, script: str) -> None:
    """Waits until the element `p` shows a state of which this is true."""
    page.wait_for_function(
        f"() => {{ {FIND} return p?.view && p.viewer.now?.state && ({script}); }}"
    )


def scrub(page: Any, moment_s: float) -> None:
    """To a moment of the run, and its picture is there."""
    at_us = round(moment_s * 1e6)
    player(page, f"p.transport.jump({at_us})")
    until(page, f"p.playback.here && p.viewer.now.t_us === {at_us}")


def drag(page: Any, ms: float) -> None:
    """The thumb of the first timeline, as a hand moves it."""
    page.locator(".track input").first.evaluate(SET_RANGE, ms)


def log_in(page: Any, address: str, user: Any) -> None:
    """The browser becomes this user's at the site of this address."""
    client = Client()
    client.force_login(user)
    key = client.cookies[settings.SESSION_COOKIE_NAME].value
    page.context.add_cookies([{"name": settings.SESSION_COOKIE_NAME, "value": key, "url": address}])


def show_panel(within: Any, title: str) -> None:
    """Clicks the panel's group, if the lab has groups, and then its tab."""
    tab = within.get_by_role("tab", name=title, exact=True, include_hidden=True)
    if group := tab.get_attribute("data-group"):
        within.locator(".tab-groups").get_by_role("button", name=group).click()
    tab.click()


def show_picture(page: Any) -> None:
    """A workbench in a lesson opens with the diagram."""
    page.get_by_role("button", name="Show the picture").click()


def stop_the_leader(page: Any) -> None:
    """Meets Raft's first challenge in its figure."""
    leader = "Object.values(p.viewer.now.state.nodes).find((n) => n.state.role === 'leader')"
    until(page, "p.session.greeted && p.playback.here")
    player(page, "void (p.clock.speed = 2)")
    until(page, f"p.viewer.now.t_us > 1500000 && {leader}")
    page.locator(f'[data-target="node {player(page, f"{leader}.id")}"]').click()
    page.get_by_text("Challenge met.", exact=True).wait_for(timeout=60_000)
