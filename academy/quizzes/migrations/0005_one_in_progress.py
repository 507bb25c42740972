"""One attempt in progress for a user, quiz and class, also on PostgreSQL 14.

Where there are several, the one that was worked on last goes on. The others are handed in if they
have answers or runs; a worker then writes their receipts and marks them. Empty ones do not count.
"""

from django.db import migrations, models

END_DOUBLES = """
WITH running AS (
    SELECT a.id, a.user_id, a.quiz_id, a.school_class_id, a.started_at,
        coalesce(bool_or(i.draft IS NOT NULL OR r.id IS NOT NULL), false) AS has_work,
        greatest(a.started_at, max(i.drafted_at), max(r.created_at), max(c.created_at)) AS worked_at
    FROM quizzes_attempt a
    LEFT JOIN quizzes_attemptitem i ON i.attempt_id = a.id
    LEFT JOIN quizzes_attemptrun r ON r.item_id = i.id
    LEFT JOIN labs_runcommand c ON c.run_id = r.run_id
    WHERE a.state = 'in_progress'
    GROUP BY a.id
), ranked AS (
    SELECT *, row_number() OVER (
        PARTITION BY user_id, quiz_id, school_class_id ORDER BY has_work DESC, worked_at DESC, id
    ) AS place
    FROM running
)
UPDATE quizzes_attempt a
SET state = CASE
        WHEN has_work THEN 'submitted'
        WHEN a.school_class_id IS NULL THEN 'abandoned'
        ELSE 'voided'
    END,
    submitted_at = worked_at,
    finalize_reason = 'double'
FROM ranked WHERE ranked.id = a.id AND place > 1
"""


class Migration(migrations.Migration):

    dependencies = [("quizzes", "0004_practice_closed")]

    operations = [
        # An earlier text of 0001 made this index on PostgreSQL 15 and newer.
        migrations.RunSQL("DROP INDEX IF EXISTS one_attempt_in_progress", migrations.RunSQL.noop),
        migrations.AlterField(
            model_name="attempt",
            name="finalize_reason",
            field=models.CharField(blank=True, choices=[("student", "handed in"), ("time", "time was up"), ("closed", "the quiz closed"), ("staff", "ended by an instructor"), ("double", "it was begun twice")], max_length=8),
        ),
        migrations.RunSQL([END_DOUBLES, "SET CONSTRAINTS ALL IMMEDIATE"], migrations.RunSQL.noop),
        migrations.AddConstraint(
            model_name="attempt",
            constraint=models.UniqueConstraint(condition=models.Q(("state", "in_progress")), fields=("user", "quiz", "school_class"), name="one_attempt_in_progress"),
        ),
        migrations.AddConstraint(
            model_name="attempt",
            constraint=models.UniqueConstraint(condition=models.Q(("school_class", None), ("state", "in_progress")), fields=("user", "quiz"), name="one_practice_in_progress"),
        ),
    ]
