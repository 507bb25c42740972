from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("studio", "0012_verdicts_without_advice")]

    operations = [
        migrations.AddField(
            model_name="judgement",
            name="digest",
            field=models.CharField(db_default="", default="", editable=False, max_length=32),
        )
    ]
