from typing import Any

import django.contrib.postgres.functions
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def mark_private(apps: Any, schema_editor: Any) -> None:
    exams = apps.get_model("lessons", "Quiz").objects.filter(is_exam=True, is_asked=True)
    uids = {
        uid for exam in exams for slot in exam.slots for uid in slot.get("of", [slot.get("ask")])
    }
    apps.get_model("lessons", "Question").objects.filter(uid__in=uids).update(is_private=True)
    schema_editor.connection.check_constraints()  # or the owner's index could not be created


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0017_finished_readers"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="question",
            name="difficulty",
            field=models.CharField(db_default="medium", default="medium", max_length=6),
        ),
        migrations.AddField(
            model_name="question",
            name="is_private",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="question",
            name="is_shared",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="question",
            name="is_withdrawn",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="question",
            name="owner",
            field=models.ForeignKey(
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
            ),
        ),
        migrations.AddField(
            model_name="question",
            name="pages",
            field=models.JSONField(db_default=models.Value([], models.JSONField()), default=list),
        ),
        migrations.AddField(
            model_name="question",
            name="secret",
            field=models.UUIDField(
                db_default=django.contrib.postgres.functions.RandomUUID(), editable=False
            ),
        ),
        migrations.AddField(
            model_name="question",
            name="stands_alone",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="question",
            name="words",
            field=models.TextField(db_default="", default=""),
        ),
        migrations.AddField(
            model_name="questionversion",
            name="has_fixed_key",
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.RunPython(mark_private, migrations.RunPython.noop),
    ]
