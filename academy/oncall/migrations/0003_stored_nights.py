from django.db import migrations


def convert_shifts(apps, schema_editor):
    """An incident has a summary instead of a level, and a turn has a kind of job of its own."""
    jobs = apps.get_model("jobs", "Job").objects.filter(kind="shifts")
    for shift in apps.get_model("oncall", "Shift").objects.iterator():
        shift.night["incident"]["summary"] = shift.night["incident"].pop("level", "")
        if shift.post_mortem:
            shift.asked_at = shift.created_at
        else:
            jobs.filter(key=str(shift.pk)).update(kind="turns")
        shift.save(update_fields=["night", "asked_at"])


class Migration(migrations.Migration):
    dependencies = [("jobs", "0001_initial"), ("oncall", "0002_attempts")]

    operations = [migrations.RunPython(convert_shifts, migrations.RunPython.noop)]
