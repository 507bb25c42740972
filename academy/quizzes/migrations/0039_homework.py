import django.core.validators
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("quizzes", "0038_last_submission"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="attempt",
            name="is_partial",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="attempt",
            name="kept_parts",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="declined",
            field=models.CharField(
                blank=True, db_default="", default="", editable=False, max_length=32
            ),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="is_homework",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="omitted",
            field=models.JSONField(
                blank=True,
                db_default=models.Value([], models.JSONField()),
                default=list,
                editable=False,
            ),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="results",
            field=models.CharField(
                choices=[
                    ("release", "when an instructor releases them"),
                    ("closed", "when it has closed for everybody"),
                    ("at_once", "marks at once, and solutions when it has closed for everybody"),
                ],
                db_default="release",
                default="release",
                max_length=7,
            ),
        ),
        migrations.AlterField(
            model_name="attempt",
            name="finalize_reason",
            field=models.CharField(
                blank=True,
                choices=[
                    ("student", "submitted"),
                    ("time", "time was up"),
                    ("closed", "the quiz closed"),
                    ("staff", "ended by an instructor"),
                    ("copied", "copied from practice"),
                    ("double", "it was started twice"),
                ],
                max_length=8,
            ),
        ),
        migrations.AlterField(
            model_name="quizschedule",
            name="attempts_max",
            field=models.PositiveSmallIntegerField(
                blank=True,
                default=1,
                help_text="Empty: no limit.",
                null=True,
                validators=[
                    django.core.validators.MinValueValidator(1),
                    django.core.validators.MaxValueValidator(20),
                ],
            ),
        ),
        migrations.CreateModel(
            name="Help",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("subject", models.CharField(max_length=200)),
                ("at", models.DateTimeField()),
                (
                    "schedule",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to="quizzes.quizschedule",
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
            ],
            options={
                "default_permissions": (),
                "constraints": [
                    models.UniqueConstraint(
                        fields=("schedule", "user", "subject"), name="helped_once"
                    )
                ],
            },
        ),
    ]
