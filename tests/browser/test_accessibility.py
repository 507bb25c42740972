"""Accessibility that axe cannot see: announcements, focus, translation and forced colours."""

import re

import pytest
from django.template.loader import render_to_string
from playwright.sync_api import expect

from tests.browser.quiz_page import begin, saved

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LISTEN = """(region) => {
  window.heard = [];
  new MutationObserver(() => heard.push(region.textContent)).observe(region, { childList: true });
}"""
COVER_TOP = """() => {
  const bar = document.body.appendChild(document.createElement("div"));
  bar.style.cssText = "position: fixed; inset: 0 0 60%; z-index: 99";
  document.querySelector("main").style.paddingBlock = "100vh";
  document.querySelector("#part").scrollIntoView({ behavior: "instant" });
}"""
MORPH = """async (html) => {
  const { morph } = await import("/static/js/editor/morph.js");
  const [shown, fresh] = [document.querySelector("#part"), document.createElement("p")];
  fresh.innerHTML = html;
  morph(shown, fresh);
}"""
POLL = """(part) => {
  htmx.trigger(part, "poll");
  return part.classList.contains("htmx-request");
}"""


@pytest.mark.full
@pytest.mark.usefixtures("alice")
def test_a_quiz_announces_an_outage_once_and_keeps_its_translation(page, live_site):
    begin(page, live_site)
    status, count = page.locator("[data-said] [aria-live]"), page.locator("[data-count]")
    field = page.locator("#q4").get_by_role("textbox")
    status.evaluate(LISTEN)
    field.fill("Major")
    saved(page)
    count.evaluate("(count) => { count.textContent = '1 von 7' }")
    page.route("**/drafts/", lambda route: route.abort())
    field.fill("Majori")
    expect(status).to_contain_text("not responding")
    field.fill("Majority")
    page.unroute("**/drafts/")
    expect(status).to_have_text("All saved", timeout=30_000)
    assert page.evaluate("heard")[1:] == ["All saved"]
    expect(count).to_have_text("1 von 7")


@pytest.mark.usefixtures("alice")
def test_a_timed_quiz_says_its_time_and_each_question_once(page, live_site):
    begin(page, live_site)
    clock = page.get_by_role("region", name="Clock")
    expect(clock).to_contain_text("minutes left")
    assert re.search(r": 5\d minutes left\. Press Alt\+T", clock.aria_snapshot())
    assert not re.search(r"\d:\d", clock.aria_snapshot())
    tree = page.locator("main").aria_snapshot()
    assert re.search(r'heading "Question 1 ?, +1 point"', tree)
    assert 'group "How many votes' in tree and '"Answer"' not in tree
    assert "- status" not in tree

    field = page.locator("#q4").get_by_role("textbox")
    expect(field).to_have_accessible_name(page.locator("#q4-prompt").inner_text())
    own_type = '<input id="own" aria-label="Answer" data-asked-by="q4-prompt">'
    page.evaluate("(html) => document.body.insertAdjacentHTML('beforeend', html)", own_type)
    field.focus()
    expect(page.locator("#own")).to_have_accessible_name(page.locator("#q4-prompt").inner_text())
    page.keyboard.press("Alt+t")
    expect(clock.locator("[aria-live]")).to_have_text(re.compile(r"^5\d minutes.* left\.$"))
    expect(field).to_be_focused()


def swap_in(page, html):
    page.route("**/part/", lambda route: route.fulfill(body=f'<p id="part">{html}</p>'), times=1)
    page.evaluate("htmx.ajax('GET', '/part/', {target: '#part', swap: 'outerHTML settle:0ms'})")


def test_the_focus_stays_in_sight_and_in_place_and_new_code_is_not_translated(page, served):
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{served}/accounts/login/")
    page.locator("h1").evaluate("(heading) => { heading.id = 'part' }")
    swap_in(page, "<button>Run</button><button>Cancel</button>")
    page.evaluate(COVER_TOP)
    page.get_by_role("button", name="Run").press("Tab")
    page.wait_for_function(
        "() => document.activeElement.getBoundingClientRect().top > 0.4 * innerHeight"
    )
    swap_in(page, "Running <button>Cancel</button>")
    expect(page.get_by_role("button", name="Cancel")).to_be_focused()
    swap_in(page, "<code>send</code> failed")
    expect(page.locator("#part")).to_be_focused()
    expect(page.locator("#part code")).to_have_attribute("translate", "no")


@pytest.mark.full
def test_node_names_in_prose_are_not_translated_and_a_preview_ignores_the_marks(page, served):
    page.goto(f"{served}/accounts/login/")
    page.locator("h1").evaluate("(heading) => { heading.id = 'part' }")
    sentence = "n1 asks shard-2 and auth-eu for a well-known p99."
    swap_in(page, html := f'<span class="prose">{sentence}</span>')
    page.evaluate(MORPH, html)
    expect(page.locator("#part [translate=no]")).to_have_text(["n1", "shard-2", "auth-eu"])
    expect(page.locator("#part")).to_have_text(sentence)


@pytest.mark.full
def test_a_paused_part_holds_its_request_until_it_is_resumed(page, served):
    page.goto(f"{served}/accounts/login/")
    page.locator("h1").evaluate("(heading) => { heading.id = 'part' }")
    button = render_to_string("parts/pause_updates.html", {"key": 1})
    page.route("**/news/", lambda route: route.fulfill(body=f"News {button}"))
    swap_in(page, f'<span hx-get="/news/" hx-trigger="poll">{button}</span>')
    part = page.locator("#part > span")
    page.get_by_role("button", name="Pause updates").press("Enter")
    assert not part.evaluate(POLL)
    page.get_by_role("button", name="Resume updates").press("Enter")
    expect(part).to_contain_text("News")
    expect(page.get_by_role("button", name="Pause updates")).to_be_focused()


def test_a_refused_form_comes_back_with_the_focus_on_its_mistake(page, served):
    page.goto(f"{served}/accounts/signup/")
    for field in page.locator("main input[required]").all():
        field.fill("two words, 93")
    page.get_by_role("button", name="Sign up").click()
    expect(page.locator("[name=username][aria-invalid=true]")).to_be_focused()


@pytest.mark.full
def test_only_an_old_browser_is_told_to_update(page, served):
    page.goto(f"{served}/accounts/login/")
    expect(page.get_by_text("too old")).to_have_count(0)
    page.add_init_script("delete Map.groupBy")
    page.reload()
    expect(page.get_by_text("too old")).to_contain_text("Safari 17.4")


def test_the_main_button_stands_out_in_forced_colours(page, served):
    page.emulate_media(forced_colors="active")
    page.goto(f"{served}/accounts/login/")
    expect(page.locator("main .button.primary").first).to_have_css("border-top-width", "3px")
