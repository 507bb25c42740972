import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0026_added_pages"), ("planning", "0004_topics_and_removals")]

    operations = [
        migrations.AddField(
            model_name="plan",
            name="drafted_pages",
            field=models.JSONField(db_default={}, default=dict, editable=False),
        ),
        migrations.AddField(
            model_name="plan",
            name="own_lesson",
            field=models.ForeignKey(
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="plans",
                to="lessons.lesson",
            ),
        ),
    ]
