"""Redis is away: pages that only read go on; what needs it asks to wait, and nothing is
half done.
"""

import json
import uuid
from unittest.mock import MagicMock

import pytest
from django.contrib.auth import get_user_model
from django.core.cache import cache
from django.db import OperationalError, connection
from django.test import override_settings
from django.urls import reverse
from kombu.exceptions import OperationalError as BrokerError
from redis.exceptions import RedisError

from academy.celery import app
from academy.operations.launch.ports import free_port
from academy.quizzes.attempts import challenges
from academy.site import views
from labs.live import stream
from lessons.course import embeds
from tests.isolation import use_broker

pytestmark = pytest.mark.django_db(transaction=True)
PASSWORD = "correct-horse-9"


@pytest.fixture
def away(settings):
    """Every address of Redis names a port at which nobody listens."""
    nowhere = f"redis://127.0.0.1:{free_port()}/0"
    settings.REDIS_BROKER_URL = settings.REDIS_CHUNKS_URL = nowhere
    settings.CACHES = {"default": settings.CACHES["default"] | {"LOCATION": [nowhere]}}
    with use_broker(nowhere):
        yield


@pytest.fixture
def visitor(client):
    client.raise_request_exception = False
    return client


@pytest.fixture
def alice():
    return get_user_model().objects.create_user("alice", password=PASSWORD)


def asks_to_wait(response):
    return response.status_code == 503 and response["Retry-After"] == str(views.AGAIN_S)


def test_an_address_that_failed_is_not_kept_in_place_of_the_one_in_the_settings():
    assert stream.top(uuid.uuid4()) is None
    nowhere = f"redis://127.0.0.1:{free_port()}/0"
    with override_settings(REDIS_CHUNKS_URL=nowhere), pytest.raises(RedisError):
        stream.top(uuid.uuid4())
    assert stream.top(uuid.uuid4()) is None


def test_search_and_other_pages_go_on(away, visitor, alice):
    visitor.force_login(alice)
    for name in ("search", "home", "practice", "labs:runs", "quizzes:mine", "account_login"):
        assert visitor.get(reverse(name), {"q": "raft"}, follow=True).status_code == 200, name


def test_whoever_would_log_in_is_asked_to_wait(away, visitor, alice):
    login = {"login": "alice", "password": PASSWORD}
    response = visitor.post(reverse("account_login"), login)
    assert asks_to_wait(response)
    assert views.WAIT in response.content.decode()
    assert "Refresh" not in response  # it would ask for the form, not send it again
    assert "sessionid" not in visitor.cookies


def test_no_guest_is_made_whom_nobody_counts(away, visitor):
    assert asks_to_wait(visitor.post(reverse("guest")))
    assert not get_user_model().objects.exists()


def test_the_player_gets_words_that_it_can_show(away, visitor):
    address = reverse("labs:create_run", args=["raft"])
    asked = {"content_type": "application/json", "headers": {"Accept": "application/json"}}
    response = visitor.post(address, {"scenario": None}, **asked)
    assert asks_to_wait(response)
    assert json.loads(response.content)["text"] == views.WAIT


def test_a_look_at_a_challenge_does_not_fail_where_no_worker_can_be_asked(away, monkeypatch):
    monkeypatch.setattr("labs.replay.challenges.why_not", lambda *about: "")
    monkeypatch.setattr(challenges, "verdict_of", lambda item, run: None)
    assert challenges.look(MagicMock(pk=1), MagicMock(pk=2, revision=0)) == ""


def test_an_away_cache_is_an_empty_one_but_for_limits(away):
    assert cache.add("a", 1)
    assert cache.incr("a") == 1
    assert cache.get("a", "nothing") == "nothing"
    cache.set_many({"a": 1, "b": 2})
    assert cache.get_many(["a", "b"]) == {}
    assert not cache.delete("a")
    with pytest.raises(RedisError):
        cache.add("allauth:rl:account:login", 1)


def test_a_database_that_came_back_is_asked_soon():
    """The pool's pauses between tries grow up to this."""
    assert connection.pool.reconnect_timeout <= 0.5


def test_a_request_does_not_sleep_until_the_broker_is_back(monkeypatch):
    monkeypatch.setattr("kombu.utils.functional.sleep", lambda seconds: pytest.fail("It slept."))
    with (
        app.connection_for_write(f"redis://127.0.0.1:{free_port()}/0") as broker,
        pytest.raises(BrokerError),
    ):
        app.send_task("nothing", connection=broker, ignore_result=True)


def test_a_database_that_is_away_asks_to_wait_too(visitor, monkeypatch):
    def lost(*args, **options):
        raise OperationalError("the connection is lost")

    monkeypatch.setattr(embeds, "render_player", lost)
    response = visitor.get("/")
    assert asks_to_wait(response)
    assert response["Refresh"] == str(views.AGAIN_S)  # a page that was looked at comes again
