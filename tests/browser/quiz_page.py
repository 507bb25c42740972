"""What a student does on the page of the small quiz."""

import re

from playwright.sync_api import expect

from academy.accounts.models import User
from lessons.models import Lesson
from lessons.publishing import revisions

LESSON = (
    '---\nid: "9.1"\ntitle: Votes\nlead: Who leads?\nminutes: 5\n---\n# Votes\n\n## One '
    "{#one}\n\nText.\n\n"
)


def edit_lesson(source):
    """As ines, because an exam follows only the edits of its class's staff."""
    lesson, ines = Lesson.objects.get(number="9.1"), User.objects.get(username="ines")
    revisions.publish_edit(lesson, source, author=ines, base=lesson.published.n)


def begin(page, live_site):
    page.goto(f"{live_site}/quizzes/check-9-1/")
    page.get_by_role("button", name=re.compile("attempt")).click()
    expect(page).to_have_url(re.compile("/attempts/"))


def answer_all(page):
    page.get_by_label("Three", exact=True).check()
    page.get_by_label("One vote a term").check()
    page.get_by_label("Majorities overlap").check()
    page.locator("#q3").get_by_role("textbox").fill("150")
    page.locator("#q4").get_by_role("textbox").fill("Majority")
    for left, right in (("Raft", "A log"), ("Hashing", "Keys")):
        page.locator("#q5").get_by_label(left).select_option(label=right)
    order(page, "q6", ["append", "store", "commit"])
    order(page, "q7", ["send", "receive", "wait"])


def order(page, name, wanted):
    """By the buttons: each step up until it stands where it belongs."""
    for place, step in enumerate(wanted):
        row = page.locator(f"#{name} li.place").filter(
            has=page.locator(f"[id='{name}-words-{step}']")
        )
        for _ in range(len(wanted)):
            if row.evaluate("(li) => [...li.parentNode.children].indexOf(li)") <= place:
                break
            row.get_by_role("button", name=re.compile("Up")).click()
    keep = page.locator(f"#{name} [data-order-keep]")
    if keep.is_visible():
        keep.click()


def cut_off(page):
    """Unlike a route, this also stops the request that the page sends as it is closed."""
    page.evaluate("() => { window.fetch = () => Promise.reject(new TypeError()); }")


def saved(page):
    expect(page.locator("[data-said]")).to_have_text("All saved")
