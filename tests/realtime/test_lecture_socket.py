"""The socket of a lecture, on two web servers that share nothing but Redis and PostgreSQL."""

import json
import socket
import threading
import time

import pytest
import uvicorn
from websockets.exceptions import ConnectionClosed

from academy.accounts.models import User
from academy.lectures import cues, presenting, room
from academy.lectures.consumer import DENIED, MALFORMED
from academy.lectures.models import Lecture
from labs.live import stream
from tests.lecture_hall import lecture_with_people
from tests.sockets import open_path

pytestmark = pytest.mark.django_db(transaction=True)
ANSWER_S = 20


@pytest.fixture
def other_site(served):
    """Its event loop has rooms of its own, as another process has."""
    config = uvicorn.Config("academy.asgi:application", log_config=None, lifespan="off")
    server = uvicorn.Server(config)
    with socket.create_server(("127.0.0.1", 0)) as held:
        thread = threading.Thread(target=server.run, args=([held],), daemon=True)
        thread.start()
        yield f"http://127.0.0.1:{held.getsockname()[1]}"
        server.should_exit = True
        thread.join(ANSWER_S)


def attend(site, user, lecture):
    return open_path(site, user, f"/ws/classes/{lecture.school_class_id}/lecture/")


def until(opened, **wanted):
    """The frames up to the first that has these fields."""
    frames, deadline = [{}], time.monotonic() + ANSWER_S
    while not wanted.items() <= frames[-1].items():
        frames.append(json.loads(opened.recv(timeout=deadline - time.monotonic())))
    return frames[1:]


def close_code(opened):
    with pytest.raises(ConnectionClosed) as caught:
        until(opened, kind="none")
    return caught.value.rcvd.code


def cue(lecture, t_us):
    ids = {"lecture": str(lecture.pk), "run": str(lecture.run_id)}
    return json.dumps({"kind": "cue", "t_us": t_us, "speed": 2, "playing": True} | ids)


def test_cues_and_positions_cross_from_one_server_to_the_other(served, other_site):
    lecture, ines, alice, bob = lecture_with_people()
    with attend(served, ines, lecture) as presenter:
        until(presenter, kind="cue")
        presenter.send(cue(lecture, 5))
        until(presenter, t_us=5)
        with (
            attend(other_site, alice, lecture) as late,
            attend(served, alice, lecture) as second_tab,
            attend(served, bob, lecture) as his,
        ):
            assert until(late, t_us=5, speed=2, playing=True)[-1]["age_ms"] > 0
            late.send('{"kind": "position", "mode": "branched", "t_us": 7500000}')
            second_tab.send('{"kind": "position", "mode": "away"}')
            his.send('{"kind": "position", "mode": "following"}')
            until(presenter, enrolled=2, cells=[["branched", 7, 1], ["following", 0, 1]])
            presenter.send(cue(lecture, 9))
            until(late, t_us=9)
            presenting.end(lecture.school_class)
            assert {frame["kind"] for frame in until(his, lecture=None)} == {"welcome", "cue"}


def test_the_position_outlasts_redis_and_the_presenters_tab(served, other_site, eventually):
    lecture, ines, alice, _ = lecture_with_people()
    with attend(served, ines, lecture) as presenter:
        until(presenter, kind="cue")
        presenter.send(cue(lecture, 5))
        eventually("the stored cue", Lecture.objects.filter(cue__isnull=False).exists)
    stream.connection().delete(cues.key(lecture.school_class_id))
    with attend(other_site, alice, lecture) as late:
        assert until(late, kind="cue")[-1]["t_us"] == 5


def test_who_does_not_belong_or_does_not_present_is_sent_away(served, monkeypatch):
    monkeypatch.setattr(room, "ROLL_CALL_SECONDS", 0)
    lecture, _, alice, _ = lecture_with_people()
    for stranger in (None, User.objects.create_user("charlie")):
        with attend(served, stranger, lecture) as opened:
            assert close_code(opened) == DENIED
    for frame, code in ((cue(lecture, 1), DENIED), (cue(lecture, -1), MALFORMED), (b"", MALFORMED)):
        with attend(served, alice, lecture) as opened:
            assert until(opened, kind="cue")[-1]["t_us"] == 0
            opened.send(frame)
            assert close_code(opened) == code
    with attend(served, alice, lecture) as opened:
        until(opened, kind="cue")
        alice.memberships.all().delete()
        assert close_code(opened) == DENIED
