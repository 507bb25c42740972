"""Copies one student's rows to many others inside the database."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from django.apps import apps
from django.db import connection, transaction
from django.db.models import CharField, Field, Model, UUIDField

from academy.accounts.models import User
from academy.classes.models import Membership
from academy.gradebook.models import GradebookEvent
from academy.quizzes.models import Attempt

# Each table has the path to its owner, and follows the tables that it refers to.
OWNERS = {
    "quizzes.Attempt": "user",
    "quizzes.AttemptItem": "attempt__user",
    "quizzes.ResponseEvent": "item__attempt__user",
    "quizzes.Receipt": "attempt__user",
    "quizzes.GradeEvent": "item__attempt__user",
    "gradebook.GradebookEvent": "user",
    "labs.Run": "owner",
    "exercises.Version": "user",
    "exercises.Submission": "user",
    "exercises.Achievement": "user",
    "exercises.Token": "user",
    "studio.Design": "user",
    "studio.Exhibit": "user",
    "studio.Judgement": "user",
    "studio.FirstPass": "user",
    "studio.Decision": "user",
    "oncall.Shift": "user",
    "learning.SharedReport": "user",
    "calendars.Feed": "user",
    "lessons.SectionRead": "user",
    "lessons.Prediction": "user",
    "mail.Recipient": "user",
    "help_requests.HelpRequest": "user",
}
type Maps = Mapping[Any, str]  # by model, a temporary table of (old id, owner of the copy, new id)


@contextmanager
def copy_work(source: User, targets: Sequence[User]) -> Iterator[None]:
    """Gives each target a copy of the rows that the source gains inside the block."""
    before = list_rows(source)
    yield
    maps: dict[Any, str] = {}
    with transaction.atomic():
        for model, ids in list_rows(source).items():
            maps[model] = allocate_ids(model, sorted(ids - before[model]), targets)
            copy_rows(model, source, maps)


def list_rows(user: User) -> dict[type[Model], set[Any]]:
    paths = {apps.get_model(label): path for label, path in OWNERS.items()}
    return {
        model: set(model._base_manager.filter(**{path: user}).values_list("pk", flat=True))
        for model, path in paths.items()
    }


def allocate_ids(model: type[Model], ids: list[Any], targets: Sequence[User]) -> str:
    """Returns the name of the map. New numbers rise with the old ones, so logs keep their order."""
    table = model._meta.db_table
    kind, new = "bigint", f"nextval(pg_get_serial_sequence('{table}', 'id'))"
    if isinstance(model._meta.pk, UUIDField):
        kind, new = "uuid", "gen_random_uuid()"
    pairs = (
        f"SELECT * FROM unnest(%s::{kind}[]) old, unnest(%s::bigint[]) owner ORDER BY old, owner"  # noqa: S608
    )
    with connection.cursor() as cursor:
        cursor.execute(
            f"CREATE TEMPORARY TABLE map_{table} ON COMMIT DROP AS "  # noqa: S608
            f"SELECT old, owner, {new} AS new FROM ({pairs}) pairs",
            [ids, [target.pk for target in targets]],
        )
        cursor.execute(f"CREATE INDEX ON map_{table} (old, owner)")
    return f"map_{table}"


def copy_rows(model: type[Model], source: User, maps: Maps) -> None:
    table, fields = model._meta.db_table, model._meta.concrete_fields
    columns = ", ".join(f'"{field.column}"' for field in fields)
    values = ", ".join(translate_column(field, source, maps) for field in fields)
    with connection.cursor() as cursor:
        cursor.execute(
            f"INSERT INTO {table} ({columns}) SELECT {values} "  # noqa: S608
            f"FROM {table} original JOIN {maps[model]} map ON map.old = original.id"
        )


def translate_column(field: Field[Any, Any], source: User, maps: Maps) -> str:
    """The SQL for a column's value in the copy."""
    value, related = f'original."{field.column}"', field.related_model
    if field.primary_key:
        return "map.new"
    if related is User:
        return f"CASE WHEN {value} = {source.pk} THEN map.owner ELSE {value} END"
    if related is Membership:
        return f"(SELECT id FROM {Membership._meta.db_table} WHERE user_id = map.owner)"  # noqa: S608
    if related in maps:
        return look_up(maps[related], value)
    if field.unique and isinstance(field, CharField):  # a receipt's code, or the key of a link
        key = f"upper(left(md5(random()::text), {field.max_length}))"
        return f"CASE WHEN {value} IS NOT NULL THEN {key} END"
    if field.model is GradebookEvent and field.name == "why":  # it names the attempt
        attempt = look_up(maps[Attempt], f"({value} #>> '{{attempts,0,id}}')::uuid")
        return f"coalesce(jsonb_set({value}, '{{attempts,0,id}}', to_jsonb({attempt})), {value})"
    return value


def look_up(table: str, old: str) -> str:
    return f"(SELECT m.new FROM {table} m WHERE m.old = {old} AND m.owner = map.owner)"  # noqa: S608
