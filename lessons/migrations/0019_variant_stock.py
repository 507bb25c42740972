import django.db.models.deletion
from django.db import migrations, models

# Predictions count as having variants until their runs have been compared.
DIVIDE_PREDICTIONS = """
    UPDATE lessons_question SET had_public_runs = true WHERE type = 'predict';
    UPDATE lessons_questionversion SET has_fixed_key = false
    WHERE question_id IN (SELECT id FROM lessons_question WHERE type = 'predict');
"""


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0018_variants"),
    ]

    operations = [
        migrations.AddField(
            model_name="question",
            name="had_public_runs",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.CreateModel(
            name="VariantStock",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("lab_version", models.PositiveIntegerField()),
                ("engine_version", models.PositiveIntegerField()),
                ("runs", models.SmallIntegerField(default=0)),
                ("runs_wanted", models.PositiveSmallIntegerField(default=0)),
                ("wanted_at", models.DateTimeField(null=True)),
                ("failures", models.PositiveSmallIntegerField(default=0)),
                (
                    "version",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="stocks",
                        to="lessons.questionversion",
                    ),
                ),
            ],
            options={
                "default_permissions": (),
            },
        ),
        migrations.CreateModel(
            name="PreparedVariant",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("digest", models.CharField(max_length=64)),
                ("purpose", models.CharField(max_length=8)),
                ("dealt", models.JSONField()),
                ("pins", models.JSONField(default=list)),
                (
                    "stock",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="variants",
                        to="lessons.variantstock",
                    ),
                ),
            ],
            options={
                "default_permissions": (),
            },
        ),
        migrations.AddConstraint(
            model_name="variantstock",
            constraint=models.UniqueConstraint(
                fields=("version", "lab_version", "engine_version"), name="one_stock_per_version"
            ),
        ),
        migrations.AddConstraint(
            model_name="preparedvariant",
            constraint=models.UniqueConstraint(
                fields=("stock", "digest"), name="each_variant_stocked_once"
            ),
        ),
        migrations.RunSQL(DIVIDE_PREDICTIONS, migrations.RunSQL.noop),
    ]
