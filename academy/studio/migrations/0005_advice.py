from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [("studio", "0004_first_passes")]

    operations = [
        migrations.AddField(model_name="judgement", name="first", field=models.JSONField(default=list, db_default=[])),
        migrations.AddField(model_name="judgement", name="advice", field=models.JSONField(default=dict, db_default={})),
    ]
