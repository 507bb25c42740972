import django.core.validators
from django.db import migrations, models


def record_stays(apps, schema_editor):
    """A student who has left was counted from the creation of their enrolment."""
    former = apps.get_model("classes", "Membership")._base_manager.exclude(dropped_at=None)
    for enrolment in former.only("joined_at", "dropped_at"):
        stay = [enrolment.joined_at.isoformat(), enrolment.dropped_at.isoformat()]
        former.filter(pk=enrolment.pk).update(earlier_stays=[stay])


class Migration(migrations.Migration):
    dependencies = [
        ("classes", "0015_claims"),
    ]

    operations = [
        migrations.AddField(
            model_name="invitation",
            name="extra_days",
            field=models.PositiveSmallIntegerField(
                db_default=0, default=0, validators=[django.core.validators.MaxValueValidator(60)]
            ),
        ),
        migrations.AddField(
            model_name="joinrequest",
            name="declined_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="joinrequest",
            name="is_waiting",
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AddField(
            model_name="membership",
            name="earlier_stays",
            field=models.JSONField(
                blank=True,
                db_default=models.Value([], models.JSONField()),
                default=list,
                editable=False,
            ),
        ),
        migrations.AddField(
            model_name="membership",
            name="extra_days",
            field=models.PositiveSmallIntegerField(
                db_default=0, default=0, validators=[django.core.validators.MaxValueValidator(60)]
            ),
        ),
        migrations.AddField(
            model_name="schoolclass",
            name="assistants_grant_dates",
            field=models.BooleanField(
                db_default=True,
                default=True,
                verbose_name="Assistants may grant later dates for homework",
            ),
        ),
        migrations.RunPython(record_stays, migrations.RunPython.noop),
    ]
