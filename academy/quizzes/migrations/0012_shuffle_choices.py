from django.db import migrations, models


def keep_shuffling(apps, schema_editor):
    """Choices used to be shuffled in every quiz, and its author may have relied on that."""
    apps.get_model("quizzes", "QuizSchedule").objects.filter(shuffle=False).update(
        shuffle_choices=True
    )


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0011_answer_files")]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="shuffle_choices",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.RunPython(keep_shuffling, migrations.RunPython.noop),
    ]
