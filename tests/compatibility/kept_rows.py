"""Compares a restored database with its backup, row by row."""

import json
import zipfile

import psycopg

# To these tables a later version adds rows by itself. All others have exactly the rows they had.
GROWS = {"auth_group_permissions", "auth_permission", "django_content_type", "django_migrations"}
# Its rows become plans, which test_class_dates.py checks. The backups have none.
REPLACED = "classes_classdate"


def rows(server, table, columns):
    named = psycopg.sql.SQL(", ").join(map(psycopg.sql.Identifier, columns))
    query = psycopg.sql.SQL("COPY (SELECT {} FROM {}) TO STDOUT").format(
        named, psycopg.sql.Identifier(table)
    )
    with server.cursor().copy(query) as copy:
        return sorted(b"".join(map(bytes, copy)).splitlines())


def count_kept_rows(backup, database_url):
    """Fails if a row of the backup is missing or has changed."""
    with zipfile.ZipFile(backup) as archive, psycopg.connect(database_url) as server:
        tables = json.loads(archive.read("manifest.json"))["tables"]
        for name, table in tables.items():
            kept = sorted(archive.read(f"tables/{name}.copy").splitlines())
            found = [] if name == REPLACED else rows(server, name, table["columns"])
            assert [row for row in found if name not in GROWS or row in kept] == kept, name
    return sum(table["rows"] for table in tables.values())
