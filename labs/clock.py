"""The database's clock, which decides every deadline, read without a query.

A host's own clock may be wrong. So the query that checks a pooled connection also asks for the
time, and the process keeps the difference. The reply was written between the question and its
arrival, and the difference changes only if it contradicts that (Cristian's algorithm). The error is
thus at most one round trip, and a host whose clock is right uses it unchanged.
"""

import time
from datetime import datetime, timedelta
from typing import Any

from django.db import models
from django.utils import timezone

offset_s = 0.0  # how far the database's clock is ahead of this host's


def now() -> datetime:
    return timezone.now() + timedelta(seconds=offset_s)


def read_unix_s() -> float:
    return time.time() + offset_s


def synchronize(connection: Any) -> None:
    """Takes a connection of psycopg, and raises its errors."""
    global offset_s
    asked_s = time.time()
    (database_s,) = connection.execute("SELECT date_part('epoch', clock_timestamp())").fetchone()
    offset_s = min(max(offset_s, database_s - time.time()), database_s - asked_s)


class DateTimeField(models.DateTimeField):
    """With `auto_now_add`, it takes the time from this clock."""

    def pre_save(self, model_instance: models.Model, add: bool) -> Any:
        if self.auto_now_add and add:
            setattr(model_instance, self.attname, now())
        return super().pre_save(model_instance, add=False)

    def get_col(self, alias: str, output_field: Any = None) -> Any:
        """In a query it is a plain field, because Django refuses to mix two classes of field."""
        is_own = output_field is None or output_field is self
        return super().get_col(alias, models.DateTimeField() if is_own else output_field)

    def deconstruct(self) -> Any:
        """The column is the same, so migrations need not know of this class."""
        name, _, arguments, options = super().deconstruct()
        return name, "django.db.models.DateTimeField", arguments, options
