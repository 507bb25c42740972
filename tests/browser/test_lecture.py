"""A lecture in two browsers."""

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.lab_page import log_in, player, scrub, until
from tests.lecture_hall import LESSON, lecture_with_people, publish_talk

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
ANSWER_MS = 20_000


def stop(page, number):
    page.locator("lab-run .player").focus()
    page.keyboard.press(str(number))
    page.keyboard.press("s")
    until(page, f"p.viewer.now.state.nodes.n{number}.status === 'down' && !p.clock.held")


def sees_the_same(student, presenter):
    run, t_us, seq = player(
        presenter, "[p.session.run, Math.floor(p.viewer.now.t_us), p.viewer.now.state.seq]"
    )
    place = f"p.session.run === '{run}' && p.viewer.now.t_us === {t_us}"
    place += f" && p.viewer.now.state.seq === {seq}"
    until(student, f"{place} && p.playback.here && !p.clock.playing")
    assert player(student, "p.viewer.now.state.nodes") == player(
        presenter, "p.viewer.now.state.nodes"
    )


def test_a_student_follows_branches_off_and_comes_back(live_site, page, new_context):
    lecture, ines, alice, _ = lecture_with_people()
    presenter, student, errors = page, new_context().new_page(), []

    def enter(one, user):
        one.on("pageerror", lambda error: errors.append(str(error)))
        log_in(one, live_site, user)
        one.goto(f"{live_site}/classes/{lecture.school_class_id}/lecture/")
        until(one, "p.playback.here")

    enter(presenter, ines)
    scrub(presenter, 5)
    enter(student, alice)
    sees_the_same(student, presenter)

    player(presenter, "(p.transport.setSpeed(2), p.transport.play())")
    until(student, "p.clock.playing && p.clock.speed === 2 && p.viewer.now.t_us > 5.5e6")
    player(presenter, "p.transport.pause()")
    stop(presenter, 1)
    sees_the_same(student, presenter)

    stop(student, 2)
    heat = presenter.locator(".lecture-heat")
    expect(heat).to_contain_text("Own branch: 1", timeout=ANSWER_MS)
    student.reload()
    until(student, f"p.session.run === '{alice.runs.get().pk}'")
    assert lecture.run.commands.count() == 1

    student.get_by_role("button", name="Back to the lecture").click()
    scrub(presenter, 3)
    stop(presenter, 3)
    assert ines.runs.count() == 2, "acting in the past makes a branch"
    sees_the_same(student, presenter)

    scrub(student, 1)
    expect(heat).to_contain_text("Looking around: 1", timeout=ANSWER_MS)
    presenter.get_by_role("button", name="End the lecture").click()
    expect(student.get_by_text("Nobody is presenting")).to_be_visible(timeout=ANSWER_MS)
    assert errors == []


def test_the_class_answers_a_drawn_question(live_site, page, new_context):
    lecture, ines, alice, _ = lecture_with_people()
    presenter, student = page, new_context(viewport={"width": 390, "height": 800}).new_page()
    for window, user in ((presenter, ines), (student, alice)):
        log_in(window, live_site, user)
        window.goto(f"{live_site}/classes/{lecture.school_class_id}/lecture/")
    presenter.get_by_text("Ask the class a question").click()
    presenter.locator("select[name=type]").select_option("single")
    presenter.get_by_role("button", name="Draw a question").click()
    presenter.get_by_role("button", name="Ask the class", exact=True).click()
    student.locator("#poll").get_by_role("radio").first.check()
    student.get_by_role("button", name="Send my answer").click()
    expect(presenter.get_by_text("1 student has answered.")).to_be_visible(timeout=ANSWER_MS)
    presenter.get_by_role("button", name="Show the answer").click()
    expect(student.get_by_text("Your answer is")).to_be_visible(timeout=ANSWER_MS)
    presenter.get_by_role("button", name="Close the question").click()
    expect(student.locator(".lecture-poll")).to_have_count(0, timeout=ANSWER_MS)


@pytest.mark.full
def test_a_clicker_takes_the_class_through_a_page(live_site, page, new_context):
    revisions.take_file(LESSON)
    lecture, ines, alice, _ = lecture_with_people()
    presenter, student, errors = page, new_context().new_page(), []
    for window, user in ((presenter, ines), (student, alice)):
        window.on("pageerror", lambda error: errors.append(str(error)))
        log_in(window, live_site, user)
    presenter.goto(f"{live_site}/lessons/9.1/page/elections/")
    presenter.get_by_role("button", name="Teach").click()
    presenter.get_by_role("button", name="Present").click()
    expect(presenter.get_by_text("You are presenting.")).to_be_visible(timeout=ANSWER_MS)
    presenter.keyboard.press("ArrowRight")
    student.goto(f"{live_site}/classes/{lecture.school_class_id}/lecture/")
    expect(student.get_by_role("figure")).to_contain_text("Majorities overlap", timeout=ANSWER_MS)

    presenter.keyboard.press("PageDown")
    until(presenter, "p.playback.here && p.clock.playing")
    expect(presenter.locator(".guide-strip")).to_contain_text("Who leads after a crash?")
    presenter.locator(".figure-pause").click()
    scrub(presenter, 2)
    sees_the_same(student, presenter)
    expect(student.locator("#poll")).to_contain_text("Another server")

    with presenter.expect_popup() as popup:
        presenter.keyboard.press("n")
    notes = popup.value
    expect(notes.locator("#notes-votes")).to_contain_text("Who leads", timeout=ANSWER_MS)
    notes.get_by_role("button", name="Skip slide").click()
    student.locator("[name=q1-value]").fill("1")
    student.get_by_role("button", name="Send my answer").click()
    expect(presenter.get_by_text("1 student has answered.")).to_be_visible(timeout=ANSWER_MS)
    presenter.keyboard.press("r")
    expect(student.get_by_text("Your answer is")).to_be_visible(timeout=ANSWER_MS)

    for _ in range(2):
        presenter.keyboard.press("PageUp")
    until(student, "p.playback.here && p.viewer.now.t_us === 2e6")
    assert presenter.evaluate("Boolean(document.fullscreenElement)")
    assert errors == []


MEASURE = """() => {
  const stage = document.querySelector(".slide");
  const scale = Number(stage.firstElementChild.style.getPropertyValue("--scale"));
  const texts = [...stage.querySelectorAll(".slide-text :is(p, td, pre)")];
  const diagram = stage.querySelector(".slide-diagram");
  const sizes = texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * scale);
  if (diagram) sizes.push(16 * diagram.getScreenCTM().a);
  const boxes = [...texts, diagram ?? stage].map((one) => one.getBoundingClientRect());
  const fits = boxes.every((box) => box.right <= innerWidth && box.bottom <= stage.clientHeight);
  return [Math.min(...sizes, 99), fits];
}"""


@pytest.mark.full
def test_a_clicker_shows_wide_and_tall_parts_legibly_and_then_imported_slides(live_site, page):
    publish_talk()
    _, ines, *_ = lecture_with_people()
    page.set_viewport_size({"width": 1280, "height": 720})
    log_in(page, live_site, ines)
    page.goto(f"{live_site}/lessons/9.2/page/stores/")
    page.get_by_role("button", name="Teach").click()
    page.get_by_role("button", name="Present").click()
    expect(page.get_by_text("You are presenting.")).to_be_visible(timeout=ANSWER_MS)
    page.keyboard.press("F5")
    page.wait_for_function("() => document.fullscreenElement")
    page.keyboard.press("q")
    expect(page.locator("#slide-code img")).to_be_visible()
    page.keyboard.press("PageDown")
    expect(page.locator("#slide-code img")).to_be_hidden()
    page.evaluate("() => document.exitFullscreen()")  # as Escape does where it cannot be kept
    while not page.locator(".slide-imported").count():
        size_px, fits = page.evaluate(MEASURE)
        assert size_px >= 18 and fits, page.locator(".slide").get_attribute("aria-label")
        shown = page.locator(".slides").get_attribute("data-id")
        page.keyboard.press("PageDown")
        expect(page.locator(".slides")).not_to_have_attribute("data-id", shown, timeout=ANSWER_MS)
    assert page.evaluate("Boolean(document.fullscreenElement)")
    box = page.locator(".slide-imported").bounding_box()
    assert box == {"x": 0, "y": 0, "width": 1280, "height": 720}
