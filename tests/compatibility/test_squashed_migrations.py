"""A new database, which the squashed migrations make, equals one that took every original step."""

import psycopg
import pytest

from academy.operations.archive.load import BackupLoader, known
from tests.launch.conftest import new_database

MIGRATE = """
from django.core.management import call_command
from academy.site.database.roles import grant_jail_rights
call_command("migrate", verbosity=1)
grant_jail_rights()
"""
# Django then finds each squashed migration partly applied, as on a site that is upgraded. It also
# rebuilds all its model classes, so the site's shortcut for that is compared too.
WITH_ORIGINALS = """
from django.db.migrations.graph import MigrationGraph
MigrationGraph.remove_replaced_nodes = MigrationGraph.remove_replacement_node
from django.db.migrations.state import ProjectState
from academy.site.database.migration_state import ADDITIONS
for name in ADDITIONS:
    setattr(ProjectState, name, getattr(ProjectState, name).__wrapped__)
"""
PUBLIC = "'public'::regnamespace"
QUERIES = {
    "relations and their grants": f"""
        SELECT relname, relkind, relacl::text FROM pg_class WHERE relnamespace = {PUBLIC}""",
    "columns and their grants": f"""
        SELECT relname, attname, format_type(atttypid, atttypmod), attnotnull, attidentity,
            attgenerated, attcollation, pg_get_expr(adbin, adrelid), attacl::text
        FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
        LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
        WHERE relnamespace = {PUBLIC} AND relkind = 'r' AND attnum > 0 AND NOT attisdropped""",
    "constraints": f"""
        SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid) FROM pg_constraint
        WHERE connamespace = {PUBLIC} AND contype <> 'n'""",
    "indexes": "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
    "triggers": "SELECT pg_get_triggerdef(oid), tgenabled FROM pg_trigger WHERE NOT tgisinternal",
    "functions": f"SELECT pg_get_functiondef(oid) FROM pg_proc WHERE pronamespace = {PUBLIC}",
    "numbers of rows": """
        SELECT tablename,
            query_to_xml(format('SELECT count(*) FROM %I', tablename), false, true, '')::text
        FROM pg_tables WHERE schemaname = 'public'""",
    "migrations": "SELECT app, name FROM django_migrations",
    "permissions and their groups": """
        SELECT app_label, model, codename, p.name, g.name FROM django_content_type t
        LEFT JOIN auth_permission p ON content_type_id = t.id
        LEFT JOIN auth_group_permissions ON permission_id = p.id
        LEFT JOIN auth_group g ON group_id = g.id""",
}


@pytest.fixture(scope="module")
def databases(manage):
    def describe(script):
        with new_database() as url:
            code, output = manage("shell", "-v0", "-c", script, DATABASE_URL=url)
            assert code == 0, output
            assert ("_squashed_" in output) == (script == MIGRATE)
            with psycopg.connect(url) as server:
                return {subject: set(server.execute(query)) for subject, query in QUERIES.items()}

    return describe(MIGRATE), describe(WITH_ORIGINALS + MIGRATE)


@pytest.mark.parametrize("subject", QUERIES)
def test_a_new_and_an_upgraded_database_have_the_same(subject, databases):
    new, upgraded = (database[subject] for database in databases)
    assert new
    differences = {"only new": new - upgraded, "only upgraded": upgraded - new}
    assert not any(differences.values()), str(differences)
    assert "grants" not in subject or "_jail=" in str(new)


def test_a_restore_takes_a_squashed_migration_only_if_the_backup_has_all_its_steps():
    def list_steps(applied):
        return {name for app, name in BackupLoader(applied).graph.nodes if app == "lti"}

    assert "0001_squashed_0004_linked_pages" in list_steps(known())
    older = {(app, name) for app, name in known() if app != "lti" or name < "0003"}
    assert list_steps(older) == {"0001_initial", "0002_delivery"}
