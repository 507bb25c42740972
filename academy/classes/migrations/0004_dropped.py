from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [("classes", "0003_names")]

    operations = [
        migrations.AddField(model_name="membership", name="dropped_at", field=models.DateTimeField(blank=True, editable=False, null=True)),
        migrations.AddField(model_name="membership", name="is_asked_back", field=models.BooleanField(default=False, editable=False)),
    ]
