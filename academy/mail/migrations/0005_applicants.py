from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("mail", "0004_release_reminders"),
    ]

    operations = [
        migrations.AlterField(
            model_name="message",
            name="kind",
            field=models.CharField(
                choices=[
                    ("invitation", "Invitation"),
                    ("reset", "Password reset"),
                    ("receipt", "Receipt"),
                    ("announcement", "Announcement"),
                    ("reply", "Reply"),
                    ("release", "Reminder to release"),
                    ("applicants", "People wait for a place"),
                ],
                max_length=12,
            ),
        ),
    ]
