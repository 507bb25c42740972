from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("classes", "0011_plan_exceptions")]

    operations = [
        migrations.AddField(
            model_name="schoolclass",
            name="is_sample",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddConstraint(
            model_name="schoolclass",
            constraint=models.UniqueConstraint(
                condition=models.Q(is_sample=True), fields=["created_by"], name="one_sample_each"
            ),
        ),
    ]
