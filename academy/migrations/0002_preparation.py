"""Releases up to 0.7.1 compare only migrations, so this one also makes them refuse the database."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("academy", "0001_initial")]

    operations = [
        migrations.CreateModel(
            name="Preparation",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("version", models.CharField(max_length=40)),
                ("backup", models.TextField(blank=True)),
            ],
            options={"default_permissions": ()},
        ),
    ]
