"""Release 0.3.0 made the optional section "base" of lesson 8.3 a required one, so those who had
finished the lesson no longer had. This repairs the sites that have already made that upgrade.
"""

from django.db import migrations, models

REQUIRED_BEFORE = [
    "hard",
    "promises",
    "copies",
    "partition",
    "consistency",
    "read-repair",
    "check-copies",
    "split-brain",
    "more-failures",
    "check-split-brain",
    "order",
    "versions",
    "check-clocks",
    "transactions",
    "data-versions",
    "two-phase-commit",
    "check-writes",
    "sharding",
    "check-sharding",
    "queries",
    "check-queries",
    "families",
    "stores",
    "check-growth",
    "production",
    "summary",
    "terms",
    "interview",
    "reading",
]


def keep_finished(apps, schema_editor):
    lesson = apps.get_model("lessons", "Lesson").objects.filter(number="8.3").first()
    if lesson is None or not lesson.splits:  # its text is still the old one, or never was
        return
    model = apps.get_model("lessons", "SectionRead")
    read = model.objects.filter(lesson=lesson, section__in=REQUIRED_BEFORE).values("user")
    finished = read.annotate(count=models.Count("pk"), at=models.Min("read_at"))
    for reader in finished.filter(count=len(REQUIRED_BEFORE)):
        row, is_new = model.objects.get_or_create(
            user_id=reader["user"], lesson=lesson, section="base"
        )
        if is_new:  # a route goes on after what was read last
            model.objects.filter(pk=row.pk).update(read_at=reader["at"])


class Migration(migrations.Migration):
    dependencies = [("lessons", "0016_holders_and_twins")]

    operations = [migrations.RunPython(keep_finished, migrations.RunPython.noop)]
