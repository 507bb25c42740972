from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("quizzes", "0017_retries"),
    ]

    operations = [
        migrations.CreateModel(
            name="Heartbeat",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("at", models.DateTimeField()),
            ],
            options={
                "default_permissions": (),
            },
        ),
        migrations.CreateModel(
            name="Outage",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("start", models.DateTimeField()),
                ("end", models.DateTimeField(db_index=True)),
            ],
            options={
                "ordering": ["start"],
                "default_permissions": (),
            },
        ),
        migrations.AddField(
            model_name="attempt",
            name="made_up_until",
            field=models.DateTimeField(blank=True, null=True),
        ),
    ]
