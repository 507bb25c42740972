"""The tables of a new database. Upgrades and older backups use the migrations in `replaces`."""

import django.contrib.postgres.functions
import django.contrib.postgres.indexes
import django.contrib.postgres.search
import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def keep_original_names(apps, schema_editor):
    """Question began as QuestionName, and PostgreSQL kept these names when its table was renamed.
    The statements are deferred because Django defers the last index.
    """
    schema_editor.deferred_sql += [
        "ALTER SEQUENCE lessons_question_id_seq RENAME TO lessons_questionname_id_seq",
        "ALTER INDEX lessons_question_pkey RENAME TO lessons_questionname_pkey",
        "ALTER INDEX lessons_question_uid_key RENAME TO lessons_questionname_uid_key",
        "ALTER INDEX lessons_question_uid_98f41137_like RENAME TO lessons_questionname_uid_643f464b_like",
    ]


class Migration(migrations.Migration):

    replaces = [('lessons', '0001_initial'), ('lessons', '0002_search_entry'), ('lessons', '0003_authoring'), ('lessons', '0004_progress'), ('lessons', '0005_bank'), ('lessons', '0006_withdrawn'), ('lessons', '0007_lesson_shape'), ('lessons', '0008_search_words'), ('lessons', '0009_search_kinds'), ('lessons', '0010_media_and_modules'), ('lessons', '0011_exams_and_own_concepts'), ('lessons', '0012_lesson_splits'), ('lessons', '0013_task_quizzes'), ('lessons', '0014_prediction'), ('lessons', '0015_lesson_audience'), ('lessons', '0016_holders_and_twins'), ('lessons', '0017_finished_readers'), ('lessons', '0018_variants'), ('lessons', '0019_variant_stock'), ('lessons', '0020_quiz_display'), ('lessons', '0021_page_history')]

    initial = True

    dependencies = [
        ('accounts', '__first__'),
    ]

    operations = [
        migrations.CreateModel(
            name='FileFault',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=300, unique=True)),
                ('number', models.CharField(blank=True, max_length=8)),
                ('problems', models.JSONField()),
                ('since', models.DateTimeField(auto_now_add=True)),
            ],
            options={
                'ordering': ['name'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='LessonShape',
            fields=[
                ('sha256', models.CharField(max_length=64, primary_key=True, serialize=False)),
                ('form', models.PositiveSmallIntegerField()),
                ('data', models.JSONField()),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='MediaFile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=90, unique=True)),
                ('data', models.BinaryField()),
                ('size_bytes', models.PositiveIntegerField(verbose_name='bytes')),
                ('width', models.PositiveIntegerField(blank=True, null=True)),
                ('height', models.PositiveIntegerField(blank=True, null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True, verbose_name='uploaded')),
            ],
            options={
                'verbose_name': 'picture or file',
                'verbose_name_plural': 'pictures and files',
                'ordering': ['-created_at'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Module',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveSmallIntegerField(unique=True)),
                ('title', models.CharField(max_length=100)),
            ],
            options={
                'ordering': ['number'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Lesson',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.CharField(help_text='As readers see it: 8.5', max_length=8, unique=True)),
                ('order', models.PositiveIntegerField(help_text='module * 1000 + its place there, so that 8.10 follows 8.9', unique=True)),
                ('title', models.CharField(max_length=200)),
                ('lead', models.CharField(blank=True, max_length=400)),
                ('minutes', models.PositiveSmallIntegerField(default=20)),
                ('farewell', models.CharField(blank=True, help_text='For readers who come to a withdrawn lesson.', max_length=300)),
                ('withdrawn_at', models.DateTimeField(blank=True, null=True)),
                ('splits', models.JSONField(db_default=[], default=list, editable=False)),
                ('audience', models.CharField(choices=[('dated', 'Classes that plan it, from its date'), ('classes', 'Classes that plan it, at any time'), ('everyone', 'Everyone, also without an account')], db_default='everyone', default='everyone', max_length=8, verbose_name='who can read it')),
                ('held_by', models.ForeignKey(db_index=False, editable=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('forwards', models.JSONField(db_default={}, default=dict, editable=False)),
                ('deleted_pages', models.JSONField(db_default={}, default=dict, editable=False)),
                ('route_additions', models.JSONField(db_default={}, default=dict, editable=False)),
            ],
            options={
                'ordering': ['order'],
                'constraints': [],
                'permissions': [('publish_lesson', 'Can publish lessons, restore revisions and settle conflicts')],
            },
        ),
        migrations.CreateModel(
            name='LessonRevision',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('n', models.PositiveIntegerField(verbose_name='revision')),
                ('source', models.TextField()),
                ('sha256', models.CharField(editable=False, max_length=64)),
                ('origin', models.CharField(choices=[('file', 'course file'), ('admin', 'edited here')], max_length=8)),
                ('note', models.CharField(blank=True, max_length=200)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('author', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='revisions', to='lessons.lesson')),
            ],
            options={
                'ordering': ['lesson', '-n'],
                'constraints': [models.UniqueConstraint(fields=('lesson', 'n'), name='one_revision_per_number'), models.CheckConstraint(condition=models.Q(('n__gte', 1)), name='revision_numbers_start_at_one')],
            },
        ),
        migrations.CreateModel(
            name='SearchEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('section', 'Lesson'), ('concept', 'Concept'), ('lab', 'Lab'), ('exercise', 'Exercise'), ('brief', 'Design brief')], max_length=8)),
                ('key', models.CharField(max_length=90)),
                ('place', models.CharField(blank=True, max_length=80)),
                ('title', models.CharField(max_length=300)),
                ('text', models.TextField()),
                ('updated_at', models.DateTimeField(auto_now=True)),
                ('lesson', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
                ('words', models.TextField(blank=True, default='')),
                ('vector', models.GeneratedField(db_persist=True, expression=django.contrib.postgres.search.CombinedSearchVector(django.contrib.postgres.search.CombinedSearchVector(django.contrib.postgres.search.CombinedSearchVector(django.contrib.postgres.search.CombinedSearchVector(django.contrib.postgres.search.CombinedSearchVector(django.contrib.postgres.search.SearchVector('title', config='english', weight='A'), '||', django.contrib.postgres.search.SearchVector('title', config='simple', weight='A'), django.contrib.postgres.search.SearchConfig('english')), '||', django.contrib.postgres.search.SearchVector('words', config='english', weight='B'), django.contrib.postgres.search.SearchConfig('english')), '||', django.contrib.postgres.search.SearchVector('words', config='simple', weight='B'), django.contrib.postgres.search.SearchConfig('english')), '||', django.contrib.postgres.search.SearchVector('text', config='english', weight='C'), django.contrib.postgres.search.SearchConfig('english')), '||', django.contrib.postgres.search.SearchVector('text', config='simple', weight='D'), django.contrib.postgres.search.SearchConfig('english')), output_field=django.contrib.postgres.search.SearchVectorField())),
            ],
            options={
                'verbose_name_plural': 'search entries',
                'default_permissions': (),
                'indexes': [django.contrib.postgres.indexes.GinIndex(fields=['vector'], name='search_entry_vector')],
                'constraints': [models.UniqueConstraint(fields=('kind', 'key'), name='one_search_entry_per_key')],
            },
        ),
        migrations.CreateModel(
            name='Draft',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('source', models.TextField()),
                ('base', models.PositiveIntegerField()),
                ('settles', models.PositiveIntegerField(blank=True, null=True)),
                ('note', models.CharField(blank=True, max_length=200)),
                ('saves', models.PositiveIntegerField(default=1)),
                ('saved_at', models.DateTimeField(auto_now=True)),
                ('author', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='drafts', to='lessons.lesson')),
            ],
            options={
                'ordering': ['-saved_at'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('lesson', 'author'), name='one_draft_per_author')],
            },
        ),
        migrations.CreateModel(
            name='OpenEditor',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('seen_at', models.DateTimeField()),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='open_editors', to='lessons.lesson')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('lesson', 'user'), name='one_open_editor_per_user')],
            },
        ),
        migrations.CreateModel(
            name='GuideDone',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('guide', models.CharField(max_length=80)),
                ('done_at', models.DateTimeField(auto_now_add=True)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='guides_done', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('user', 'lesson', 'guide'), name='guide_done_once')],
            },
        ),
        migrations.CreateModel(
            name='LessonPlace',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('section', models.CharField(blank=True, max_length=80)),
                ('seen_at', models.DateTimeField()),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='lesson_places', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'indexes': [models.Index(fields=['user', '-seen_at'], name='lessons_les_user_id_f5c873_idx')],
                'constraints': [models.UniqueConstraint(fields=('user', 'lesson'), name='one_place_in_a_lesson')],
            },
        ),
        migrations.CreateModel(
            name='SectionRead',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('section', models.CharField(max_length=80)),
                ('read_at', models.DateTimeField(auto_now_add=True)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='sections_read', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('user', 'lesson', 'section'), name='section_read_once')],
            },
        ),
        migrations.CreateModel(
            name='Quiz',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=40, unique=True)),
                ('title', models.CharField(blank=True, max_length=300)),
                ('slots', models.JSONField(default=list)),
                ('order', models.PositiveSmallIntegerField(default=0)),
                ('is_asked', models.BooleanField(default=True)),
                ('lesson', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='quizzes', to='lessons.lesson')),
                ('is_exam', models.BooleanField(db_default=False, default=False)),
                ('task', models.CharField(blank=True, db_default='', default='', max_length=100)),
                ('display', models.CharField(db_default='card', default='card', max_length=6)),
            ],
            options={
                'verbose_name_plural': 'quizzes',
                'ordering': ['lesson__order', 'order'],
                'default_permissions': ('view',),
            },
        ),
        migrations.CreateModel(
            name='OwnConcept',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('slug', models.CharField(max_length=40, unique=True)),
                ('name', models.CharField(max_length=100)),
                ('definition', models.TextField()),
                ('section', models.CharField(blank=True, max_length=80)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
            ],
            options={
                'ordering': ['lesson__order', 'pk'],
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='Prediction',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=16)),
                ('question', models.TextField()),
                ('choice', models.TextField()),
                ('made_at', models.DateTimeField(auto_now_add=True)),
                ('lesson', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='lessons.lesson')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('user', 'lesson', 'key'), name='predicted_once')],
            },
        ),
        migrations.CreateModel(
            name='Question',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('uid', models.CharField(max_length=40, unique=True)),
                ('type', models.CharField(max_length=20)),
                ('lesson', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='questions', to='lessons.lesson')),
                ('fingerprint', models.CharField(db_default='', default='', max_length=64)),
                ('difficulty', models.CharField(db_default='medium', default='medium', max_length=6)),
                ('is_private', models.BooleanField(db_default=False, default=False)),
                ('is_shared', models.BooleanField(db_default=False, default=False)),
                ('is_withdrawn', models.BooleanField(db_default=False, default=False)),
                ('owner', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('pages', models.JSONField(db_default=models.Value([], models.JSONField()), default=list)),
                ('secret', models.UUIDField(db_default=django.contrib.postgres.functions.RandomUUID(), editable=False)),
                ('stands_alone', models.BooleanField(db_default=False, default=False)),
                ('words', models.TextField(db_default='', default='')),
                ('had_public_runs', models.BooleanField(db_default=False, default=False)),
            ],
            options={
                'default_permissions': (),
            },
        ),
        migrations.CreateModel(
            name='QuestionVersion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('n', models.PositiveIntegerField()),
                ('source', models.TextField()),
                ('spec', models.JSONField()),
                ('key', models.JSONField()),
                ('rule', models.CharField(blank=True, max_length=40)),
                ('points', models.DecimalField(decimal_places=2, max_digits=6)),
                ('concepts', models.JSONField(default=list)),
                ('sha256', models.CharField(max_length=64)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('question', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='versions', to='lessons.question')),
                ('has_fixed_key', models.BooleanField(db_default=True, default=True)),
            ],
            options={
                'ordering': ['question', 'n'],
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('question', 'n'), name='one_question_version_per_number'), models.UniqueConstraint(fields=('question', 'sha256'), name='one_question_version_per_text'), models.CheckConstraint(condition=models.Q(('points__gt', 0)), name='question_points_above_zero')],
            },
        ),
        migrations.CreateModel(
            name='VariantStock',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lab_version', models.PositiveIntegerField()),
                ('engine_version', models.PositiveIntegerField()),
                ('runs', models.SmallIntegerField(default=0)),
                ('runs_wanted', models.PositiveSmallIntegerField(default=0)),
                ('wanted_at', models.DateTimeField(null=True)),
                ('failures', models.PositiveSmallIntegerField(default=0)),
                ('version', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='stocks', to='lessons.questionversion')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('version', 'lab_version', 'engine_version'), name='one_stock_per_version')],
            },
        ),
        migrations.CreateModel(
            name='PreparedVariant',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('digest', models.CharField(max_length=64)),
                ('purpose', models.CharField(max_length=8)),
                ('dealt', models.JSONField()),
                ('pins', models.JSONField(default=list)),
                ('stock', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='variants', to='lessons.variantstock')),
            ],
            options={
                'default_permissions': (),
                'constraints': [models.UniqueConstraint(fields=('stock', 'digest'), name='each_variant_stocked_once')],
            },
        ),
        migrations.AddField(
            model_name='lesson',
            name='pending',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lessons.lessonrevision'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='published',
            field=models.ForeignKey(blank=True, help_text='What readers see.', null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lessons.lessonrevision'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='common',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lessons.lessonrevision'),
        ),
        migrations.AddField(
            model_name='lesson',
            name='withdrawn',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lessons.lessonrevision'),
        ),
        migrations.AddConstraint(
            model_name='lesson',
            constraint=models.CheckConstraint(condition=models.Q(('published', None), ('withdrawn', None), _connector='OR'), name='published_or_withdrawn'),
        ),
        migrations.AddField(
            model_name='question',
            name='current',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lessons.questionversion'),
        ),
        migrations.RunPython(keep_original_names, migrations.RunPython.noop),
    ]
