"""Compares a restored database with its backup, row by row."""

import json
import re
import zipfile
from itertools import compress

import psycopg

# To these tables a later version adds rows by itself. All others have exactly the rows they had.
GROWS = {"auth_group_permissions", "auth_permission", "django_content_type", "django_migrations"}
GROWS |= {"classes_invitation"}  # gets a closed line for each member from a roster
GROWS |= {"lessons_lessonrevision"}  # gets one that makes a graded quiz private
# This table grows in one baseline only, and upgraded_room.py checks all of its rows.
GROWS_IN = {("made_with_0.5.0", "quizzes_roomevent")}
# Its rows become plans, which test_class_dates.py checks. The backups have none.
REPLACED = "classes_classdate"
# Columns that a migration removes or fills. Each migration has a test of its own.
MIGRATED = {
    "classes_schoolclass": "opens_on closes_on",
    "lessons_draft": "base saves",
    "lessons_lesson": "published_id",
    "lessons_question": "is_private index_form",
    "lessons_quiz": "is_exam",
    "quizzes_quizschedule": """
        practice_open extends_dates kept_slots stand_ins hides_variants score_when feedback_when
        key_when holds_results counts_gain attempts_max kept_versions marks_released_at""",
}
# These are computed again for the questions that were stored without `index_form`.
INDEXED = {("lessons_question", name) for name in ("fingerprint", "words", "pages", "difficulty")}
# The only change to a verdict: from its first outdated sentence to the end of that text.
ADVICE = re.compile(rb' (Up to \d+ requests failed there|Without it,|With half of its)[^"]*')
MADE_PRIVATE = rb":exam: true\n"  # the only change to the text of a draft


def rows(server, table, columns):
    named = psycopg.sql.SQL(", ").join(map(psycopg.sql.Identifier, columns))
    query = psycopg.sql.SQL("COPY (SELECT {} FROM {}) TO STDOUT").format(
        named, psycopg.sql.Identifier(table)
    )
    with server.cursor().copy(query) as copy:
        return sorted(b"".join(map(bytes, copy)).splitlines())


def count_kept_rows(backup, database_url, encrypted=()):
    """Fails if a row of the backup is missing or has changed. `encrypted` names each
    "table.column" that has only row numbers in the backup's tables.
    """
    skipped = {(table, name) for table, names in MIGRATED.items() for name in names.split()}
    skipped |= {tuple(name.split(".")) for name in encrypted}
    changes = {}
    with zipfile.ZipFile(backup) as archive, psycopg.connect(database_url) as server:
        tables = json.loads(archive.read("manifest.json"))["tables"]
        skipped |= set() if "index_form" in tables["lessons_question"]["columns"] else INDEXED
        for name, table in tables.items():
            stays = [(name, column) not in skipped for column in table["columns"]]
            lines = archive.read(f"tables/{name}.copy").splitlines()
            kept = sorted(b"\t".join(compress(line.split(b"\t"), stays)) for line in lines)
            found = (
                [] if name == REPLACED else rows(server, name, compress(table["columns"], stays))
            )
            grows = name in GROWS or (backup.parent.name, name) in GROWS_IN
            found = [row for row in found if not grows or row in kept]
            if name == "lessons_draft":
                found, kept = (
                    [row.replace(MADE_PRIVATE, b"") for row in one] for one in (found, kept)
                )
            if name == "studio_judgement":
                kept = sorted(ADVICE.sub(b"", row) for row in kept)
            changes |= {} if found == kept else {name: set(found) ^ set(kept)}
    assert not changes, str(changes)
    return sum(table["rows"] for table in tables.values())
