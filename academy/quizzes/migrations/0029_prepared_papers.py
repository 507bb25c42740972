import uuid

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0028_silent_devices")]

    operations = [
        migrations.CreateModel(
            name="PreparedPaper",
            fields=[
                (
                    "id",
                    models.UUIDField(
                        default=uuid.uuid4, editable=False, primary_key=True, serialize=False
                    ),
                ),
                ("recipe", models.CharField(max_length=32)),
                ("seed", models.CharField(max_length=32)),
                ("variants", models.JSONField(default=dict)),
                ("is_claimed", models.BooleanField(default=False)),
                ("created_at", models.DateTimeField(auto_now_add=True)),
                (
                    "schedule",
                    models.ForeignKey(
                        db_constraint=False,
                        on_delete=models.CASCADE,
                        related_name="prepared_papers",
                        to="quizzes.quizschedule",
                    ),
                ),
            ],
            options={"default_permissions": ()},
        ),
        migrations.CreateModel(
            name="PreparedItem",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("slot", models.PositiveSmallIntegerField()),
                ("question_version_id", models.BigIntegerField()),
                ("seed", models.CharField(max_length=32)),
                ("dealt", models.JSONField()),
                ("renderer", models.CharField(max_length=32)),
                ("parsed", models.TextField(blank=True)),
                ("blank_html", models.TextField(blank=True)),
                (
                    "paper",
                    models.ForeignKey(
                        db_constraint=False,
                        on_delete=models.CASCADE,
                        related_name="items",
                        to="quizzes.preparedpaper",
                    ),
                ),
            ],
            options={
                "default_permissions": (),
                "constraints": [
                    models.UniqueConstraint(
                        fields=("paper", "slot"), name="one_prepared_item_per_slot"
                    )
                ],
            },
        ),
    ]
