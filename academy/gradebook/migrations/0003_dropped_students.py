"""Students who left a class with work in it come back into its gradebook, as dropped.

Their seats were deleted. The audit trail still has the name on the roster, and when they left.
"""

from django.db import migrations
from django.utils import timezone


def seat_dropped(apps, schema_editor):
    model = apps.get_model
    seats = model("classes", "Membership")._base_manager
    deleted = model("audit", "Entry").objects.filter(
        content_type__app_label="classes", content_type__model="membership", action=2
    )

    def pairs(rows):
        return set(rows.exclude(school_class=None).order_by().values_list("school_class", "user").distinct())

    worked = pairs(model("gradebook", "GradebookEvent").objects) | pairs(model("quizzes", "Attempt").objects)
    for school_class, user in sorted(worked - pairs(seats)):
        seat = seats.model(school_class_id=school_class, user_id=user, how="hand")
        called = f"{seat.user.username} in {seat.school_class.name}"
        entry = deleted.filter(object_repr=called).order_by("-timestamp").first()
        was = {name: change[0] for name, change in (entry and entry.changes or {}).items()}
        seat.listed_as, seat.how = was.get("listed_as", ""), was.get("how", seat.how)
        seat.dropped_at = entry.timestamp if entry else timezone.now()
        seat.save()


class Migration(migrations.Migration):

    dependencies = [
        ("audit", "0002_append_only"),
        ("classes", "0004_dropped"),
        ("gradebook", "0002_append_only"),
    ]

    operations = [migrations.RunPython(seat_dropped, migrations.RunPython.noop)]
