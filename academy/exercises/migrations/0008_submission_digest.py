from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("exercises", "0007_program_questions")]

    operations = [
        migrations.AddField(
            model_name="submission",
            name="digest",
            field=models.CharField(db_default="", default="", editable=False, max_length=32),
        )
    ]
