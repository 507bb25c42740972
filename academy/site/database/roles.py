"""The database role of the workers that hold jails, which is named after the site's own role.

It has only the rights listed here, so a new table is closed to it. The operator or the launcher
creates the role, because the site's role may not. docs/operating/sandbox.md says what it reaches.
"""

import os
from typing import Any

import psycopg
from django.core import checks
from django.db import connection, transaction

# Locking a row needs the right to update one of its columns, so those rights name a harmless one.
GRANTS = {
    "accounts_user": "SELECT (id, is_guest), UPDATE (date_joined)",
    "exercises_achievement": "SELECT, INSERT",
    "exercises_programquestion": "SELECT, UPDATE (is_done, dealt)",
    "exercises_storedmodule": "SELECT",
    "exercises_submission": "SELECT, UPDATE (state, progress, verdict, run_id, story)",
    "jobs_job": "SELECT, UPDATE (claim, tries, due_at, turn_at), DELETE",
    "labs_challengepassed": "INSERT",
    "labs_labarchive": "SELECT",
    "labs_labfault": "SELECT, INSERT",
    "labs_recordedchunk": "SELECT, INSERT",
    "labs_recording": "SELECT, INSERT, UPDATE (begun, begun_at, until_us, deadline, ending)",
    "labs_run": "SELECT, INSERT, UPDATE (name)",
    "labs_runcommand": "SELECT",
    "lessons_quiz": "SELECT (id, task)",
    "quizzes_attempt": "SELECT (id, quiz_id)",
    "quizzes_attemptitem": "SELECT (id, attempt_id)",
}
JAIL_ROLE = "to_regrole(quote_ident(current_user || '_jail'))::text"  # quoted, or NULL
HINT = "See “Database roles” in docs/operating/deployment.md."
SUPERUSER = (
    "DATABASE_URL names a PostgreSQL superuser. With an ordinary role, a stolen password would "
    "reach neither other databases nor the server's files and programs."
)
ONE_ROLE = (
    "The workers that hold jails have no database role of their own. With one, an escape from a "
    "jail could not read passwords, sessions or keys, or edit the gradebook or stored labs."
)


@transaction.atomic
def grant_jail_rights() -> None:
    """Replaces the role's rights with those of this version, if the role exists."""
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {JAIL_ROLE}")
        (role,) = cursor.fetchone()
        if role:
            database = connection.ops.quote_name(cursor.connection.info.dbname)
            cursor.execute(f"GRANT CONNECT ON DATABASE {database} TO {role}")
            cursor.execute(f"GRANT USAGE ON SCHEMA public TO {role}")
            tables = connection.introspection.django_table_names(only_existing=True)
            cursor.execute(f"REVOKE ALL ON {', '.join(tables)} FROM {role}")
            for table, rights in GRANTS.items():
                cursor.execute(f"GRANT {rights} ON {table} TO {role}")


def check_roles(**kwargs: Any) -> list[checks.CheckMessage]:
    """Only informs, so that scripts with `--fail-level WARNING` pass after an upgrade."""
    if not (url := os.environ.get("DATABASE_URL")):
        return []
    try:
        with psycopg.connect(url, connect_timeout=5) as server:
            query = f"SELECT current_setting('is_superuser')::bool, {JAIL_ROLE} IS NULL"
            ((is_superuser, has_one_role),) = server.execute(query)
    except psycopg.Error:
        text = "The database roles were not checked, because the database did not answer."
        return [checks.Info(text, id="roles.I003")]
    findings = (("roles.I001", SUPERUSER, is_superuser), ("roles.I002", ONE_ROLE, has_one_role))
    return [checks.Info(text, hint=HINT, id=id) for id, text, applies in findings if applies]
