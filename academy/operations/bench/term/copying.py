"""Copies one student's rows to many others inside the database."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from django.apps import apps
from django.db import connection, transaction
from django.db.models import CharField, Field, Model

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
type Maps = Mapping[Any, str]  # by model, a temporary table of (old id, number of the copy, new id)


@contextmanager
def copy_work(source: User, targets: Sequence[User]) -> Iterator[None]:
    """Gives each target a copy of the rows that the source gains inside the block."""
    before = list_rows(source)
    yield
    maps: dict[Any, str] = {}
    owners = [target.pk for target in targets]
    with transaction.atomic():
        for model, ids in list_rows(source).items():
            maps[model] = allocate_ids(model, sorted(ids - before[model]), owners)
            copy_rows(model, maps, lambda field: translate_column(field, source, maps))


def list_rows(user: User) -> dict[type[Model], set[Any]]:
    paths = {apps.get_model(label): path for label, path in OWNERS.items()}
    return {
        model: set(model._base_manager.filter(**{path: user}).values_list("pk", flat=True))
        for model, path in paths.items()
    }


def allocate_ids(model: type[Model], ids: list[Any], copies: Sequence[int]) -> str:
    """Returns the name of the map. New numbers rise with the old ones, so logs keep their order."""
    table, pk = model._meta.db_table, model._meta.pk
    kind, new = "bigint", f"nextval(pg_get_serial_sequence('{table}', '{pk.column}'))"
    if pk.db_type(connection) == "uuid":
        kind, new = "uuid", "gen_random_uuid()"
    if pk.is_relation:  # the map of the other table has the new id
        new = "old"
    pairs = f"SELECT * FROM unnest(%s::{kind}[]) old, unnest(%s::bigint[]) copy ORDER BY old, copy"  # noqa: S608
    with connection.cursor() as cursor:
        cursor.execute(
            f"CREATE TEMPORARY TABLE map_{table} ON COMMIT DROP AS "  # noqa: S608
            f"SELECT old, copy, {new} AS new FROM ({pairs}) pairs",
            [ids, list(copies)],
        )
        cursor.execute(f"CREATE INDEX ON map_{table} (old, copy); ANALYZE map_{table}")
    return f"map_{table}"


def copy_rows(model: type[Model], maps: Maps, translate: Callable[[Field[Any, Any]], str]) -> None:
    table = model._meta.db_table
    fields = [field for field in model._meta.concrete_fields if not field.generated]
    columns = ", ".join(f'"{field.column}"' for field in fields)
    values = ", ".join(map(translate, fields))
    with connection.cursor() as cursor:
        cursor.execute(
            f"INSERT INTO {table} ({columns}) SELECT {values} "  # noqa: S608
            f"FROM {table} original JOIN {maps[model]} map "
            f'ON map.old = original."{model._meta.pk.column}" ORDER BY map.copy, map.old'
        )


def translate_column(field: Field[Any, Any], source: User, maps: Maps) -> str:
    """The SQL for a column's value in the copy."""
    value, related = f'original."{field.column}"', field.related_model
    if related is User:
        return f"CASE WHEN {value} = {source.pk} THEN map.copy ELSE {value} END"
    if related is Membership:
        return f"(SELECT id FROM {Membership._meta.db_table} WHERE user_id = map.copy)"  # noqa: S608
    return translate_keys(field, maps)


def translate_keys(field: Field[Any, Any], maps: Maps) -> str:
    """A copy gets unique values of its own, and refers to other copies where there are any."""
    value = f'original."{field.column}"'
    if field.related_model in maps:
        return f"coalesce({look_up(maps[field.related_model], value)}, {value})"
    if field.primary_key:
        return "map.new"
    if field.unique and isinstance(field, CharField):  # a receipt's code, or the key of a link
        key = f"upper(left(md5(random()::text), {field.max_length}))"
        return f"CASE WHEN {value} IS NOT NULL THEN {key} END"
    if field.model is GradebookEvent and field.name == "why":  # it names the attempt
        attempt = look_up(maps[Attempt], f"({value} #>> '{{attempts,0,id}}')::uuid")
        return f"coalesce(jsonb_set({value}, '{{attempts,0,id}}', to_jsonb({attempt})), {value})"
    return value


def look_up(table: str, old: str) -> str:
    return f"(SELECT m.new FROM {table} m WHERE m.old = {old} AND m.copy = map.copy)"  # noqa: S608
