from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("exams", "0001_initial")]

    operations = [
        migrations.AddField(
            model_name="exam",
            name="instructions",
            field=models.TextField(blank=True, db_default="", default=""),
        ),
        migrations.AddField(
            model_name="exam",
            name="shuffle",
            field=models.BooleanField(db_default=True, default=True),
        ),
    ]
