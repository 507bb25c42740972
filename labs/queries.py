"""Prepared statements, for the queries that nearly every request makes.

Django takes longer to compile a queryset, and PostgreSQL to plan it, than it takes to run. Only the
statement is kept, so every call reads the database. Behind a connection pooler, the site's database
backend turns the preparation off.

Against plain querysets, this saves 66% of the CPU time of a lesson's page and 31% of saving an
answer. Preparation alone saves 21% of that page (`manage.py bench shortcuts`).
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from contextvars import ContextVar
from copy import copy
from functools import cache, wraps
from inspect import signature
from typing import Any, Self

import psycopg
from django.contrib.postgres.expressions import ArraySubquery
from django.db import (
    DEFAULT_DB_ALIAS,
    NotSupportedError,
    ProgrammingError,
    connections,
    transaction,
)
from django.db.models import BooleanField, Expression, F, Field, Func, Model, QuerySet
from django.db.transaction import TransactionManagementError
from psycopg.pq import TransactionStatus

Values = Sequence[Any] | Mapping[str, Any]
CHANGED_TYPE = (NotSupportedError, ProgrammingError)  # of a result, or of a parameter

is_repeatable: ContextVar[bool] = ContextVar("is_repeatable", default=False)


class UnpreparedCursor(psycopg.Cursor[Any]):
    def execute(self, query: Any, params: Any = None, **options: Any) -> Self:
        return super().execute(query, params, prepare=False)


def fetch_rows(*statements: str, given: Values = ()) -> list[Any]:
    """The rows of the last statement. All run in one transaction and one round trip.

    A prepared statement fails once a migration has changed the type of one of its columns, and the
    failure aborts its transaction. So statements are prepared only where they begin a transaction,
    which can then be repeated without loss, or inside `prepare_throughout`.
    """
    database: Any = connections[DEFAULT_DB_ALIAS]
    if database.connection is None:
        database.ensure_connection()
    if is_repeatable.get():
        return execute_statements(database, psycopg.Cursor, statements, given)
    if database.connection.pgconn.transaction_status == TransactionStatus.IDLE:
        try:
            return execute_statements(database, psycopg.Cursor, statements, given)
        except CHANGED_TYPE:
            forget_statements(database)
    return execute_statements(database, UnpreparedCursor, statements, given)


def prepare_throughout[**Arguments, Result](
    work: Callable[Arguments, Result],
) -> Callable[Arguments, Result]:
    """Decorates a function that makes one transaction and has no other effect. All its calls of
    `fetch_rows` are prepared, because the whole function can be repeated after a migration.
    """

    @wraps(work)
    def run(*args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        if transaction.get_autocommit():
            token = is_repeatable.set(True)
            try:
                return work(*args, **kwargs)
            except CHANGED_TYPE:
                forget_statements(connections[DEFAULT_DB_ALIAS])
            finally:
                is_repeatable.reset(token)
        return work(*args, **kwargs)

    return run


def forget_statements(database: Any) -> None:
    with database.wrap_database_errors:
        database.connection.rollback()
        database.connection.execute("DEALLOCATE ALL", prepare=False)


def execute_statements(
    database: Any, cursor_class: type[psycopg.Cursor[Any]], statements: Sequence[str], given: Values
) -> list[Any]:
    """Django's own cursors write the values into the SQL, so this uses psycopg's."""
    with database.wrap_database_errors:
        with database.connection.pipeline() if statements[1:] else nullcontext():
            for statement in statements:
                cursor = cursor_class(database.connection)
                database._prepare_cursor(cursor).execute(statement, given)  # logs it as Django's
        return cursor.fetchall()


class Argument(Expression):
    """Stands for an argument while the queryset is built."""

    def __init__(self, position: int) -> None:
        super().__init__(output_field=Field())
        self.position = position

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


def compile_once[*Arguments, Row](
    select: Callable[[*Arguments], QuerySet[Any, Row]],
) -> Callable[[*Arguments], list[Row]]:
    """Turns a function that builds a queryset into one that returns its rows.

    The function runs only once, so it must not read the clock or look at its arguments. It may only
    compare fields with them. An argument is a plain value or a model, and None matches no row.
    """

    @wraps(select)
    def fetch(*arguments: *Arguments) -> list[Row]:
        return run_compiled(select, arguments)

    return fetch


def run_compiled[Row](
    select: Callable[..., QuerySet[Any, Row]], arguments: Sequence[Any]
) -> list[Row]:
    rows, compiled, sql, positions = compile_query(select)
    if rows.query.select_for_update and transaction.get_autocommit():
        raise TransactionManagementError(f"{select.__name__} locks rows outside a transaction.")
    values = [one.pk if isinstance(one, Model) else one for one in arguments]
    found = fetch_rows(sql, given=[values[position] for position in positions])
    return convert_rows(found, rows, compiled) if found else []


@cache
def compile_query(select: Callable[..., QuerySet[Any, Any]]) -> tuple[Any, Any, str, list[int]]:
    """The queryset, its compiler, its SQL, and which argument fills each placeholder."""
    rows = select(*map(Argument, range(len(signature(select).parameters))))
    compiler: Any = rows.query.get_compiler(rows.db)
    sql, slots = compiler.as_sql()
    converters = compiler.get_converters([column for column, *_ in compiler.select])
    compiler.get_converters = lambda columns: converters
    positions = [slot.position for slot in slots if isinstance(slot, Argument)]
    return rows, compiler, inline_constants(sql, slots), positions


def inline_constants(sql: str, slots: Sequence[Any]) -> str:
    """Leaves only the arguments as parameters, so that a stored plan can use partial indexes."""
    operations: Any = connections[DEFAULT_DB_ALIAS].ops

    def write(slot: Any) -> str:
        if isinstance(slot, Argument):
            return "%s"
        return operations.compose_sql("%s", [slot]).replace("%", "%%")

    return sql.replace("%%", "%%%%") % tuple(map(write, slots))


def convert_rows(found: list[Any], rows: Any, compiled: Any) -> list[Any]:
    """Lets Django make the models or tuples, as if it had run the queryset itself."""
    compiler, query = copy(compiled), copy(rows.query)
    compiler.connection = connections[compiler.using]
    compiler.execute_sql = lambda *args, **kwargs: [[row[: compiled.col_count] for row in found]]
    query.get_compiler = lambda *args, **kwargs: compiler
    bound: Any = QuerySet(rows.model, query, compiler.using)
    bound._fields = rows._fields
    return list(rows._iterable_class(bound))


def match_any(field: str, keys: Any, sql_type: str) -> Func:
    """A filter like `field__in`, for an argument that is a list of keys."""
    template = f"%(expressions)s::{sql_type}[])"
    return Func(
        F(field), keys, template=template, arg_joiner=" = ANY(", output_field=BooleanField()
    )


def match_few(field: str, rows: QuerySet[Any], sql_type: str) -> Func:
    """A filter like `field__in=rows`, for rows that are a small part of a table that only grows.

    PostgreSQL lists their keys first and then follows its indexes. For a join, it would often
    rather scan the whole table, with the rows of all earlier classes.
    """
    return match_any(field, ArraySubquery(rows.order_by().values("pk")), sql_type)


def take_first[Row](rows: list[Row]) -> Row | None:
    return rows[0] if rows else None
