"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

from importlib import import_module

import academy.gradebook.models
import django.core.validators
import django.db.models.deletion
from decimal import Decimal
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [('gradebook', '0001_initial'), ('gradebook', '0002_append_only'), ('gradebook', '0003_dropped_students'), ('gradebook', '0004_categories'), ('gradebook', '0005_column_lms_key'), ('gradebook', '0006_final_grades'), ('gradebook', '0007_class_deletion')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
        ('audit', '0002_append_only'),
        ('classes', '0005_sections'),
        ('quizzes', '0002_append_only'),
    ]

    operations = [
        migrations.CreateModel(
            name='Category',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=120)),
                ('weight', models.DecimalField(decimal_places=2, default=Decimal('1'), max_digits=6)),
                ('drop_lowest', models.PositiveSmallIntegerField(default=0)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='categories', to='classes.schoolclass')),
                ('drops_by_percentage', models.BooleanField(db_default=False, default=False, editable=False)),
            ],
            options={
                'verbose_name_plural': 'categories',
                'ordering': ['pk'],
                'default_permissions': (),
                'constraints': [models.CheckConstraint(condition=models.Q(('weight__gte', 0)), name='category_weight_not_below_zero')],
            },
        ),
        migrations.CreateModel(
            name='Column',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=120)),
                ('points', models.DecimalField(decimal_places=2, default=Decimal('100'), help_text='The most there is to get.', max_digits=8)),
                ('weight', models.DecimalField(decimal_places=2, default=Decimal('1'), max_digits=6, validators=[django.core.validators.MinValueValidator(Decimal('0')), django.core.validators.MaxValueValidator(Decimal('1000'))])),
                ('order', models.PositiveSmallIntegerField(default=0)),
                ('hidden_from_students', models.BooleanField(default=False)),
                ('removed_at', models.DateTimeField(blank=True, null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('schedule', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='column', to='quizzes.quizschedule')),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='columns', to='classes.schoolclass')),
                ('category', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='columns', to='gradebook.category')),
                ('lms_key', models.CharField(default=academy.gradebook.models.generate_column_key, editable=False, max_length=20)),
                ('is_final', models.BooleanField(db_default=False, default=False, editable=False)),
            ],
            options={
                'ordering': ['order', 'pk'],
                'default_permissions': ('view',),
                'constraints': [models.CheckConstraint(condition=models.Q(('points__gt', 0)), name='column_points_above_zero'), models.CheckConstraint(condition=models.Q(('weight__gte', 0)), name='column_weight_not_below_zero'), models.UniqueConstraint(condition=models.Q(('is_final', True)), fields=('school_class',), name='one_column_of_final_grades')],
            },
        ),
        migrations.CreateModel(
            name='GradebookEvent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('points', models.DecimalField(decimal_places=8, max_digits=12, null=True)),
                ('max', models.DecimalField(decimal_places=2, max_digits=8)),
                ('state', models.CharField(choices=[('graded', 'graded'), ('exempt', 'exempt'), ('override', 'set by hand'), ('lifted', 'as graded again'), ('extension', 'extension')], max_length=9)),
                ('why', models.JSONField(default=dict)),
                ('reason', models.CharField(blank=True, max_length=300)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('actor', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('column', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='events', to='gradebook.column')),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='gradebook_events', to='classes.schoolclass')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='gradebook_events', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['pk'],
                'default_permissions': (),
                'indexes': [models.Index(fields=['school_class', 'column', 'user', '-id'], name='gradebook_g_school__14a3f8_idx')],
            },
        ),
        migrations.CreateModel(
            name='LetterGrade',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('letter', models.CharField(max_length=20)),
                ('percent_min', models.DecimalField(decimal_places=2, max_digits=5)),
                ('school_class', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='letter_grades', to='classes.schoolclass')),
            ],
            options={
                'ordering': ['-percent_min'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('school_class', 'percent_min'), name='one_letter_for_a_percentage')],
            },
        ),
        migrations.CreateModel(
            name='MissingWorkPolicy',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('counts_as_zero', models.BooleanField(default=True)),
                ('school_class', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='classes.schoolclass')),
            ],
            options={
                'verbose_name_plural': 'missing work policies',
                'default_permissions': (),
            },
        ),
        *import_module("academy.gradebook.migrations.0002_append_only").Migration.operations,
        *import_module("academy.gradebook.migrations.0007_class_deletion").Migration.operations,
    ]
