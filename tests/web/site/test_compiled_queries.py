"""A query that is compiled once gives the rows of the plain queryset."""

from contextlib import closing, nullcontext

import pytest
from django.db import ProgrammingError, connection, transaction
from django.db.transaction import TransactionManagementError

from academy.accounts.models import User
from labs.queries import compile_once, fetch_rows, match_any, prepare_throughout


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


def test_postgresql_keeps_one_statement_for_all_arguments(transactional_db):
    for low in "abc":
        list_between(low, "z")
    with connection.cursor() as cursor:
        cursor.execute("SELECT statement FROM pg_prepared_statements")
        assert sum('"username" <= ' in statement for (statement,) in cursor.fetchall()) == 1


def test_a_lock_still_needs_a_transaction(transactional_db):
    with pytest.raises(TransactionManagementError):
        lock_name(1)


@pytest.fixture
def migrate(transactional_db):
    """Runs SQL in another session, as a migration does while the site runs."""
    with closing(connection.Database.connect(**connection.get_connection_params())) as session:
        session.autocommit = True
        session.execute("CREATE TABLE parcel AS SELECT 1 AS weight, '7'::varchar(9) AS code")
        yield session.execute
        session.execute("DROP TABLE parcel")


def test_statements_survive_a_migration_that_changes_a_type(migrate):
    find = "SELECT weight FROM parcel WHERE code = %s"
    changes = ("weight TYPE bigint", "code TYPE integer USING code::integer")
    places = ((nullcontext, 0), (transaction.atomic, 0), (transaction.atomic, 1))  # earlier writes
    for change in changes:
        for statements in ([find], ["SELECT %s::text", find]):
            for block, earlier in places:
                migrate("ALTER TABLE parcel ALTER weight TYPE integer, ALTER code TYPE varchar(9)")
                assert fetch_rows(*statements, given=["7"]) == [(1,)]
                with block():
                    User.objects.bulk_create(User(username="ann") for _ in range(earlier))
                    migrate(f"ALTER TABLE parcel ALTER {change}")
                    assert fetch_rows(*statements, given=["7"]) == [(1,)]
                assert User.objects.all().delete()[0] == earlier


def test_a_repeated_statement_stays_in_its_transaction(migrate):
    add = "INSERT INTO parcel VALUES (2, '8') RETURNING weight"
    fetch_rows(add)
    migrate("ALTER TABLE parcel ALTER weight TYPE bigint")
    with transaction.atomic():
        assert fetch_rows(add) == [(2,)]
        transaction.set_rollback(True)
    assert fetch_rows("SELECT count(*) FROM parcel") == [(2,)]
    with pytest.raises(ProgrammingError, match="height"):
        fetch_rows("SELECT height FROM parcel")


def test_a_transaction_that_is_prepared_throughout_writes_once_after_a_migration(migrate):
    find = "SELECT weight AS grams FROM parcel"

    @prepare_throughout
    @transaction.atomic
    def weigh(name):
        User.objects.bulk_create([User(username=name)])
        return fetch_rows(find)

    assert weigh("ann") == [(1,)]
    assert (find,) in fetch_rows("SELECT statement FROM pg_prepared_statements")
    migrate("ALTER TABLE parcel ALTER weight TYPE bigint")
    assert weigh("ben") == weigh("cat") == [(1,)]
    migrate("ALTER TABLE parcel ALTER weight TYPE integer")
    with transaction.atomic():  # the caller's own writes could not be repeated
        User.objects.bulk_create([User(username="dan")])
        assert weigh("eve") == [(1,)]
    assert User.objects.count() == 5
