from django.db import migrations, models

KINDS = ("draft", "check", "final", "late", "redeal")


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0020_variants")]

    operations = [
        migrations.AddField(
            model_name="attemptitem",
            name="earlier_deals",
            field=models.JSONField(db_default=models.Value([], models.JSONField()), default=list),
        ),
        migrations.AlterField(
            model_name="responseevent",
            name="kind",
            field=models.CharField(choices=[(kind, kind.title()) for kind in KINDS], max_length=6),
        ),
    ]
