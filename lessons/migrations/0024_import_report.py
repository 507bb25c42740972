from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0023_search_spellings")]

    operations = [
        migrations.AddField(
            model_name="draft",
            name="import_report",
            field=models.JSONField(blank=True, db_default=[], default=list),
        ),
    ]
