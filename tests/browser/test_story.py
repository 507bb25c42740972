"""The main story on the whole site: a real browser, server, worker, PostgreSQL and Redis."""

import re

import pytest
from playwright.sync_api import expect

from labs.models import Run
from labs.pages import bundles
from lessons.course import embeds
from tests.course import address_of
from tests.lab_page import drag, player, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

LEADER = (
    "Object.values(p.viewer.now.state.nodes)"
    ".find((n) => n.status === 'up' && n.state.role === 'leader')"
)


@pytest.fixture
def lesson(page, live_site):
    """Lesson 8.5, as a visitor without an account comes to it from the home page."""
    said = []
    page.on("pageerror", lambda error: said.append(str(error)))
    page.on(
        "console", lambda message: said.append(message.text) if message.type == "error" else None
    )
    page.goto(live_site)
    page.get_by_role("button", name="Try without an account").first.click()
    expect(page).to_have_url(re.compile(r"/lessons/8\.0/page/"))
    page.goto(live_site + address_of("8.5", "lab-raft-first"))
    until(page, "true")
    page.locator("lab-run").first.scroll_into_view_if_needed()  # out of sight nothing runs
    yield page
    assert said == []


def test_a_page_loads_the_bundle_instead_of_its_modules(lesson):
    player(lesson, "void p.openWorkbench()")  # which imports from the bundle
    expect(lesson.locator("lab-run.whole")).to_be_visible()
    loaded = lesson.evaluate("() => performance.getEntriesByType('resource').map((e) => e.name)")
    names = {re.sub(r"\.[0-9a-f]{12}", "", url.partition("/static/")[2]) for url in loaded}
    assert bundles.SCRIPT in names and not names & bundles.list_modules()


@pytest.mark.full
def test_a_large_poster_is_fetched_and_shown_without_a_run(page, live_site, monkeypatch):
    monkeypatch.setattr(embeds, "INLINE_POSTER_BYTES_MAX", 0)
    html = page.goto(live_site + address_of("8.5", "lab-raft-first")).text()
    assert 'data-part="poster"' not in html
    until(page, "p.view.isDrawn")
    assert not Run.objects.exists()


def stop_the_leader(page):
    """By a click in the figure, once somebody leads. Gives the old leader and its term."""
    # Taking part first: until then the poster starts over, and a step may fall on the very moment
    # in which somebody is elected.
    player(page, "void (p.viewer.engage(), (p.clock.speed = 1), p.transport.play())")
    until(page, LEADER)
    led_us = player(page, "p.viewer.now.t_us")
    # so that a moment before the stop somebody leads
    until(page, f"p.viewer.now.t_us > {led_us + 100_000} && {LEADER}")
    leader = player(page, f"{LEADER}.id")
    page.locator(f'.target[data-target="node {leader}"]').first.click()
    until(
        page,
        "p.session.status === 'live' && Object.values(p.viewer.now.state.nodes).some((n) => "
        "n.status === "
        "'down')",
    )
    return player(
        page,
        "(() => "
        "{ const n = Object.values(p.viewer.now.state.nodes).find((n) => n.status === 'down'); "
        "return [n.id, n.state.term]; })()",
    )


def to_the_workbench(page):
    player(page, "void p.transport.pause()")  # a click could follow the guide's own pause
    page.get_by_role("button", name="More", exact=True).first.click()
    page.get_by_role("button", name="Open in the workbench").first.click()
    until(page, "p.view.cluster?.plan")


@pytest.mark.quick
def test_a_visitor_stops_the_leader_and_watches_the_next_election(lesson):
    stopped, term = stop_the_leader(lesson)
    until(lesson, f"{LEADER}?.state.term > {term}")
    new_leader = player(lesson, f"{LEADER}.id")
    assert new_leader != stopped
    expect(lesson.locator(".figure-picture").first).to_contain_text(f"{stopped}stopped")
    run = Run.objects.get()
    assert run.owner.is_guest
    assert [c.action for c in run.commands.all()] == ["crash"]


@pytest.mark.full
def test_scrubbing_back_shows_the_old_leader_and_a_reload_is_at_the_same_run(lesson):
    stopped, term = stop_the_leader(lesson)
    until(lesson, f"{LEADER}?.state.term > {term}")
    to_the_workbench(lesson)
    command = Run.objects.get().commands.get()
    ms = command.at_us // 1000 - 40  # the thumb moves in steps; somebody had led for 100 ms
    drag(lesson, ms)
    until(lesson, f"p.viewer.now.t_us < {command.at_us} && {LEADER}?.id === '{stopped}'")
    moment = player(lesson, "p.viewer.now.t_us")
    lesson.get_by_role("button", name="Back to the figure").click()
    lesson.reload()
    until(
        lesson,
        f"p.session.status === 'live' && p.viewer.now.t_us === {moment} && {LEADER}?.id === "
        f"'{stopped}'",
    )
    assert Run.objects.count() == 1


def test_acting_in_the_past_makes_a_branch_and_the_first_run_stays(lesson):
    _, term = stop_the_leader(lesson)
    first = Run.objects.get()
    at_us = first.commands.get().at_us
    until(lesson, f"{LEADER}?.state.term > {term}")  # the guide pauses there
    to_the_workbench(lesson)
    drag(lesson, at_us // 1000 - 50)
    until(lesson, f"p.viewer.now.t_us < {at_us}")
    player(lesson, "p.drive({ step: 'isolate-leader' })")
    expect(lesson.locator("lab-run").get_by_text("new try").first).to_be_visible()
    branch = Run.objects.exclude(pk=first.pk).get()
    assert branch.parent == first
    assert [c.action for c in first.commands.all()] == ["crash"]
    assert [c.action for c in branch.commands.all()] == ["partition"]


@pytest.mark.full
def test_the_keyboard_alone_stops_a_node(lesson):
    until(lesson, LEADER)
    lesson.locator('.target[data-target="node n2"]').first.press("Enter")
    until(lesson, "p.viewer.now.state.nodes.n2.status === 'down'")
    assert Run.objects.get().commands.get().action == "crash"


@pytest.mark.full
@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/lessons/8.5/",
        address_of("8.5", "lab-raft-first"),
        "/labs/raft/",
        "/accounts/login/",
        "/accounts/signup/",
        "/nothing/",
    ],
)
def test_no_page_is_wider_than_a_phone(page, live_site, path):
    page.set_viewport_size({"width": 360, "height": 780})
    page.goto(live_site + path)
    assert page.evaluate("document.documentElement.scrollWidth") <= 360
