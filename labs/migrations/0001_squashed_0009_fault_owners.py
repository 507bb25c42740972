"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

import django.db.models.deletion
import django.utils.timezone
import uuid
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [('labs', '0001_initial'), ('labs', '0002_sharing_names_and_use'), ('labs', '0003_achieved'), ('labs', '0004_hosts_and_recordings'), ('labs', '0005_lab_archive'), ('labs', '0006_challenges_taken_on'), ('labs', '0007_real_clusters'), ('labs', '0008_lab_faults'), ('labs', '0009_fault_owners')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
    ]

    operations = [
        migrations.CreateModel(
            name='Poster',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=64, unique=True)),
                ('lab', models.CharField(max_length=40)),
                ('frame', models.TextField()),
                ('created_at', models.DateTimeField(auto_now_add=True)),
            ],
        ),
        migrations.CreateModel(
            name='Run',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('lab', models.CharField(max_length=40)),
                ('lab_version', models.PositiveIntegerField()),
                ('engine_version', models.PositiveIntegerField()),
                ('scenario', models.CharField(max_length=60)),
                ('parameters', models.JSONField(default=dict)),
                ('seed', models.BigIntegerField()),
                ('revision', models.PositiveIntegerField(default=0)),
                ('place', models.CharField(blank=True, help_text="Where it was started: a lesson's lab block, or the lab's own page.", max_length=120)),
                ('branched_at_us', models.BigIntegerField(blank=True, null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('owner', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='runs', to=settings.AUTH_USER_MODEL)),
                ('parent', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='branches', to='labs.run')),
                ('name', models.CharField(blank=True, max_length=80)),
                ('origin', models.CharField(choices=[('new', 'started'), ('branch', 'branch'), ('copy', 'copy'), ('shared', 'shared copy'), ('import', 'imported'), ('recorded', 'recording')], default='new', max_length=8)),
                ('share_key', models.CharField(blank=True, editable=False, help_text='Of a shared copy.', max_length=32, null=True, unique=True)),
                ('used_at', models.DateTimeField(default=django.utils.timezone.now, help_text='When somebody last played it.')),
                ('host', models.CharField(choices=[('simulator', 'simulator'), ('processes', 'real processes'), ('wall_clock', 'real processes, wall-clock time'), ('real', 'real servers')], db_default='simulator', default='simulator', max_length=10)),
                ('challenge', models.CharField(blank=True, db_default='', default='', help_text='What it was started for.', max_length=60)),
            ],
            options={
                'ordering': ['-created_at'],
                'indexes': [models.Index(fields=['owner', 'place', '-created_at'], name='labs_run_owner_i_e3cffc_idx'), models.Index(fields=['owner', '-used_at'], name='labs_run_owner_i_93e89b_idx')],
            },
        ),
        migrations.CreateModel(
            name='RunCommand',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('seq', models.PositiveIntegerField()),
                ('client_id', models.UUIDField(default=uuid.uuid4)),
                ('at_us', models.BigIntegerField()),
                ('action', models.CharField(max_length=40)),
                ('args', models.JSONField(default=dict)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('run', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='commands', to='labs.run')),
            ],
            options={
                'ordering': ['seq'],
                'constraints': [models.UniqueConstraint(fields=('run', 'seq'), name='command_seq_once'), models.UniqueConstraint(fields=('run', 'client_id'), name='command_client_id_once')],
            },
        ),
        migrations.CreateModel(
            name='ChallengePassed',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lab', models.CharField(max_length=40)),
                ('challenge', models.CharField(max_length=60)),
                ('t_us', models.BigIntegerField()),
                ('passed_at', models.DateTimeField(auto_now_add=True)),
                ('run', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='challenges_passed', to='labs.run')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='challenges_passed', to=settings.AUTH_USER_MODEL)),
                ('taken_on', models.BooleanField(db_default=True, default=True, help_text='The run was started for this challenge.')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('run', 'challenge'), name='challenge_passed_once_in_a_run')],
            },
        ),
        migrations.CreateModel(
            name='LabTried',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lab', models.CharField(max_length=40)),
                ('place', models.CharField(max_length=120)),
                ('tried_at', models.DateTimeField(auto_now_add=True)),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='labs_tried', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('user', 'place', 'lab'), name='lab_tried_once')],
            },
        ),
        migrations.CreateModel(
            name='Recording',
            fields=[
                ('run', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, primary_key=True, serialize=False, to='labs.run')),
                ('begun', models.BooleanField(default=False)),
                ('until_us', models.BigIntegerField(default=0)),
                ('deadline', models.DateTimeField(help_text='When the next chunk must be there.')),
                ('ending', models.TextField(blank=True, help_text='Why it ended; empty until then.')),
                ('begun_at', models.DateTimeField(blank=True, null=True)),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='RecordedChunk',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('index', models.PositiveIntegerField()),
                ('frame', models.BinaryField()),
                ('recording', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='chunks', to='labs.recording')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('recording', 'index'), name='recorded_chunk_once')],
            },
        ),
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
        migrations.CreateModel(
            name='LabFault',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lab', models.CharField(max_length=40)),
                ('code', models.CharField(help_text="A digest of the lab's code.", max_length=32)),
                ('parameters', models.CharField(help_text="A digest of the run's parameters.", max_length=32)),
                ('key', models.CharField(help_text="A run's id, or a digest.", max_length=60, verbose_name='computation')),
                ('text', models.TextField(verbose_name='fault')),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('owner', models.ForeignKey(db_constraint=False, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['-created_at'],
                'default_permissions': ('view', 'delete'),
                'constraints': [models.UniqueConstraint(fields=('code', 'key'), name='lab_fault_once')],
            },
        ),
    ]
