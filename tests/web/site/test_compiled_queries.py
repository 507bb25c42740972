"""A query that is compiled once gives the rows of the plain queryset."""

import pytest
from django.db import connection
from django.db.transaction import TransactionManagementError

from academy.accounts.models import User
from labs.queries import compile_once, match_any


@compile_once
def list_between(low, high):
    return User.objects.filter(username__lte=high, is_active=True, username__gte=low).order_by("pk")


@compile_once
def lock_name(user):
    return User.objects.select_for_update().filter(pk=user).values_list("username", flat=True)


def test_each_call_has_its_own_arguments_and_reads_the_database(db, django_assert_num_queries):
    for name in ("ann", "ben", "o'neil %s"):
        user = User.objects.create(username=name)
        for bounds in (("a", "b"), ("b", "z"), (name, name)):
            plain = list(list_between.__wrapped__(*bounds))
            with django_assert_num_queries(1):
                assert list_between(*bounds) == plain
        assert lock_name(user) == lock_name(user.pk) == [name]
    assert lock_name(None) == []


def test_an_argument_can_be_a_list_of_keys(db):
    @compile_once
    def list_names(users):
        rows = User.objects.filter(match_any("pk", users, "bigint")).order_by("pk")
        return rows.values_list("username", flat=True)

    ann, ben, cy = (User.objects.create(username=name).pk for name in ("ann", "ben", "cy"))
    assert list_names([cy, ann, cy]) == ["ann", "cy"]
    assert list_names([ben]) == ["ben"]
    assert list_names([]) == []


def test_constants_keep_their_quotes_and_percent_signs(db):
    @compile_once
    def list_matching(low):
        return User.objects.filter(username__contains="'%s", username__gte=low)

    quoted, _ = (User.objects.create(username=name) for name in ("o'%s", "o'xs"))
    assert list_matching("a") == [quoted]


def test_postgresql_keeps_one_statement_for_all_arguments(db):
    for low in "abc":
        list_between(low, "z")
    with connection.cursor() as cursor:
        cursor.execute("SELECT statement FROM pg_prepared_statements")
        assert sum('"username" <= ' in statement for (statement,) in cursor.fetchall()) == 1


def test_a_lock_still_needs_a_transaction(transactional_db):
    with pytest.raises(TransactionManagementError):
        lock_name(1)
