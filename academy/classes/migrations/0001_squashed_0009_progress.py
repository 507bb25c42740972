"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

import academy.classes.time_zones
import django.core.validators
import django.db.models.deletion
from decimal import Decimal
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [('classes', '0001_initial'), ('classes', '0002_agreed'), ('classes', '0003_names'), ('classes', '0004_dropped'), ('classes', '0005_sections'), ('classes', '0006_roster_addresses'), ('classes', '0007_removals'), ('classes', '0008_invited_accommodations'), ('classes', '0009_progress')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
    ]

    operations = [
        migrations.CreateModel(
            name='SchoolClass',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=120)),
                ('time_zone', models.CharField(default='UTC', help_text='IANA name: Europe/Berlin', max_length=64, validators=[academy.classes.time_zones.check_name])),
                ('opens_on', models.DateField(blank=True, null=True)),
                ('closes_on', models.DateField(blank=True, null=True)),
                ('join_code', models.CharField(blank=True, editable=False, max_length=12, null=True, unique=True)),
                ('code_expires_at', models.DateTimeField(blank=True, null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('archived_at', models.DateTimeField(blank=True, null=True)),
                ('created_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('shows_progress', models.BooleanField(db_default=False, default=True, editable=False)),
            ],
            options={
                'verbose_name': 'class',
                'verbose_name_plural': 'classes',
                'ordering': ['name', 'pk'],
                'default_permissions': ('add', 'change', 'view'),
                'constraints': [models.CheckConstraint(condition=models.Q(('opens_on__isnull', True), ('closes_on__isnull', True), ('opens_on__lte', models.F('closes_on')), _connector='OR'), name='a_class_opens_before_it_closes')],
            },
        ),
        migrations.CreateModel(
            name='Section',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=150)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='sections', to='classes.schoolclass')),
            ],
            options={
                'ordering': ['pk'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('school_class', 'name'), name='one_section_of_a_name')],
            },
        ),
        migrations.CreateModel(
            name='Membership',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('role', models.CharField(choices=[('student', 'student'), ('assistant', 'teaching assistant'), ('instructor', 'instructor')], default='student', max_length=12)),
                ('how', models.CharField(choices=[('code', 'by code'), ('roster', 'by roster'), ('link', 'by invitation'), ('hand', 'by hand'), ('platform', 'from the LMS')], max_length=8)),
                ('listed_as', models.CharField(blank=True, help_text='The name on the roster; the account is not changed by it.', max_length=150)),
                ('joined_at', models.DateTimeField(auto_now_add=True)),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='memberships', to=settings.AUTH_USER_MODEL)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='memberships', to='classes.schoolclass')),
                ('agreed_at', models.DateTimeField(blank=True, null=True)),
                ('name_is_news', models.BooleanField(default=False, editable=False)),
                ('dropped_at', models.DateTimeField(blank=True, editable=False, null=True)),
                ('is_asked_back', models.BooleanField(default=False, editable=False)),
                ('email', models.EmailField(blank=True, db_default='', default='', max_length=254)),
                ('extra_attempts', models.PositiveSmallIntegerField(db_default=0, default=0, validators=[django.core.validators.MaxValueValidator(10)])),
                ('first_name', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('last_name', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('student_number', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('time_factor', models.DecimalField(blank=True, decimal_places=2, max_digits=3, null=True, validators=[django.core.validators.MinValueValidator(Decimal('1')), django.core.validators.MaxValueValidator(Decimal('5'))])),
                ('section', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, to='classes.section')),
                ('progress_notice_at', models.DateTimeField(blank=True, editable=False, null=True)),
            ],
            options={
                'ordering': ['role', 'user__username'],
                'default_permissions': ('view',),
                'indexes': [models.Index(fields=['user', 'role'], name='classes_mem_user_id_be8b7a_idx')],
                'constraints': [models.UniqueConstraint(fields=('school_class', 'user'), name='once_in_a_class')],
            },
        ),
        migrations.CreateModel(
            name='Invitation',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(blank=True, max_length=150)),
                ('email', models.EmailField(blank=True, max_length=254)),
                ('username', models.CharField(blank=True, max_length=150)),
                ('token_hash', models.CharField(blank=True, editable=False, max_length=64, null=True, unique=True)),
                ('token_expires_at', models.DateTimeField(blank=True, editable=False, null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('used_at', models.DateTimeField(blank=True, null=True)),
                ('used_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='classes.membership')),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='invitations', to='classes.schoolclass')),
                ('ruled_out', models.ManyToManyField(blank=True, help_text='Members of whom staff said: somebody else.', related_name='+', to='classes.membership')),
                ('first_name', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('last_name', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('student_number', models.CharField(blank=True, db_default='', default='', max_length=150)),
                ('section', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, to='classes.section')),
                ('extra_attempts', models.PositiveSmallIntegerField(db_default=0, default=0, validators=[django.core.validators.MaxValueValidator(10)])),
                ('time_factor', models.DecimalField(blank=True, decimal_places=2, max_digits=3, null=True, validators=[django.core.validators.MinValueValidator(Decimal('1')), django.core.validators.MaxValueValidator(Decimal('5'))])),
            ],
            options={
                'ordering': ['name', 'email', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='ClassDate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lesson_number', models.CharField(blank=True, max_length=8, verbose_name='lesson')),
                ('item', models.CharField(blank=True, help_text='What it is, where it is no lesson: Project report', max_length=120)),
                ('opens_at', models.DateTimeField(blank=True, null=True)),
                ('due_at', models.DateTimeField(blank=True, null=True)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='dates', to='classes.schoolclass')),
                ('section', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='dates', to='classes.section')),
            ],
            options={
                'verbose_name': 'date',
                'ordering': [models.OrderBy(models.F('due_at'), nulls_last=True), 'opens_at', 'pk'],
                'default_permissions': ('view',),
                'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('lesson_number', ''), models.Q(('item', ''), _negated=True)), models.Q(models.Q(('lesson_number', ''), _negated=True), ('item', '')), _connector='OR'), name='a_date_is_of_a_lesson_or_an_item'), models.CheckConstraint(condition=models.Q(('opens_at__isnull', False), ('due_at__isnull', False), _connector='OR'), name='a_date_says_when'), models.CheckConstraint(condition=models.Q(('opens_at__isnull', True), ('due_at__isnull', True), ('opens_at__lt', models.F('due_at')), _connector='OR'), name='a_date_opens_before_it_is_due'), models.UniqueConstraint(condition=models.Q(('section', None)), fields=('school_class', 'lesson_number', 'item'), name='one_date_of_a_kind'), models.UniqueConstraint(fields=('section', 'lesson_number', 'item'), name='one_date_of_a_kind_in_a_section')],
            },
        ),
        migrations.CreateModel(
            name='SectionAssistant',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('membership', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='assists', to='classes.membership')),
                ('section', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='assistants', to='classes.section')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('section', 'membership'), name='assists_a_section_once')],
            },
        ),
        migrations.CreateModel(
            name='Removal',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='removals', to='classes.schoolclass')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('school_class', 'user'), name='removed_once')],
            },
        ),
    ]
