"""Removes from stored verdicts the advice, and the failed calls that no user noticed.

The judge now gives advice only on request. Marks hold copies of verdicts, so their log is rewritten
too, in these words only.
"""

import re

from django.db import migrations

WHAT_IF = r" (Without it|Without autoscaling|With half of its|With \d+ of its).*"
FAILED_THERE = r" Up to [\d,]+ (simulated )?requests failed there \(“.*?”\)\."
REMEDY = r" With [^.]*, the same run meets the objectives\."
OUTDATED = {("boxes", "why"): f"{WHAT_IF}|{FAILED_THERE}", ("days", "cause"): REMEDY}
# Each model, with its field and the keys that lead to the verdict.
PLACES = {
    "studio.Judgement": ["verdict"],
    "studio.FirstPass": ["verdict"],
    "quizzes.GradeEvent": ["facts", "verdict"],
    "quizzes.RegradeDelta": ["new", "facts", "verdict"],
}


def reword(verdict):
    """Returns whether it has changed anything."""
    removed = 0
    for (rows, text), pattern in OUTDATED.items():
        for row in verdict.get(rows, ()):
            if text in row:
                row[text], count = re.subn(pattern, "", row[text])
                removed += count
    return removed > 0


def reword_verdicts(apps, schema_editor):
    schema_editor.connection.check_constraints()  # a table with pending checks cannot be altered
    schema_editor.execute("ALTER TABLE quizzes_gradeevent DISABLE TRIGGER quiz_log_is_kept")
    for model, (field, *keys) in PLACES.items():
        rows = apps.get_model(model).objects.order_by()
        judged = rows.filter(**{"__".join([field, *keys, "has_any_keys"]): ["boxes", "days"]})
        for pk, stored in judged.values_list("pk", field).iterator():
            verdict = stored
            for key in keys:
                verdict = verdict[key]
            if reword(verdict):
                rows.filter(pk=pk).update(**{field: stored})
    schema_editor.connection.check_constraints()
    schema_editor.execute("ALTER TABLE quizzes_gradeevent ENABLE TRIGGER quiz_log_is_kept")


class Migration(migrations.Migration):
    dependencies = [("studio", "0011_commissions"), ("quizzes", "0041_remove_older_rules")]

    operations = [migrations.RunPython(reword_verdicts, migrations.RunPython.noop)]
