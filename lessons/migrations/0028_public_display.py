from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0027_recent_imports"),
    ]

    operations = [
        migrations.AddField(
            model_name="quiz",
            name="public_display",
            field=models.CharField(blank=True, db_default="", default="", max_length=6),
        ),
    ]
