from django.conf import settings
from django.db import migrations, models

MODES = [("room", "in a room"), ("take_home", "take-home"), ("paper", "on paper")]
RESPONSES = [
    (kind, kind.title()) for kind in ("draft", "check", "final", "late", "aside", "redeal")
]
EVENTS = [
    ("began", "Began"),
    ("moved", "Changed device"),
    ("outside", "Tried from outside the network"),
    ("locked", "Entered too many wrong codes"),
    ("admitted", "Admitted without the code"),
    ("reviewed", "Answers from another device reviewed"),
]


class Migration(migrations.Migration):
    dependencies = [
        ("quizzes", "0025_held_results"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="mode",
            field=models.CharField(
                choices=MODES, db_default="take_home", default="take_home", max_length=9
            ),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="networks",
            field=models.JSONField(
                blank=True, db_default=models.Value([], models.JSONField()), default=list
            ),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="code_version",
            field=models.PositiveIntegerField(db_default=0, default=0, editable=False),
        ),
        migrations.AddField(
            model_name="attempt",
            name="device",
            field=models.CharField(blank=True, db_default="", default="", max_length=32),
        ),
        migrations.AlterField(
            model_name="responseevent",
            name="kind",
            field=models.CharField(choices=RESPONSES, max_length=6),
        ),
        migrations.CreateModel(
            name="RoomEvent",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("kind", models.CharField(choices=EVENTS, max_length=8)),
                ("at", models.DateTimeField()),
                ("address", models.GenericIPAddressField(blank=True, null=True)),
                (
                    "schedule",
                    models.ForeignKey(
                        on_delete=models.CASCADE,
                        related_name="room_events",
                        to="quizzes.quizschedule",
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        on_delete=models.CASCADE, related_name="+", to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={"ordering": ["at", "pk"], "default_permissions": ()},
        ),
    ]
