"""Only those who may upload get the higher limit, and that is known before their file is read."""

from decimal import Decimal

import pytest
from asgiref.sync import async_to_sync
from asgiref.testing import ApplicationCommunicator

from academy.asgi import application
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.web.request_limits import BODY_BYTES_MAX, UPLOAD_BYTES_MAX
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import UPLOAD, quiz_of

MEDIA, ADMITTED = "/lessons/media/upload/", 200


@pytest.fixture
def announce(monkeypatch):
    """The status for a request that announces a size, and sends none of its body."""

    async def admit(scope, receive, send):
        await send({"type": "http.response.start", "status": ADMITTED})

    async def status(client, path, size=BODY_BYTES_MAX + 1):
        cookies = "; ".join(f"{one.key}={one.value}" for one in client.cookies.values())
        headers = [(b"content-length", b"%d" % size), (b"cookie", cookies.encode())]
        scope = {"type": "http", "method": "POST", "path": path, "headers": headers}
        talk = ApplicationCommunicator(application, scope)
        answer = await talk.receive_output(timeout=30)
        talk.stop()
        return answer["status"]

    monkeypatch.setattr(application.application_mapping["http"], "app", admit)
    return async_to_sync(status)


@pytest.mark.django_db(transaction=True)
def test_a_large_file_is_read_only_from_a_writer_or_in_a_classs_attempt(
    announce, client, as_user, instructor, alice, bob, taught, lesson_source
):
    revisions.take_file(lesson_source(extra=quiz_of(UPLOAD)))
    quiz, school_class = Quiz.objects.get(), taught(alice)
    practice = f"/attempts/{lifecycle.begin(bob, quiz).pk}/1/upload/"
    scheduling.set_quiz(school_class, quiz, rules={}, points=Decimal(3), weight=Decimal(1))
    answer = f"/attempts/{lifecycle.begin(alice, quiz, school_class).pk}/1/upload/"
    staff, hers, his = map(as_user, (instructor, alice, bob))

    for sender, path in ((staff, MEDIA), (staff, "/admin/lessons/lesson/upload/"), (hers, answer)):
        assert announce(sender, path) == ADMITTED
        assert announce(sender, path, UPLOAD_BYTES_MAX + 1) == 413
        assert announce(client, path) == announce(his, path) == 403
    assert announce(his, practice) == announce(staff, "/nowhere/upload/") == 403
    assert announce(staff, "/theme/") == 413
    assert announce(client, MEDIA, BODY_BYTES_MAX) == ADMITTED, "the view refuses a small one"


def test_a_small_file_arrives_without_waiting_for_the_database(announce, client, monkeypatch):
    async def stall(scope):
        raise TimeoutError

    monkeypatch.setattr(application.application_mapping["http"], "may_upload", stall)
    assert announce(client, MEDIA, BODY_BYTES_MAX) == ADMITTED
