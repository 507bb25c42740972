from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("help_requests", "0001_initial")]

    operations = [
        migrations.AlterField(
            model_name="helprequest",
            name="school_class",
            field=models.ForeignKey(
                null=True, on_delete=models.CASCADE, related_name="+", to="classes.schoolclass"
            ),
        ),
    ]
