"""The socket that tells an attempt's pages when to fetch their clock."""

import json
import time
from datetime import timedelta

import pytest
from django.db import transaction
from websockets.exceptions import ConnectionClosed

from academy.quiz_management import notices
from academy.quizzes.attempts import changes, contact, deadlines, endings, lifecycle
from academy.quizzes.models import Notice, QuizSchedule
from academy.quizzes.pages import clock_socket
from academy.quizzes.schedules import policy
from labs.live import redis_client
from lessons.models import Quiz
from tests.lecture_hall import lecture_with_people
from tests.sockets import open_path
from tests.web.exams.small_bank import publish, write_sum

pytestmark = pytest.mark.django_db(transaction=True)
ANSWER_S = 20


@pytest.fixture
def sitting():
    redis_client.connection().delete(changes.STREAM)
    lecture, _, *students = lecture_with_people()
    publish(1, write_sum("q-sum"))
    quiz, school_class = Quiz.objects.get(name="check-9-1"), lecture.school_class
    schedule = QuizSchedule.objects.create(quiz=quiz, school_class=school_class, time_limit_s=600)
    return schedule, *(lifecycle.begin(student, quiz, school_class) for student in students)


def listen(site, attempt, user):
    return open_path(site, user, f"/ws/attempts/{attempt.pk}/")


def expect(socket, kind):
    assert json.loads(socket.recv(timeout=ANSWER_S)) == {"kind": kind}


def expect_close(socket):
    with pytest.raises(ConnectionClosed) as caught:
        socket.recv(timeout=ANSWER_S)
    assert caught.value.rcvd.code == clock_socket.DENIED


def test_notices_reach_the_class_but_time_and_endings_only_their_student(served, sitting):
    schedule, first, second = sitting
    with listen(served, first, first.user) as hers, listen(served, second, second.user) as his:
        expect(hers, "welcome")
        expect(his, "welcome")
        notice = notices.send(schedule, Notice(source="Hi", html="Hi"), author=None)
        expect(hers, "changed")
        expect(his, "changed")
        schedule.overrides.create(user=first.user, time_limit_s=900)
        deadlines.redate(schedule)
        expect(hers, "changed")
        notices.withdraw(notice)
        expect(hers, "changed")
        expect(his, "changed")
        endings.end_by_staff(second.pk)
        expect(his, "changed")
        expect_close(his)


def test_a_change_is_signalled_only_after_its_commit(sitting):
    with transaction.atomic():
        endings.end_by_staff(sitting[1].pk)
        assert redis_client.connection().xlen(changes.STREAM) == 0
    assert redis_client.connection().xlen(changes.STREAM) == 1


def test_only_the_student_of_a_running_attempt_is_admitted(served, sitting):
    schedule, first, second = sitting
    endings.end_by_staff(second.pk)
    for attempt, user in ((first, None), (first, second.user), (second, second.user)):
        with listen(served, attempt, user) as socket:
            expect_close(socket)
    assert not {first.pk, second.pk} & contact.load_contacts(schedule).keys()


def test_a_silent_socket_and_a_poll_count_as_contact(served, sitting, client, monkeypatch):
    monkeypatch.setattr(clock_socket, "CONTACT_S", 0)
    schedule, first, second = sitting
    seen, until_s = set(), time.monotonic() + ANSWER_S
    with listen(served, first, first.user):
        while len(seen - {None}) < 2:
            assert time.monotonic() < until_s
            seen.add(contact.load_contacts(schedule).get(first.pk))
            time.sleep(0.05)
    assert second.pk not in contact.load_contacts(schedule)
    client.force_login(second.user)
    client.get(f"/attempts/{second.pk}/clock/")
    assert policy.now() - contact.load_contacts(schedule)[second.pk] < timedelta(seconds=ANSWER_S)
