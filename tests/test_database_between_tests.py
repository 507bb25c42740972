"""A test leaves nothing behind in the database, in Redis or in the caches."""

from contextlib import ExitStack

import pytest
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.core.cache import caches
from django.db import connections

from academy.accounts.models import User
from academy.jobs import broker
from academy.web.credential_cache import credentials
from labs.live import redis_client
from labs.live.threads import in_a_thread


@pytest.fixture(scope="module")
def remembered():
    """As the worker remembers them, which serves all tests."""
    return {}


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("turn", ["first", "second"])
def test_content_types_keep_their_ids_and_nothing_else_is_left(turn, remembered):
    ids = dict(ContentType.objects.values_list("pk", "model"))
    assert remembered.setdefault("ids", ids) == ids
    assert not User.objects.exists()
    instructors = Group.objects.get(name="Instructors")
    assert instructors.permissions.exists()
    User.objects.create_user(turn).groups.add(instructors)
    instructors.permissions.clear()


@pytest.mark.django_db(transaction=True)
async def test_a_socket_returns_its_connection_although_its_test_has_ended(django_db_blocker):
    def outlast_the_test():
        connections["default"].ensure_connection()
        between_tests.enter_context(django_db_blocker.block())
        return connections["default"]

    with ExitStack() as between_tests:
        assert (await in_a_thread(outlast_the_test)).connection is None


@pytest.mark.parametrize("turn", ["first", "second"])
def test_no_task_key_or_cached_value_is_left(turn):
    assert broker.client().dbsize() == 0
    assert redis_client.connection().set("left", turn, nx=True)
    broker.wake("default")
    for cache in (*caches.all(), credentials):
        assert cache.add("left", turn)


def test_running_workers_leave_the_tasks_of_a_test_that_did_not_ask_for_them(
    workers_of_the_run, eventually
):
    broker.wake("default")
    eventually("the workers' answer", lambda: workers_of_the_run("active_queues"))
    assert broker.client().llen("default") == 1
