"""Each class's list of dates becomes a plan whose items have their own dates.

An item keeps the id of its date, so that calendars recognise it. A section's date gets its id as a
negative key, which the next migration reads.
"""

from collections import defaultdict
from datetime import timedelta
from zoneinfo import ZoneInfo

from django.db import migrations

WEEKS_MAX = 60


def make_plans(apps, schema_editor):
    by_class = defaultdict(list)
    for date in apps.get_model("classes", "ClassDate").objects.all():
        by_class[date.school_class_id].append(date)
    for school_class in apps.get_model("classes", "SchoolClass").objects.filter(pk__in=by_class):
        make_plan(apps, school_class, by_class[school_class.pk])
    schema_editor.execute(
        "SELECT setval(pg_get_serial_sequence('planning_item', 'id'), max(id)) "
        "FROM classes_classdate"
    )


def make_plan(apps, school_class, dates):
    zone = ZoneInfo(school_class.time_zone)
    days = {date.pk: (date.due_at or date.opens_at).astimezone(zone).date() for date in dates}
    earliest = min(days.values())
    first_day = school_class.opens_on or earliest - timedelta(days=earliest.weekday())

    def find_week(day):
        return min(max((day - first_day).days // 7, 0), WEEKS_MAX - 1)

    plan = apps.get_model("planning", "Plan").objects.create(
        school_class=school_class, first_day=first_day
    )
    last_day = max(*days.values(), school_class.closes_on or first_day)
    weeks = [plan.weeks.create(position=n) for n in range(find_week(last_day) + 1)]
    items = {}
    for date in sorted(dates, key=lambda date: date.section_id is not None):
        kind, name = ("lesson", date.lesson_number) if date.lesson_number else ("date", date.item)
        moments = {"opens_at": date.opens_at, "due_at": date.due_at}
        if (kind, name) not in items:
            items[kind, name] = plan.items.create(
                pk=date.pk,
                week=weeks[find_week(days[date.pk])],
                position=len(items),
                kind=kind,
                name=name,
                has_own_dates=True,
                **({} if date.section_id else moments),
            )
        if date.section_id:
            items[kind, name].section_dates.create(
                pk=-date.pk, section_id=date.section_id, **moments
            )


class Migration(migrations.Migration):
    dependencies = [("planning", "0001_initial")]

    operations = [migrations.RunPython(make_plans, migrations.RunPython.noop)]
