"""A figure and its guide say "tap" on a touch screen."""

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.web.learning.small_course import write_lesson

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FIGURE = """
:::{lab} raft
:name: votes
:figure: election
:caption: Votes.
They vote.
:::

:::{guide} votes
1. Click n1, or click n2. One click stops it. {see: crash}
:::
"""


@pytest.mark.parametrize("verb", ["Tap", pytest.param("Click", marks=pytest.mark.full)])
def test_instructions_name_the_readers_gesture(page, live_site, verb):
    revisions.take_file(write_lesson("9.1", a=FIGURE))
    device = page.context.new_cdp_session(page)
    device.send("Emulation.setTouchEmulationEnabled", {"enabled": verb == "Tap"})
    page.goto(f"{live_site}/lessons/9.1/page/a/#lab-votes")
    expect(page.locator(".figure-hint")).to_contain_text(f"{verb} a server", timeout=30_000)
    expect(page.locator(".guide")).to_contain_text(f"{verb} n1, or {verb.lower()} n2. One click")
