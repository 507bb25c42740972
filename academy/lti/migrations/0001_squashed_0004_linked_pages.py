"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

import academy.lti.models
import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [('lti', '0001_initial'), ('lti', '0002_delivery'), ('lti', '0003_repair'), ('lti', '0004_linked_pages')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
        ('classes', '0008_invited_accommodations'),
        ('gradebook', '0004_categories'),
    ]

    operations = [
        migrations.CreateModel(
            name='RegistrationLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('token_hash', models.CharField(max_length=64, unique=True)),
                ('expires_at', models.DateTimeField()),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='SigningKey',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('private_pem', models.TextField()),
                ('created_at', models.DateTimeField(auto_now_add=True)),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='UsedNonce',
            fields=[
                ('value', models.CharField(max_length=100, primary_key=True, serialize=False)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Identity',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('issuer', models.CharField(max_length=255)),
                ('subject', models.CharField(max_length=255)),
                ('first_launch_at', models.DateTimeField(blank=True, null=True)),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'verbose_name': 'LMS identity',
                'verbose_name_plural': 'LMS identities',
                'default_permissions': ('view', 'delete'),
                'constraints': [models.UniqueConstraint(fields=('issuer', 'subject'), name='one_account_for_a_person'), models.UniqueConstraint(fields=('issuer', 'user'), name='one_person_for_an_account')],
            },
        ),
        migrations.CreateModel(
            name='Platform',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(help_text='As people call it, such as Moodle.', max_length=120)),
                ('issuer', models.CharField(help_text='Also called the platform ID.', max_length=255)),
                ('client_id', models.CharField(max_length=255, verbose_name='client ID')),
                ('deployment_ids', models.CharField(blank=True, help_text='Separated by spaces. A launch from another deployment is refused, with a page that shows its ID.', max_length=4000, verbose_name='deployment IDs')),
                ('auth_url', models.CharField(max_length=1000, validators=[academy.lti.models.check_origins], verbose_name='authentication URL')),
                ('token_url', models.CharField(max_length=1000, validators=[academy.lti.models.check_origins], verbose_name='access token URL')),
                ('jwks_url', models.CharField(max_length=1000, validators=[academy.lti.models.check_origins], verbose_name='public keyset URL')),
                ('token_audience', models.CharField(blank=True, help_text='Only if the LMS asks for another audience than its access token URL.', max_length=1000)),
                ('other_origins', models.CharField(blank=True, help_text='Where people open the LMS, if that is not the host of the issuer or the authentication URL. Only these may show the site in a frame. Separated by spaces.', max_length=1000, validators=[academy.lti.models.check_origins], verbose_name='other addresses of the LMS')),
                ('is_active', models.BooleanField(default=True, help_text='Clear this to stop launches, rosters and grades.', verbose_name='active')),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('issuer', 'client_id'), name='registered_once')],
            },
        ),
        migrations.CreateModel(
            name='Course',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('deployment_id', models.CharField(max_length=255)),
                ('context_id', models.CharField(max_length=255)),
                ('title', models.CharField(max_length=255)),
                ('line_items_url', models.TextField(blank=True)),
                ('members_url', models.TextField(blank=True)),
                ('synced_at', models.DateTimeField(null=True)),
                ('sync_problem', models.TextField(blank=True)),
                ('school_class', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='classes.schoolclass')),
                ('platform', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='courses', to='lti.platform')),
                ('scopes', models.TextField(default='lineitem score')),
                ('outage', models.TextField(blank=True)),
                ('outage_since', models.DateTimeField(null=True)),
                ('linked_pages', models.JSONField(db_default=[], default=list, editable=False)),
            ],
            options={
                'verbose_name': 'LMS course',
                'ordering': ['pk'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('platform', 'deployment_id', 'context_id'), name='one_row_for_a_context')],
            },
        ),
        migrations.CreateModel(
            name='LineItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('url', models.TextField(blank=True)),
                ('needs_lookup', models.BooleanField(default=False)),
                ('is_active', models.BooleanField(default=True)),
                ('problem', models.TextField(blank=True)),
                ('column', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='gradebook.column')),
                ('course', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='line_items', to='lti.course')),
                ('compare_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('compared_at', models.DateTimeField(null=True)),
            ],
            options={
                'verbose_name': 'LMS grade column',
                'ordering': ['pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Member',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('role', models.CharField(choices=[('student', 'student'), ('assistant', 'teaching assistant'), ('instructor', 'instructor')], max_length=12)),
                ('is_listed', models.BooleanField(default=True)),
                ('course', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='members', to='lti.course')),
                ('identity', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='members', to='lti.identity')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('course', 'identity'), name='once_in_a_course')],
            },
        ),
        migrations.CreateModel(
            name='Score',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('points', models.DecimalField(decimal_places=8, max_digits=12, null=True)),
                ('max', models.DecimalField(decimal_places=2, max_digits=8, null=True)),
                ('state', models.CharField(choices=[('waiting', 'waiting'), ('accepted', 'accepted'), ('refused', 'refused'), ('differs', 'different in the LMS'), ('held', 'not released yet')], max_length=8)),
                ('answer', models.CharField(blank=True, max_length=400)),
                ('tried_at', models.DateTimeField(null=True)),
                ('line_item', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='scores', to='lti.lineitem')),
                ('member', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='scores', to='lti.member')),
                ('status', models.PositiveSmallIntegerField(null=True)),
                ('tries', models.PositiveIntegerField(default=0)),
                ('retry_at', models.DateTimeField(null=True)),
                ('submitted_at', models.DateTimeField(null=True)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('line_item', 'member'), name='one_score_for_a_cell')],
            },
        ),
    ]
