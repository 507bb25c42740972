import uuid

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('labs', '0004_hosts_and_recordings'),
    ]

    operations = [
        migrations.CreateModel(
            name='LabArchive',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('engine_version', models.PositiveIntegerField()),
                ('labs', models.JSONField(help_text='The version of each lab, by its slug.')),
                ('data', models.BinaryField()),
                ('created_at', models.DateTimeField(auto_now_add=True)),
            ],
            options={
                'default_permissions': (),
            },
        ),
    ]
