"""A lab outside the checkout brings its own pictures and card, and the site serves nothing else."""

import sys
from dataclasses import replace
from urllib.request import urlopen

import pytest
from django.contrib.staticfiles import finders
from django.templatetags.static import static
from playwright.sync_api import expect

from academy.operations.lab_start import copy_starter
from labs import catalog, releases
from labs.pages import cards, pictures
from labs.parts.servers.occupancy import OCCUPANCY_ROWS
from tests.player.figure_page import figure_html, open_figure

CACHES = (
    catalog._found,
    pictures.list_lab_folders,
    pictures.find_picture,
    cards.listings,
    cards.read_lab_drawing,
)
PICTURE = """import { definePicture, text } from "/static/player/drawing.js";
import { WORD } from "./words.js";

export default definePicture((scene, view) => {
  text(scene, 80, 20, `${WORD} %s`);
  return 40;
});
"""


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """The labs `north` and `south`, whose pictures have the same name. Returns the first's folder."""
    for name in ("north", "south"):
        (tmp_path / name).mkdir()
        copy_starter(tmp_path / name)
        (tmp_path / name / "pictures/overview.js").write_text(PICTURE % "picture")
        (tmp_path / name / "pictures/words.js").write_text(f'export const WORD = "{name}";')
    monkeypatch.setattr(catalog, "__path__", [*catalog.__path__, str(tmp_path)])
    for cached in CACHES:
        cached.cache_clear()
    yield tmp_path / "north"
    for cached in CACHES:
        cached.cache_clear()
    for name in list(sys.modules):
        if name.startswith(("labs.catalog.north", "labs.catalog.south")):
            del sys.modules[name]


def get_figure(slug):
    return catalog.find(slug).info()["figures"][0]


def test_two_labs_on_one_page_each_draw_their_own_picture(stage, folder):
    both = "".join(figure_html(stage, slug, get_figure(slug), None) for slug in ("north", "south"))
    stage.open(get_figure("south")["scenario"], around=both)
    expect(stage.page.locator(".figure-picture")).to_have_text(["north picture", "south picture"])


@pytest.mark.slow
def test_a_picture_that_cannot_be_loaded_says_so_in_its_place(stage, folder):
    (folder / "pictures/overview.js").write_text("export const draw = () => 40;")
    figure = get_figure("north")
    stage.open(figure["scenario"], around=figure_html(stage, "north", figure, None))
    expect(stage.page.get_by_role("alert")).to_contain_text("overview.js could not be loaded")
    assert "export default definePicture" in stage.errors.pop()


@pytest.mark.slow
def test_a_picture_that_throws_says_so_below_the_figure(stage, folder):
    (folder / "pictures/overview.js").write_text(PICTURE % "${view.nodes.monitor}")
    figure = get_figure("north")
    stage.open(figure["scenario"], around=figure_html(stage, "north", figure, None))
    expect(stage.page.locator(".figure-notice")).to_contain_text("overview.js failed. Cannot read")
    stage.page.goto("about:blank")
    assert all("monitor" in str(error) for error in stage.errors)
    stage.errors.clear()


@pytest.mark.slow
def test_reading_a_field_that_no_node_has_fails_a_test(stage, folder):
    (folder / "pictures/overview.js").write_text(PICTURE % "${view.state.nodes.monitor.state.age}")
    open_figure(stage, "north", get_figure("north"))
    assert stage.errors.pop() == 'No node has a value for the field "age".'


@pytest.mark.django_db
def test_the_site_serves_a_picture_with_hashed_imports_and_notices_an_edit(client, folder):
    address = "/labs/north/pictures/overview.js"
    first = client.get(address)
    assert first["Content-Type"].startswith("text/javascript")
    assert static("player/drawing.js") in first.text and "/drawing.js" not in first.text
    assert client.get(address, headers={"If-None-Match": first["ETag"]}).status_code == 304
    (folder / "pictures/overview.js").write_text(PICTURE % "edited")
    assert "edited" in client.get(address, headers={"If-None-Match": first["ETag"]}).text


@pytest.mark.django_db
def test_no_other_file_of_a_lab_is_served(client, folder):
    (folder / "solution.js").write_text("")
    (folder / "pictures/notes.py").write_text("")
    for name in ("notes.py", "../solution.js", "..%2Fsolution.js", "../nodes.py", "gone.js"):
        assert client.get(f"/labs/north/pictures/{name}").status_code == 404, name
    assert client.get("/labs/nowhere/pictures/overview.js").status_code == 404
    assert finders.find("labs/catalog/raft/pictures/election.js")
    for name in ("lab.py", "card.yaml", "pictures/../lab.py"):
        assert not finders.find(f"labs/catalog/raft/{name}"), name
    collected = [name for finder in finders.get_finders() for name, _ in finder.list([])]
    of_labs = [name for name in collected if name.startswith("labs/")]
    assert of_labs and all("/pictures/" in name and name.endswith(".js") for name in of_labs)


def test_a_collected_picture_imports_hashed_names(served):
    with urlopen(served + static("labs/catalog/locks/pictures/lock.js")) as response:
        source = response.read().decode()
    assert static("player/drawing.js") in source and '"./lease.js"' not in source


@pytest.mark.django_db
def test_the_gallery_shows_a_labs_own_card_or_the_default(client, folder):
    (folder / "card.yaml").write_text("minutes: 7")
    (folder / "card.svg").write_text('<?xml version="1.0"?>\n<svg><text>Compass</text></svg>')
    north, south = client.get("/practice/labs/").text.split('<li class="gallery-card">')[-2:]
    assert '"true"><svg><text>Compass</text></svg>' in north and "7 min" in north
    assert cards.find_drawing("lab", "nowhere") in south and "30 min" in south


def test_a_lab_can_borrow_a_picture_with_its_constants(folder):
    borrowed = pictures.find_picture("north", "election")
    assert borrowed.module == "labs/catalog/raft/pictures/election.js"
    assert borrowed.lab is catalog.find("raft")


@pytest.mark.slow
def test_an_archived_lab_is_drawn_with_the_names_of_the_installed_one(folder, monkeypatch):
    installed = replace(catalog.find("capacity"), rows=OCCUPANCY_ROWS, constants={"workers": 4})
    monkeypatch.setitem(
        pictures.list_lab_folders(), "capacity", (installed, catalog.folder("capacity"))
    )
    release = next(one for one in reversed(releases.shipped()) if "capacity" in one.labs)
    archived = release.lab("capacity")
    figure = archived.info()["figures"][0]
    described = pictures.describe_figure(archived, figure)
    assert finders.find(described["module"]) and described["constants"] == {"workers": 4}
    assert described["rows"]["queued"]["list"]["row"] == ["kind", "came_us"]
