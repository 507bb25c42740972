"""A test leaves nothing behind in the database, in Redis or in the caches."""

import os
from contextlib import ExitStack
from urllib.parse import urlsplit

import pytest
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.core.cache import caches
from django.db import connection, connections, transaction

from academy.accounts.models import User
from academy.jobs import broker
from academy.web.credential_cache import credentials
from labs.live import redis_client
from labs.live.threads import in_a_thread
from tests import course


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


@pytest.mark.django_db(transaction=True)
def test_only_the_tests_vacuum_and_that_frees_rows_that_were_rolled_back(eventually):
    with transaction.atomic():
        User.objects.bulk_create(User(username=str(n), password="x" * 128) for n in range(2000))
        transaction.set_rollback(True)
    name = connection.settings_dict["NAME"]
    url = urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/{name}").geturl()

    def ask(query):
        with connection.cursor() as cursor:
            return cursor.execute(query).fetchall()

    def is_freed():
        course.vacuum(url)
        return ("accounts_user",) not in ask(course.BLOATED)

    assert ask("SHOW autovacuum") == [("off",)]
    assert ("accounts_user",) in ask(course.BLOATED)
    eventually("a small table", is_freed)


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
