"""Reopened attempts, late days, and extensions that follow the class's rules.

No deadline and no mark changes: stored schedules go on counting hours, and a student's own rule
that gives less than the class's today is taken to be meant so.
"""

import django.db.models.deletion
from django.db import migrations, models

NAME_STRICTER = [
    "ALTER TABLE quizzes_policyoverride DISABLE TRIGGER quiz_log_is_kept",
    """
    UPDATE quizzes_policyoverride o SET stricter = to_jsonb(array_remove(ARRAY[
        CASE WHEN o.opens_at > coalesce(s.opens_at, '-infinity') THEN 'opens_at' END,
        CASE WHEN o.due_at < coalesce(s.due_at, 'infinity') THEN 'due_at' END,
        CASE WHEN o.closes_at < coalesce(s.closes_at, 'infinity') THEN 'closes_at' END,
        CASE WHEN o.time_limit_s < coalesce(s.time_limit_s, 2147483647) THEN 'time_limit_s' END,
        CASE WHEN o.attempts_max < coalesce(s.attempts_max, 32767) THEN 'attempts_max' END
    ], NULL))
    FROM quizzes_quizschedule s WHERE s.id = o.schedule_id
    """,
    "SET CONSTRAINTS ALL IMMEDIATE",
    "ALTER TABLE quizzes_policyoverride ENABLE TRIGGER quiz_log_is_kept",
]


class Migration(migrations.Migration):

    dependencies = [("quizzes", "0005_one_in_progress")]

    operations = [
        migrations.AddField(
            model_name="attempt",
            name="continues",
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name="continued_by", to="quizzes.attempt"),
        ),
        migrations.AddField(model_name="attempt", name="first_submitted_at", field=models.DateTimeField(blank=True, null=True)),
        migrations.AddField(model_name="attempt", name="reopened_until", field=models.DateTimeField(blank=True, null=True)),
        migrations.RemoveConstraint(model_name="challengeattempt", name="one_verdict_for_a_log"),
        migrations.AddConstraint(
            model_name="challengeattempt",
            constraint=models.UniqueConstraint(fields=("item", "run_uuid", "challenge", "commands_digest", "lab_version", "engine_version"), name="one_verdict_for_a_log"),
        ),
        migrations.AddField(model_name="quizschedule", name="late_zone", field=models.CharField(blank=True, db_default="", default="", max_length=64)),
        migrations.AddField(model_name="policyoverride", name="exact", field=models.BooleanField(default=False)),
        migrations.AddField(model_name="policyoverride", name="stricter", field=models.JSONField(blank=True, default=list)),
        migrations.RunSQL(NAME_STRICTER, migrations.RunSQL.noop),
    ]
