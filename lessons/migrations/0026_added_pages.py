from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0025_diagrams")]

    operations = [
        migrations.AddField(
            model_name="lesson",
            name="added_after",
            field=models.JSONField(editable=False, null=True),
        ),
    ]
