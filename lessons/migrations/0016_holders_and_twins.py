"""A lesson that is held back gets its first author as its holder.

The next import of the course gives the questions their fingerprints.
"""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def choose_holders(apps, schema_editor):
    lessons = apps.get_model("lessons", "Lesson").objects
    for lesson in lessons.filter(~models.Q(audience="everyone") | models.Q(published=None)):
        first = lesson.revisions.order_by("n").first() or lesson.drafts.order_by("pk").first()
        lessons.filter(pk=lesson.pk).update(held_by=first and first.author_id)


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0015_lesson_audience"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="question",
            name="fingerprint",
            field=models.CharField(db_default="", default="", max_length=64),
        ),
        migrations.AddField(
            model_name="lesson",
            name="held_by",
            field=models.ForeignKey(
                db_index=False,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
            ),
        ),
        migrations.RunPython(choose_holders, migrations.RunPython.noop),
    ]
