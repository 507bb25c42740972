import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('labs', '0007_real_clusters'),
        ('lectures', '0002_lecture_figure'),
        ('oncall', '0002_attempts'),
    ]

    operations = [
        migrations.AddField(
            model_name='lecture',
            name='shift',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='oncall.shift'),
        ),
        migrations.AlterField(
            model_name='lecture',
            name='run',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='labs.run'),
        ),
    ]
