"""What an exported picture contains, and a site without HTTPS, which the stage is.

tests/browser/test_export.py has the files, the clipboard and the links on the whole site.
"""

import re

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from tests.lab_page import player
from tests.player.figure_cases import FIGURES
from tests.player.figure_page import open_figure
from tests.tiers import covering_labs

pytestmark = pytest.mark.slow

HINT = re.compile(r"\b(drag|tap|press|swipe|pick|click an?)\b|◂|undefined|NaN", re.IGNORECASE)
LIST_WORDS = """async () => {
  const p = document.querySelector("lab-run");
  const { Sheet } = await import("/static/player/export/sheet.js");
  const { moment } = p.view;
  const source = { exhibit: p.view, moment, scenario: p.runs.scenario, site: "Night School" };
  const sheet = await Sheet.open(source);
  const words = [];
  sheet.context.fillText = (text) => words.push(text);
  sheet.fit(sheet.measure(moment), 100);
  sheet.draw(moment, {});
  sheet.close();
  return words;
}"""


def find_figure(slug, name):
    return next(one for one in find(slug).info()["figures"] if one["name"] == name)


@pytest.mark.full
@pytest.mark.parametrize(("slug", "figure"), covering_labs(FIGURES))
def test_a_picture_names_its_figure_and_site_and_has_no_hints(engine_reader, slug, figure):
    engine_reader.open(slug, figure)
    engine_reader.advance(500_000)
    words = engine_reader.page.evaluate(LIST_WORDS)
    assert words[0] == figure["title"] and words[-1].endswith(" · Night School")
    assert [text for text in words if HINT.search(text)] == []


@pytest.mark.full
def test_a_picture_has_the_numbers_and_settings_of_its_moment(engine_reader):
    figure = find_figure("caching", "eviction")
    engine_reader.open("caching", figure)
    player(engine_reader.page, "p.viewer.engage()")
    policy = figure["controls"][0]
    engine_reader.operate(policy, 1)
    engine_reader.advance(3_000_000)
    words = "|".join(engine_reader.page.evaluate(LIST_WORDS))
    assert f"{policy['label']}: |{policy['options'][1]['label']}|" in words
    assert re.search(r"Hit ratio\|\d+\| %", words)


def test_without_https_the_menu_saves_a_picture_and_explains_the_rest(stage):
    page = open_figure(stage, "raft", find_figure("raft", "islands"), export_url="/labs/raft/")
    page.get_by_role("button", name="More").click()
    status = page.locator(".export-status")
    for name, words in ("Copy picture", "Use Save picture"), ("Save film", "with HTTPS"):
        page.get_by_role("button", name=name).click()
        expect(status).to_contain_text(words)
    with page.expect_download() as saved:
        page.get_by_role("button", name="Save picture").click()
    assert saved.value.suggested_filename == "raft-islands.png"
    page.get_by_role("button", name="Copy link").click()
    expect(status.get_by_label("Link")).to_have_value(f"{stage.origin}/#lab-raft-first")


def test_a_page_that_does_not_allow_it_offers_and_loads_nothing(stage, requested):
    page = open_figure(stage, "raft", find_figure("raft", "islands"))
    page.get_by_role("button", name="More").click()
    page.get_by_role("button", name="Open in the workbench").click()
    expect(page.locator(".task-bar")).to_be_visible()
    expect(page.get_by_role("button", name="More")).to_have_count(0)
    assert [url for url in requested if "/export/" in url] == []
