"""The code, the network and the one device."""

import json
import re
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import F
from django.utils import timezone

from academy.gradebook import open_work
from academy.privacy import erasure, export
from academy.quizzes.attempts import files, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule, ResponseEvent, RoomEvent
from academy.quizzes.rooms import codes
from academy.quizzes.rooms.networks import NetworksField
from academy.site.refusals import Refused
from tests.grant_steps import grant
from tests.rule_cases import begin
from tests.web.rooms.room_steps import MINUTE, QUESTION, act, enter, hand_in, locate, read_row, save


def read_code(staff, exam, query=""):
    return re.search(r"data-code>([\d ]+)<", staff.get(f"{locate(exam)}code/{query}").text)[1]


@pytest.mark.quick
def test_the_projected_code_begins_the_exam_once(exam, laptop, ines):
    assert "Code shown in the room" in laptop.get("/quizzes/midterm/").text
    for _ in range(2):
        assert QUESTION in enter(laptop, exam, read_code(ines, exam))
    assert RoomEvent.objects.get().kind == "began"


@pytest.mark.quick
@pytest.mark.parametrize("mode", ["room", "paper"])
def test_nothing_begins_without_the_code_or_on_paper(exam, laptop, alice, mode):
    QuizSchedule.objects.update(mode=mode)
    laptop.post("/quizzes/midterm/begin/", {"class": exam.school_class_id})
    for code in ("", "²x", "1" * 5000, *([None] if mode == "paper" else [])):
        enter(laptop, exam, code)
    with pytest.raises(Refused, match=mode):
        begin(exam, alice)
    assert not Attempt.objects.exists()


def test_wrong_codes_stop_one_student_and_not_their_address(
    exam, laptop, as_user, alice, bob, ines
):
    for _ in range(5):
        assert "not the code" in enter(laptop, exam, "1")
    assert "too many wrong codes" in enter(as_user(alice), exam)
    assert QUESTION in enter(as_user(bob), exam)
    assert re.search("too many wrong codes.*Admit", read_row(ines, exam, alice))
    act(ines, exam, alice, "admit")
    assert QUESTION in enter(laptop, exam, "")
    assert QUESTION not in enter(as_user(alice), exam, "")


def test_the_network_is_checked_only_at_the_door(exam, laptop, alice, ines):
    QuizSchedule.objects.update(networks=NetworksField().clean("2001:db8::/32, 192.0.2.9/24"))
    assert "VPN" in enter(laptop, exam, HTTP_X_FORWARDED_FOR="192.0.2.1")
    assert "outside the network" in read_row(ines, exam, alice)
    act(ines, exam, alice, "admit")
    act(ines, exam, alice, "unadmit")
    assert "Private Relay" in enter(laptop, exam)
    assert QUESTION in enter(laptop, exam, REMOTE_ADDR="::ffff:192.0.2.1")
    assert save(laptop, alice.attempts.get(), "most", REMOTE_ADDR="198.51.100.1") == 200
    with pytest.raises(ValidationError, match="campus"):
        NetworksField().clean("campus")


@pytest.mark.parametrize(("proxies", "between"), [(1, ""), (2, ", 192.0.2.200")])
def test_behind_a_proxy_only_the_address_that_it_saw_counts(
    exam, laptop, settings, proxies, between
):
    """The proxies are in the school's network, and each appends the address of its client."""

    def enter_from(addresses):
        forwarded = addresses + between
        return enter(laptop, exam, REMOTE_ADDR="192.0.2.201", HTTP_X_FORWARDED_FOR=forwarded)

    settings.ALLAUTH_TRUSTED_PROXY_COUNT = proxies
    QuizSchedule.objects.update(networks=["192.0.2.0/24"])
    assert "VPN" in enter_from("198.51.100.7")
    assert "VPN" in enter_from("192.0.2.7, 198.51.100.7")  # the browser sent the first
    assert not Attempt.objects.exists()
    assert QUESTION in enter_from("198.51.100.7, 192.0.2.7")
    assert RoomEvent.objects.get(kind="began").address == "192.0.2.7"


def test_a_replaced_code_stops_only_those_outside(exam, attempt, laptop, as_user, bob, ines):
    ines.post(f"{locate(exam)}code/")
    QuizSchedule.objects.update(code_replaced_at=F("code_replaced_at") - codes.OVERLAP)
    assert QUESTION not in enter(as_user(bob), exam)
    assert QUESTION in enter(as_user(bob), exam, read_code(ines, exam))
    assert save(laptop, attempt, "most") == 200


def test_a_make_up_has_its_own_code_and_the_whole_time(exam, laptop, alice, ines):
    alice.memberships.update(time_factor=2)
    usual, now = read_code(ines, exam), timezone.now()
    grant(ines, alice, exam, excuse="on")
    assert "in the future" in grant(ines, alice, exam, opens_at=now - 200 * MINUTE)
    assert "has its own code" in grant(ines, alice, exam, opens_at=now + 999 * MINUTE)
    assert "Make-up" in read_row(ines, exam, alice) and read_code(ines, exam) == usual
    assert "not opened yet" in enter(laptop, exam)
    grant(ines, alice, exam, opens_at=now)
    assert read_code(ines, exam, "?sitting=class") == usual
    assert "not the code" in enter(laptop, exam)
    assert QUESTION in enter(laptop, exam, read_code(ines, exam))
    attempt = alice.attempts.get()
    assert attempt.deadline_at - attempt.started_at == 90 * MINUTE


def test_the_device_survives_a_login(attempt, laptop, alice):
    laptop.post("/accounts/logout/")
    assert save(laptop, attempt, "most") != 200
    laptop.force_login(alice)
    assert save(laptop, attempt, "most") == 200


@pytest.fixture
def phone(exam, attempt, laptop, as_user, alice):
    """It has taken over, and the laptop has sent another answer since."""
    phone = as_user(alice)
    assert save(laptop, attempt, "plenty") == 200
    page = enter(phone, exam, "1")
    assert "Continue on this device" in page and QUESTION not in page
    assert 'value="plenty"' in enter(phone, exam)
    assert save(laptop, attempt, "majority", 1) == 410
    return phone


def test_a_displaced_device_neither_writes_nor_hands_in(exam, attempt, phone, laptop, ines, alice):
    hand_in(laptop, attempt, "majority", 1)
    assert alice.attempts.get().state == "in_progress"
    assert QUESTION not in laptop.get(f"/attempts/{attempt.pk}/").text
    assert laptop.get(f"/attempts/{attempt.pk}/3/upload/").status_code == 302
    assert "1 answer from another device · changed device" in read_row(ines, exam, alice)
    grades = SimpleNamespace(columns=[exam.column])
    assert [link.url for link in open_work.check_late_answers(grades).links] == [locate(exam)]
    act(ines, exam, alice, "review", seen_at=timezone.now())
    assert not open_work.check_late_answers(grades).links
    assert "another device" not in read_row(ines, exam, alice)
    assert attempt.items.get(slot=1).draft == "plenty"


@pytest.mark.parametrize("when", ["writing", "ended", "reopened"])
def test_staff_accept_what_a_displaced_device_sent(exam, attempt, phone, laptop, ines, alice, when):
    laptop.post(f"/attempts/{attempt.pk}/3/upload/", {"file": SimpleUploadedFile("a.pdf", b"ink")})
    if when != "writing":
        hand_in(phone, attempt, "plenty", 1)
    if when == "reopened":
        act(ines, exam, alice, "reopen", minutes=5, reason="Too early.")
    page = ines.get(locate(exam, alice)).text
    assert "plenty" in page and "majority" in page
    events = re.findall(r'name="accept" value="(\d+)"', page)
    for status in (200, 422):
        reply = act(ines, exam, alice, "review", accept=events, seen_at=timezone.now())
        assert reply.status_code == status
    counting = alice.attempts.exclude(state="voided").get()
    assert counting.items.get(slot=1).draft == "majority"
    assert files.content(counting.items.get(slot=3)) == b"ink"
    if when == "ended":
        marks.grade(counting.pk)
        assert counting.items.get(slot=1).grades.get().points == 1
    else:
        assert save(phone, counting, "plenty", 1) == 409


def test_a_review_replaces_no_answer_that_it_has_not_seen(exam, attempt, phone, ines, alice):
    seen = {"seen_at": timezone.now(), "accept": ResponseEvent.objects.get(kind="aside").pk}
    assert save(phone, attempt, "quorum", 1) == 200
    assert act(ines, exam, alice, "review", **seen).status_code == 422
    assert attempt.items.get(slot=1).draft == "quorum"


def test_addresses_and_devices_are_exported_and_deleted(attempt, laptop, alice):
    hand_in(laptop, attempt)
    data = json.loads("".join(export.pieces(alice)))
    assert data["exam_rooms"][0]["address"] == "127.0.0.1"
    assert data["attempts"][0]["device"] == attempt.device != ""
    erasure.erase(alice.pk, "deleted")
    assert Attempt.objects.get().device == "" and not RoomEvent.objects.exists()


@pytest.mark.parametrize("field", ["sure", "confirmed"])
def test_a_paper_without_doubts_is_submitted_only_after_a_confirmation(attempt, laptop, field):
    attempt.items.exclude(slot=1).delete()
    fields = {"submit_key": attempt.submit_key, "do": "submit", "q1-value": "most", "q1-rev": 0}
    url = f"/attempts/{attempt.pk}/submit/"
    assert 'id="sure">Submit now?' in laptop.post(url, fields).text
    reply = laptop.post(url, fields | {"q1-rev": 1}, headers={"Accept": "application/json"})
    assert 'id="sure">Submit now?' in laptop.get(reply.json()["url"]).text
    laptop.post(url, fields | {"q1-rev": 1, field: "1"})
    attempt.refresh_from_db()
    assert attempt.is_over


def test_a_save_from_no_known_device_is_set_aside(attempt, alice):
    with pytest.raises(Refused, match="another device"):
        lifecycle.save(attempt.pk, alice, 1, lifecycle.Sent(answer="most", base_rev=0))
    assert ResponseEvent.objects.get().kind == "aside"
