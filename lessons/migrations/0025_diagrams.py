"""Formulas and diagrams are rendered differently, and a question's fingerprint comes from that.

The next import of the course indexes each question that has no `words` again. Until then the old
fingerprints stay, so that twins still find each other.
"""

from django.db import migrations, models


def forget_words(apps, schema_editor):
    questions = apps.get_model("lessons", "Question").objects
    questions.filter(current__source__iregex=r"[$`]|mermaid").update(words="")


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
        migrations.RunPython(forget_words, migrations.RunPython.noop),
    ]
