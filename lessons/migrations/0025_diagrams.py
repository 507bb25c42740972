"""Formulas and diagrams are rendered differently, and a question's fingerprint comes from that.

A later migration indexes each question with an older `index_form` again.
"""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0024_import_report")]

    operations = [
        migrations.CreateModel(
            name="Diagram",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("sha256", models.CharField(max_length=64, unique=True)),
                ("drawing", models.JSONField()),
                ("created_at", models.DateTimeField(auto_now_add=True)),
            ],
            options={"default_permissions": ()},
        ),
        migrations.AddField(
            model_name="question",
            name="index_form",
            field=models.PositiveSmallIntegerField(db_default=0, default=0),
        ),
    ]
