from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0024_rules_and_curves")]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="holds_results",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="marks_released_at",
            field=models.DateTimeField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="reminded_at",
            field=models.DateTimeField(blank=True, editable=False, null=True),
        ),
    ]
