"""An answer that a replaced device sends after its student has submitted on another."""

import re

import pytest
from django.utils import timezone

from academy.mail import letters
from academy.mail.models import Message
from academy.quizzes.marking import marks
from academy.quizzes.models import QuizSchedule
from tests.web.rooms.room_steps import act, enter, hand_in, locate, read_text, save

KEPT = "Question 1: blank here, but an answer that came late or from another device is kept"
WAITS = "Your other device sent an answer to question 1."


@pytest.fixture
def send_afterwards(exam, attempt, laptop, as_user, alice):
    def send(submitted="", is_released=False):
        released_at = timezone.now() if is_released else None
        QuizSchedule.objects.update(results="release", marks_released_at=released_at)
        phone = as_user(alice)
        enter(phone, exam)
        hand_in(phone, attempt, submitted)
        marks.grade(attempt.pk)
        assert save(laptop, attempt, "majority") == 410

    return send


def test_the_receipt_says_that_it_is_kept(exam, attempt, laptop, ines, alice, send_afterwards):
    send_afterwards()
    page = read_text(laptop.get(f"/attempts/{attempt.pk}/"))
    assert KEPT in page and WAITS in page and "Question 2: blank Question 3" in page
    letter = letters.receipt(Message(user=alice, about=str(attempt.pk)))
    assert letter.details["kept"].slots == [1]
    act(ines, exam, alice, "review", seen_at=timezone.now())
    page = read_text(laptop.get(f"/attempts/{attempt.pk}/"))
    assert KEPT in page and WAITS not in page


def test_the_page_of_late_answers_leads_to_it(exam, ines, alice, send_afterwards):
    send_afterwards()
    late, review = locate(exam).replace("live/", "late/"), f"{locate(exam, alice)}?do=review"
    assert f'href="{review}"' in ines.get(late).text
    assert "majority" in ines.get(review).text
    act(ines, exam, alice, "review", seen_at=timezone.now())
    assert review not in ines.get(late).text


@pytest.mark.parametrize(
    ("submitted", "is_released", "is_ticked"),
    [("", False, True), ("plenty", False, False), ("", True, False)],
)
def test_it_starts_ticked_if_it_fills_a_blank_and_no_result_was_out(
    exam, ines, alice, send_afterwards, submitted, is_released, is_ticked
):
    send_afterwards(submitted, is_released)
    page = ines.get(locate(exam, alice)).text
    assert re.findall(r'name="accept" value="\d+"( checked)?>', page) == [" checked" * is_ticked]
    assert ("could already see the result" in page) == is_released
