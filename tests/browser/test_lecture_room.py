"""A prediction and a round of peer instruction, with only a clicker's two keys."""

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.lab_page import log_in, until
from tests.lecture_hall import LESSON, lecture_with_people

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
STEPS = """[Stop the leader](lab:first#crash-leader). {see: crash then 0.1s}

   It is down.
2. Start it again. {goal} {see: restart}
"""
IS_DOWN = "Object.values(p.viewer.now.state.nodes).some((node) => node.status === 'down')"


class Room:
    def __init__(self, site, projector, phone):
        revisions.take_file(LESSON.replace("Stop the leader. {see: crash}\n", STEPS))
        lecture, ines, alice, _ = lecture_with_people()
        self.projector, self.phone, self.errors = projector, phone, []
        for window, user in ((projector, ines), (phone, alice)):
            window.on("pageerror", lambda error: self.errors.append(str(error)))
            log_in(window, site, user)
        projector.goto(f"{site}/lessons/9.1/page/elections/")
        projector.get_by_role("button", name="Teach").click()
        projector.get_by_role("button", name="Present").click()
        expect(projector.get_by_role("img", name="QR code")).to_be_visible()
        phone.goto(f"{site}/classes/{lecture.school_class_id}/lecture/")
        with projector.expect_popup() as popup:
            projector.keyboard.press("n")
        self.notes = popup.value
        self.expect_prompt("the next slide")

    def press(self, key, stage=None):
        self.notes.keyboard.press(key)
        for window in (self.projector, self.phone) if stage else ():
            expect(window.locator(".lecture-poll")).to_have_attribute("data-stage", stage)

    def expect_prompt(self, words):
        expect(self.notes.locator("#notes-prompt")).to_contain_text(words)
        expect(self.projector.locator(".slides")).not_to_contain_text(words)

    def vote(self, choice):
        self.phone.get_by_role("radio", name=choice).check()
        self.phone.get_by_role("button", name="Send my answer").click()

    def expect_vote(self):
        expect(self.projector.get_by_text("1 student has answered.")).to_be_visible()


@pytest.fixture
def room(live_site, page, new_context):
    room = Room(live_site, page, new_context(viewport={"width": 390, "height": 800}).new_page())
    yield room
    assert room.errors == []


@pytest.mark.full
def test_the_room_predicts_votes_again_and_sees_the_figure_answer(room):
    room.press("3")
    room.press("Enter", "open")
    room.press("PageDown")
    room.expect_prompt("Nobody has voted")
    room.press("PageUp")
    room.expect_prompt("The vote is open")
    room.phone.context.set_offline(True)
    room.vote("Nobody")
    expect(room.phone.get_by_text("Not sent yet")).to_be_visible()
    room.phone.context.set_offline(False)
    room.expect_vote()
    room.press("PageDown", "totals")
    room.press("PageDown", "again")
    room.vote("Another server")
    room.expect_vote()
    room.press("PageDown", "locked")
    room.expect_prompt("make the step")
    room.press("PageDown", "revealed")
    expect(room.phone.get_by_text("Your answer is right")).to_be_visible()
    until(room.phone, IS_DOWN)

    room.press("PageDown")
    room.expect_prompt("needs a hand")
    room.press("PageUp", "revealed")
    room.press("PageUp", "locked")
    for window in (room.projector, room.phone):
        until(window, f"!{IS_DOWN}")
    room.press("PageUp", "again")


@pytest.mark.full
def test_one_key_asks_an_unplanned_question_and_the_notes_can_restore_full_screen(room):
    room.press("f")
    room.projector.wait_for_function("() => document.fullscreenElement")
    room.press("a", "open")
    room.vote("C")
    room.expect_vote()
    room.press("PageDown", "totals")
    room.press("a")
    expect(room.phone.locator(".lecture-poll")).to_have_count(0)
    room.press("PageUp", "totals")
    room.press("b")
    expect(room.notes.get_by_text("The projector is blank")).to_be_visible()


@pytest.mark.full
def test_a_phone_ends_on_the_presenters_slide_although_one_arrives_late(room):
    held = []
    room.phone.route("**/lecture/", lambda route: held.append((route, route.fetch())), times=1)
    room.press("PageDown")
    expect(room.phone.get_by_text("Catching up with the lecture")).to_be_visible()
    room.press("4")
    room.press("Enter")
    expect(room.projector.get_by_text("One way takes")).to_be_visible()
    [(route, response)] = held
    route.fulfill(response=response)
    expect(room.phone.get_by_text("One way takes")).to_be_visible()
