"""An exam in a room, from the students' devices and from Live."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.rooms import codes
from tests import studio_cases
from tests.browser.axe import in_the_dark, violations
from tests.browser.quiz_page import LESSON, cut_off, edit_lesson, saved
from tests.exercise_cases import question
from tests.lab_page import log_in
from tests.quiz_source import ELECT, quiz_of
from tests.web.rooms.room_steps import locate

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def open_device(new_context, live_site, scheduled):
    QuizSchedule.objects.update(mode="room")
    errors = []

    def open_as(name, path="/quizzes/check-9-1/"):
        page = new_context().new_page()
        page.on("pageerror", lambda error: errors.append(str(error)))
        log_in(page, live_site, User.objects.get(username=name))
        page.goto(live_site + path)
        return page

    yield open_as
    assert errors == []


def type_code(page, code):
    page.get_by_label("Code shown in the room").fill(code)
    page.keyboard.press("Enter")
    expect(page.get_by_role("region", name="Clock")).to_contain_text("left")


def test_an_answer_from_a_failed_laptop_is_accepted_on_live(open_device, scheduled):
    live, laptop = open_device("ines", locate(scheduled)), open_device("alice")
    with live.expect_popup() as projector:
        live.get_by_role("link", name="Show the code").click()
    code = projector.value.locator("[data-code]").inner_text()
    type_code(laptop, code)
    laptop.get_by_label("Three", exact=True).check()
    saved(laptop)
    cut_off(laptop)
    laptop.locator("#q4").get_by_role("textbox").fill("majority")
    phone = open_device("alice", "/")
    type_code(phone, code)
    expect(phone.get_by_label("Three", exact=True)).to_be_checked()
    laptop.on("dialog", lambda dialog: dialog.accept())
    laptop.reload()
    expect(laptop.get_by_role("heading")).to_contain_text("open on another device")

    row = live.get_by_role("row", name="alice")
    row.get_by_role("link", name="Review").click()
    live.get_by_label("Accept it for question 4").check()
    assert violations(live, "review") == []
    live.get_by_role("button", name="Save the decision").click()
    expect(row).to_contain_text("2 of 7")
    expect(row.get_by_role("link", name="Actions for alice")).to_be_focused()
    assert violations(live, "live") + in_the_dark(live, "live") == []
    live.get_by_role("link", name="Add time for all").click()
    live.get_by_label("Extra minutes").fill("30")
    live.keyboard.press("Enter")
    expect(phone.get_by_role("region", name="Clock")).to_contain_text("1:2")
    live.get_by_role("button", name="not begun").click()
    expect(row).to_be_hidden()

    type_code(laptop, code)
    expect(laptop.locator("#q4").get_by_role("textbox")).to_have_value("majority")
    expect(phone.get_by_role("heading", level=1)).to_contain_text("open on another device")


@pytest.mark.full
def test_the_hold_leaves_a_lab_an_editor_and_a_board_working(open_device, scheduled):
    edit_lesson(LESSON + quiz_of(ELECT, question(), studio_cases.QUESTION))
    page, refused = open_device("alice"), []
    page.on("response", lambda reply: reply.status == 423 and refused.append(reply.url))
    type_code(page, codes.derive_code(scheduled, None))
    address = page.url
    page.goto(f"{address}1/lab/")
    with page.expect_websocket(lambda socket: "/ws/runs/" in socket.url) as opened:
        page.get_by_role("button", name="Start").click()
    opened.value.wait_for_event("framereceived")
    for place in ("2/code/", "3/design/"):
        page.goto(address + place)
        expect(page.get_by_role("region", name="Clock")).to_contain_text("left")
        assert page.url != address
    assert refused == [] and Attempt.objects.get().device
