import datetime
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('quizzes', '0012_shuffle_choices'),
    ]

    operations = [
        migrations.AddField(
            model_name='attemptitem',
            name='draft_event',
            field=models.UUIDField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='responseevent',
            name='waited',
            field=models.DurationField(db_default=datetime.timedelta(0), default=datetime.timedelta(0)),
        ),
        migrations.CreateModel(
            name='LateFile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('data', models.BinaryField()),
                ('item', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='late_file', to='quizzes.attemptitem')),
            ],
            options={
                'default_permissions': (),
            },
        ),
    ]
