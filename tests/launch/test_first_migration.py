"""The fast migration of an empty database makes what Django's plain way makes."""

import psycopg
import pytest
from django.db import migrations

from academy.site.database.first_migration import speed_up_plan
from tests.launch.conftest import new_database

PLAINLY = """
from django.apps import apps
from django.core.management import call_command
from django.db.models.signals import pre_migrate
from academy.site.database.first_migration import speed_up_plan
assert pre_migrate.disconnect(speed_up_plan, sender=apps.get_app_config("accounts"))
call_command("migrate")
"""
CONTENTS = (
    "SELECT * FROM information_schema.columns WHERE table_schema = 'public'",
    "SELECT * FROM information_schema.triggers",
    "SELECT * FROM pg_sequences",
    "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
    "SELECT conrelid::regclass, conname, pg_get_constraintdef(oid) FROM pg_constraint "
    "WHERE connamespace = 'public'::regnamespace",
    "SELECT app, name FROM django_migrations",
    "SELECT app_label, model, codename FROM auth_permission "
    "JOIN django_content_type type ON type.id = content_type_id",
    "SELECT name FROM auth_group",
)


def describe_database(url):
    name = url.rpartition("/")[2]
    with psycopg.connect(url) as database:
        rows = [row for query in CONTENTS for row in database.execute(query)]
    return {str(row).replace(name, "") for row in rows}


@pytest.mark.slow
def test_both_ways_make_the_same_database(manage):
    found = []
    for command in (["migrate"], ["shell", "-v0", "-c", PLAINLY]):
        with new_database() as url:
            code, said = manage(*command, DATABASE_URL=url)
            assert code == 0, said
            found.append(describe_database(url))
    assert len(found[0]) > 1000
    assert found[0] == found[1]


@pytest.mark.parametrize(
    ("app", "is_backwards", "is_changed"),
    [("contenttypes", False, True), ("contenttypes", True, False), ("labs", False, False)],
)
def test_only_the_plan_for_an_empty_database_is_changed(app, is_backwards, is_changed):
    migration, operation = (
        migrations.Migration("0001_initial", app),
        migrations.CreateModel("A", []),
    )
    migration.operations = [operation]
    speed_up_plan([(migration, is_backwards)])
    assert (migration.operations != [operation]) == is_changed
