from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("help_requests", "0002_reports_to_authors"),
    ]

    operations = [
        migrations.AddField(
            model_name="helprequest",
            name="passed_on_at",
            field=models.DateTimeField(null=True),
        ),
    ]
