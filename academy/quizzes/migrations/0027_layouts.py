from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0026_rooms")]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="instructions",
            field=models.TextField(blank=True, db_default="", default=""),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="layout",
            field=models.JSONField(
                blank=True,
                db_default=models.Value([], models.JSONField()),
                default=list,
                editable=False,
            ),
        ),
    ]
