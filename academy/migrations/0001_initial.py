from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    operations = [
        migrations.CreateModel(
            name="Brand",
            fields=[
                (
                    "id",
                    models.SmallIntegerField(
                        default=1, editable=False, primary_key=True, serialize=False
                    ),
                ),
                ("name", models.CharField(default="Academy", max_length=60)),
                ("logo", models.BinaryField(default=b"")),
                ("logo_digest", models.CharField(blank=True, max_length=16)),
            ],
            options={"verbose_name": "name and logo", "default_permissions": ()},
        ),
    ]
