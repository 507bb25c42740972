from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0031_disclosures")]

    operations = [
        migrations.CreateModel(
            name="WebHost",
            fields=[
                ("name", models.TextField(primary_key=True, serialize=False)),
                ("at", models.DateTimeField()),
            ],
            options={"default_permissions": ()},
        ),
        migrations.AddField(
            model_name="outage",
            name="is_partial",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
