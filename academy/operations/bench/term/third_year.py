"""Ages a site of one class into its third year, with ten classes of one instructor, and guests."""

from datetime import timedelta
from typing import Any

from django.apps import apps
from django.db import connection, transaction
from django.db.models import DateField, DateTimeField, Field, Model
from django.utils import timezone

from academy.accounts import guests
from academy.accounts.models import User
from academy.classes.models import Role, SchoolClass
from academy.operations.bench.term.copying import Maps, allocate_ids, copy_rows, translate_keys
from labs.models import Run
from lessons.models import Quiz

WEEKS_AGO = (119, 102, 85, 68, 51, 34, 17, 0, 0)  # of each copy, so three classes are running
ARCHIVED_FROM_WEEKS = 85
GUESTS = 3000
NOT_COPIED = {"audit.Entry", "admin.LogEntry", "jobs.Job", "auditlog.LogEntry"}
NAMES = {  # which must differ between the copies
    "accounts.User.username",
    "classes.SchoolClass.name",
    "lti.Course.context_id",
    "lti.Identity.subject",
}
type Rows = dict[type[Model], set[Any]]


def age_site(first: SchoolClass) -> None:
    copy_class(first)
    add_guests()
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


@transaction.atomic
def copy_class(first: SchoolClass) -> None:
    """Each copy has students of its own."""
    copies = range(1, len(WEEKS_AGO) + 1)
    rows = find_rows(first)
    maps = {model: allocate_ids(model, sorted(ids), copies) for model, ids in rows.items()}
    for model in rows:  # in any order, because the commit checks the foreign keys
        copy_rows(model, maps, lambda field: translate_column(field, maps))
    assert first.opens_on
    old = SchoolClass.objects.filter(
        opens_on__lte=first.opens_on - timedelta(weeks=ARCHIVED_FROM_WEEKS)
    )
    old.update(archived_at=timezone.now() - timedelta(weeks=52))


def find_rows(school_class: SchoolClass) -> Rows:
    """The class, its students, its exams, and every row that refers to one of them."""
    students = school_class.memberships.filter(role=Role.STUDENT)
    found: Rows = {
        SchoolClass: {school_class.pk},
        User: set(students.values_list("user", flat=True)),
        Quiz: set(school_class.exams.values_list("quiz", flat=True)),
    }
    keys = [
        field
        for model in apps.get_models(include_auto_created=True)
        if model._meta.label not in NOT_COPIED and not model._meta.proxy and model not in found
        for field in model._meta.concrete_fields
        if field.is_relation
    ]
    unvisited = [(model, set(ids)) for model, ids in found.items()]
    while unvisited:
        target, ids = unvisited.pop()
        for key in (key for key in keys if key.related_model is target):
            referring = key.model._base_manager.filter(**{f"{key.name}__in": ids})
            if new := set(referring.values_list("pk", flat=True)) - found.get(key.model, set()):
                found.setdefault(key.model, set()).update(new)
                unvisited.append((key.model, new))
    return found


def translate_column(field: Field[Any, Any], maps: Maps) -> str:
    """The SQL for a column's value in the copy."""
    value = f'original."{field.column}"'
    if str(field) in NAMES:
        return f"'c' || map.copy || '-' || {value}"
    if str(field) == "lessons.Quiz.name":
        return f"left({value}, -6) || left(md5(random()::text), 6)"
    if isinstance(field, DateField):
        days = f"(ARRAY{[7 * weeks for weeks in WEEKS_AGO]})[map.copy]"
        unit = " * interval '1 day'" if isinstance(field, DateTimeField) else ""
        return f"{value} - {days}{unit}"
    return translate_keys(field, maps)


@transaction.atomic
def add_guests() -> None:
    """They came evenly and have two runs each. The next night's job deletes those of one day."""
    today, run = timezone.now().date(), Run.objects.filter(share_key=None).earliest("created_at")
    visitors = User.objects.bulk_create(
        User(
            username=f"guest-{number}",
            password="!",  # noqa: S106 - Django's mark for no password
            is_guest=True,
            seen_on=today - timedelta(days=number % (guests.IDLE_DAYS + 2)),
        )
        for number in range(GUESTS)
    )
    same = {
        name: getattr(run, name) for name in ("lab", "lab_version", "engine_version", "scenario")
    }
    Run.objects.bulk_create(
        Run(owner=guest, seed=seed, **same) for guest in visitors for seed in (1, 2)
    )
