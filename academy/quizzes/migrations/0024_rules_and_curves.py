from decimal import Decimal

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0023_page_questions")]

    operations = [
        migrations.AddField(
            model_name="attemptitem",
            name="has_wrong_key",
            field=models.BooleanField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="curve_added",
            field=models.DecimalField(db_default=Decimal(0), decimal_places=2, default=Decimal(0), editable=False, max_digits=5),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="curve_full",
            field=models.DecimalField(db_default=Decimal(100), decimal_places=2, default=Decimal(100), editable=False, max_digits=5),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="extends_dates",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="accepted_key",
            field=models.TextField(blank=True, db_default="", default=""),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="adopts",
            field=models.ForeignKey(null=True, on_delete=models.CASCADE, related_name="adoptions", to="quizzes.regraderun"),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="schedule",
            field=models.ForeignKey(null=True, on_delete=models.CASCADE, related_name="rules", to="quizzes.quizschedule"),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="swept_to",
            field=models.UUIDField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="variants",
            field=models.JSONField(db_default=models.Value([], models.JSONField()), default=list),
        ),
        migrations.AddField(
            model_name="regraderun",
            name="versions",
            field=models.JSONField(db_default=models.Value([], models.JSONField()), default=list),
        ),
    ]
