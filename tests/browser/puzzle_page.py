"""Plays on a puzzle's board."""

from playwright.sync_api import expect

WAIT_MS = 30_000


def make_move(page, text):
    button = page.locator(f'.puzzle-picture [data-text="{text}"]').first
    if not button.is_visible():
        owner = page.locator(f'.puzzle-picture [data-name="{button.get_attribute("data-owner")}"]')
        owner.click(position={"x": 12, "y": 12})
    button.click()
    expect(page.locator(".puzzle-picture[aria-busy=true]")).to_have_count(0, timeout=WAIT_MS)
