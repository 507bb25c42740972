"""The sockets of an account that writes an exam in a room."""

import json

import pytest
from websockets.exceptions import ConnectionClosed

from academy.exams.invigilation.socket_holds import DENIED
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import QuizSchedule
from labs import runs
from lessons.models import Quiz
from tests.lecture_hall import lecture_with_people
from tests.sockets import open_path, open_socket
from tests.web.exams.small_bank import publish, write_sum

pytestmark = pytest.mark.django_db(transaction=True)
ANSWER_S = 20


def expect_denial(socket):
    with pytest.raises(ConnectionClosed) as caught:
        for _ in range(20):
            socket.recv(timeout=ANSWER_S)
    assert caught.value.rcvd.code == DENIED


def test_beginning_closes_the_open_sockets_of_that_student_and_refuses_new_ones(served):
    lecture, _, writer, other = lecture_with_people()
    publish(1, write_sum("q-sum"))
    quiz, school_class = Quiz.objects.get(name="check-9-1"), lecture.school_class
    QuizSchedule.objects.create(quiz=quiz, school_class=school_class, mode="room")
    hall = f"/ws/classes/{school_class.pk}/lecture/"
    with open_path(served, writer, hall) as hers, open_path(served, other, hall) as his:
        assert json.loads(hers.recv(timeout=ANSWER_S)) == {"kind": "welcome"}
        attempt = lifecycle.begin(writer, quiz, school_class, device="laptop")
        expect_denial(hers)
        run = runs.create(writer, lecture.run.lab, place=f"attempt:{attempt.pk}:1")
        with open_socket(served, writer, run.pk) as of_another_device:
            expect_denial(of_another_device)
        assert his.ping().wait(ANSWER_S)
