from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0029_prepared_papers")]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="left_out",
            field=models.JSONField(
                blank=True,
                db_default=models.Value([], models.JSONField()),
                default=list,
                editable=False,
            ),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="accepted_answer",
            field=models.JSONField(blank=True, null=True),
        ),
    ]
