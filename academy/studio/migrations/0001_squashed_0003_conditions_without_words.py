"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

import django.db.models.deletion
import django.utils.timezone
import uuid
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [('studio', '0001_initial'), ('studio', '0002_job_queue'), ('studio', '0003_conditions_without_words')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
        ('classes', '0003_names'),
        ('jobs', '0001_initial'),
        ('quizzes', '0004_practice_closed'),
    ]

    operations = [
        migrations.CreateModel(
            name='Design',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('drawing', models.JSONField(default=dict)),
                ('name', models.CharField(max_length=80)),
                ('slug', models.CharField(max_length=40)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('estimate', models.JSONField(default=dict)),
                ('share_key', models.CharField(editable=False, max_length=32, null=True, unique=True)),
                ('saved_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('item', models.OneToOneField(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='quizzes.attemptitem')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['-saved_at'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Exhibit',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('drawing', models.JSONField(default=dict)),
                ('slug', models.CharField(max_length=40)),
                ('named', models.BooleanField(default=False)),
                ('created_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('seat', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='classes.membership')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['created_at'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('seat', 'slug'), name='exhibited_once')],
            },
        ),
        migrations.CreateModel(
            name='Judgement',
            fields=[
                ('state', models.CharField(choices=[('waiting', 'Waiting'), ('running', 'Running'), ('done', 'Done'), ('cancelled', 'Cancelled')], default='waiting', max_length=9)),
                ('progress', models.JSONField(default=dict)),
                ('verdict', models.JSONField(default=dict)),
                ('created_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('drawing', models.JSONField(default=dict)),
                ('kind', models.CharField(choices=[('design', 'Design'), ('exhibit', 'Exhibit'), ('mark', 'Mark')], max_length=7)),
                ('brief', models.JSONField()),
                ('conditions', models.CharField(max_length=32)),
                ('runs', models.JSONField(default=dict)),
                ('design', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='studio.design')),
                ('exhibit', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='studio.exhibit')),
                ('item', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='quizzes.attemptitem')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['-created_at'],
                'default_permissions': (),
                'indexes': [models.Index(condition=models.Q(('state__in', ('waiting', 'running'))), fields=['created_at'], name='open_judgements')],
            },
        ),
    ]
