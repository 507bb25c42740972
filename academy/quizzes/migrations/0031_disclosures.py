import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models

CASCADE = django.db.models.deletion.CASCADE


class Migration(migrations.Migration):
    dependencies = [
        ("quizzes", "0030_copied_corrections"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="disclosures_until",
            field=models.DateTimeField(blank=True, editable=False, null=True),
        ),
        migrations.AlterField(
            model_name="attempt",
            name="continues",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="continuations",
                to="quizzes.attempt",
            ),
        ),
        migrations.AlterField(
            model_name="roomevent",
            name="kind",
            field=models.CharField(
                choices=[
                    ("began", "Began"),
                    ("moved", "Changed device"),
                    ("outside", "Tried from outside the network"),
                    ("locked", "Entered too many wrong codes"),
                    ("admitted", "Admitted without the code"),
                    ("revoked", "Admission withdrawn"),
                    ("reviewed", "Answers from another device reviewed"),
                ],
                max_length=8,
            ),
        ),
        migrations.CreateModel(
            name="Disclosure",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("at", models.DateTimeField()),
                (
                    "schedule",
                    models.ForeignKey(
                        on_delete=CASCADE, related_name="disclosures", to="quizzes.quizschedule"
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        on_delete=CASCADE, related_name="+", to=settings.AUTH_USER_MODEL
                    ),
                ),
            ],
            options={
                "default_permissions": (),
                "constraints": [
                    models.UniqueConstraint(
                        fields=("schedule", "user"), name="one_disclosure_per_student"
                    )
                ],
            },
        ),
    ]
