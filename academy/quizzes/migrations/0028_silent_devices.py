from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0027_layouts")]

    operations = [
        migrations.AddField(
            model_name="roomevent",
            name="silent_since",
            field=models.DateTimeField(blank=True, null=True),
        )
    ]
