"""A figure leaves the site as a picture, a film or a link, under the site's own content policy."""

import base64
import re

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.course import address_of
from tests.lab_page import player, scrub, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

# In a page without a content policy, because the site's allows no video from memory.
# "seeked" can come while the video still shows its old frame, so this waits for the frame itself.
PLAY = """async (data) => {
  const video = document.createElement("video");
  const waitForFrame = (from_s) => new Promise((resolve, reject) => {
    const check = (_, { mediaTime }) =>
      mediaTime >= from_s ? resolve() : video.requestVideoFrameCallback(check);
    video.requestVideoFrameCallback(check);
    video.onerror = () => reject(new Error(video.error.message));
  });
  const readPixels = () => {
    const context = new OffscreenCanvas(200, 100).getContext("2d");
    context.drawImage(video, 0, 0, 200, 100);
    return [...context.getImageData(0, 0, 200, 100).data];
  };
  video.src = `data:video/mp4;base64,${data}`;
  await waitForFrame(0);
  const frames = [readPixels()];
  video.currentTime = video.duration - 0.01;
  await waitForFrame(video.duration - 0.1);
  frames.push(readPixels());
  const changed = frames[0].filter((value, i) => Math.abs(value - frames[1][i]) > 30).length;
  return { length_s: video.duration, corner: frames[1].slice(0, 3), changed };
}"""


@pytest.fixture
def reader(page, worker):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    page.on("console", lambda said: said.type == "error" and errors.append(said.text))
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.emulate_media(color_scheme="dark")
    yield page
    assert errors == []


def press(page, name):
    page.locator("lab-run").first.get_by_role("button", name=name, exact=True).click()


def save(page, name):
    with page.expect_download(timeout=120_000) as saved:
        press(page, name)
    return saved.value.path()


def save_film(page):
    data = base64.b64encode(save(page, "Save film").read_bytes()).decode()
    with page.context.new_page() as blank:
        return blank.evaluate(PLAY, data)


def copy_link(page):
    press(page, "Copy link")
    expect(page.locator(".export-status")).to_have_text("Link copied.")
    return page.evaluate("() => navigator.clipboard.readText()")


def stop_at(page, moment_s):
    player(page, "p.transport.pause()")
    scrub(page, moment_s)


@pytest.mark.full
def test_a_reader_of_a_dark_page_takes_a_light_picture_a_film_and_a_link(reader, served):
    address = f"{served}/labs/caching/?figure=eviction"
    reader.goto(address)
    until(reader, "p.view.isDrawn")
    stop_at(reader, 1.2 * player(reader, "p.clock.speed"))
    assert "/export/" not in str(
        reader.evaluate("() => performance.getEntries().map((e) => e.name)")
    )
    press(reader, "More")

    picture = Image.open(save(reader, "Save picture")).convert("RGB")
    assert picture.width > 1500 and picture.getpixel((2, 2)) == (255, 255, 255)
    colours = {colour for _, colour in picture.getcolors(2**24)}
    assert (0xE0, 0xF0, 0xF8) in colours, "The cache's entries have the light theme's tint."

    press(reader, "Copy picture")
    expect(reader.locator(".export-status")).to_contain_text("Picture copied")
    assert reader.evaluate("async () => (await navigator.clipboard.read())[0].types") == [
        "image/png"
    ]

    film = save_film(reader)
    assert film["length_s"] == pytest.approx(2.24)  # 31 frames, and the last for one more second
    assert min(film["corner"]) > 250 and film["changed"] > 50
    assert copy_link(reader) == address


@pytest.mark.full
def test_a_film_spans_a_new_run_and_can_be_cancelled(reader, served):
    reader.goto(f"{served}/labs/sharding/?figure=ring")
    until(reader, "p.view.isDrawn")
    speed = player(reader, "p.clock.speed")
    stop_at(reader, 0)
    press(reader, "More")
    press(reader, "Save film")
    expect(reader.locator(".export-status")).to_contain_text("nothing to film yet")
    stop_at(reader, 5 * speed)
    reader.get_by_role("radio").last.check()
    until(reader, "p.session.greeted && p.session.earlier.length")
    stop_at(reader, 2 * speed)

    downloads = []
    reader.on("download", lambda download: downloads.append(download))
    press(reader, "Save film")
    expect(reader.get_by_role("progressbar", name="Film")).to_have_attribute(
        "value", re.compile(".")
    )
    reader.get_by_role("button", name="Cancel film").press("Enter")
    expect(reader.locator(".export-status")).to_have_text("The film was cancelled.")

    assert save_film(reader)["length_s"] == pytest.approx(3 + 2 + 1, abs=0.1)
    assert len(downloads) == 1


@pytest.mark.full
@pytest.mark.parametrize("kind", ["lesson", "free play", "recording"])
def test_each_kind_of_figure_has_the_menu_and_its_link_leads_back(reader, live_site, kind):
    address = {
        "lesson": address_of("8.5", "lab-raft-first"),
        "free play": "/labs/raft/?play=free-play",
        "recording": "/labs/etcd/?figure=quorum",
    }[kind]
    reader.goto(live_site + address)
    until(reader, "(p.view.freePlay?.exhibit ?? p.view).moment")
    press(reader, "More")
    assert Image.open(save(reader, "Save picture")).width > 1500
    assert copy_link(reader) == live_site + address
