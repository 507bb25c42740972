"""Querysets whose SQL is written once, for the queries that nearly every request makes.

Django takes longer to build and compile a queryset than PostgreSQL takes to answer it, and that was
about half of a page's time. Only the statement is kept, so every call reads the database.
"""

from __future__ import annotations

from collections.abc import Callable
from copy import copy
from functools import cache, wraps
from inspect import signature
from typing import Any, TypeVar

from django.db import connections
from django.db.models import Expression, Field, Func, Model, QuerySet
from django.db.transaction import TransactionManagementError

Row = TypeVar("Row")


class Argument(Expression):
    """Stands for an argument while the queryset is built."""

    def __init__(self, position: int) -> None:
        super().__init__(output_field=Field())
        self.position = position

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


def compile_once(select: Callable[..., QuerySet[Any, Row]]) -> Callable[..., list[Row]]:
    """Turns a function that builds a queryset into one that returns its rows.

    The function runs only once, so it must not read the clock or look at its arguments. It may only
    compare fields with them. An argument is a plain value or a model, and None matches no row.
    """

    @cache
    def compile_query() -> tuple[Any, Any, str, tuple[Any, ...]]:
        rows = select(*map(Argument, range(len(signature(select).parameters))))
        compiler = rows.query.get_compiler(rows.db)
        sql, slots = compiler.as_sql()
        converters = compiler.get_converters([column for column, *_ in compiler.select])
        compiler.get_converters = lambda columns: converters
        return rows, compiler, sql, slots

    @wraps(select)
    def fetch(*arguments: Any) -> list[Row]:
        rows, compiled, sql, slots = compile_query()
        values = [one.pk if isinstance(one, Model) else one for one in arguments]
        params = tuple(values[one.position] if isinstance(one, Argument) else one for one in slots)
        compiler, query = copy(compiled), copy(rows.query)
        compiler.connection = connections[compiler.using]
        if query.select_for_update and compiler.connection.get_autocommit():
            raise TransactionManagementError(f"{select.__name__} locks rows outside a transaction.")
        compiler.as_sql = lambda: (sql, params)
        query.get_compiler = lambda *args, **kwargs: compiler
        bound: Any = QuerySet(rows.model, query)
        bound._iterable_class, bound._fields = rows._iterable_class, rows._fields
        return list(bound)

    return fetch


def unnest(keys: Any, sql_type: str) -> Func:
    """Lets `field__in` take an argument that is a list of keys."""
    return Func(keys, template=f"SELECT unnest(%(expressions)s::{sql_type}[])")


def take_first(rows: list[Row]) -> Row | None:
    return rows[0] if rows else None
