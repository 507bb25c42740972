"""A class's list of dates, as releases up to 50c7fcea stored it, becomes a plan."""

from datetime import UTC, date, datetime
from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.planning import terms
from academy.planning.models import Item
from lessons.publishing import revisions

pytestmark = [pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
LESSON = '---\nid: "9.1"\ntitle: Clocks\n---\n# Clocks\n\n## Drift {#drift}\n\nText.\n'


def march(day, hour=12):
    return datetime(2027, 3, day, hour, tzinfo=UTC)


def migrate(*rows, keeps_ids=True):
    """Without `keeps_ids`, the first step is as release 0.3.0 made it."""
    old = (
        MigrationLoader(None, replace_migrations=False)
        .project_state(("planning", "0001_initial"))
        .apps
    )
    model = old.get_model("classes", "ClassDate")
    connection.check_constraints()  # PostgreSQL alters no table that has deferred checks
    with connection.schema_editor() as editor:
        editor.create_model(model)
    model.objects.bulk_create(model(pk=900 + n, **row) for n, row in enumerate(rows))
    with connection.schema_editor() as editor:
        import_module("academy.planning.migrations.0002_class_dates").make_plans(old, editor)
        if not keeps_ids:
            editor.execute("UPDATE planning_itemdates SET id = -id")
        editor.execute(import_module("academy.planning.migrations.0003_former_ids").KEEP_IDS)


def enrol(school, name, section=None):
    user = User.objects.create(username=name)
    Membership.objects.create(school_class=school, user=user, section=section, agreed_at=march(1))
    return user


def list_dates(user):
    [term] = terms.list_terms(user)
    return [
        (week.number, entry.title, entry.opens_at, entry.due_at)
        for week in term.weeks
        for entry in week.entries
    ]


def test_every_student_keeps_their_dates():
    revisions.take_file(LESSON)
    school = SchoolClass.objects.create(name="Systems", time_zone="Europe/Berlin")
    long = SchoolClass.objects.create(name="Long", opens_on=date(2027, 3, 10))
    undated = SchoolClass.objects.create(name="Undated")
    evening = school.sections.create(name="Evening")
    alice, bob, carol = enrol(school, "alice", evening), enrol(school, "bob"), enrol(long, "carol")
    whole, section = {"school_class_id": school.pk}, {"section_id": evening.pk}
    far = datetime(2040, 1, 1, tzinfo=UTC)
    migrate(
        whole | {"lesson_number": "9.1", "opens_at": march(1), "due_at": march(4)},
        whole | section | {"lesson_number": "9.1", "due_at": march(3)},
        whole | {"item": "Report", "due_at": march(14, 23)},  # a Monday in Berlin
        whole | section | {"item": "Demo", "opens_at": march(9)},
        whole | {"lesson_number": "7.7", "due_at": march(5)},
        {"school_class_id": long.pk, "item": "Early", "due_at": march(1)},
        {"school_class_id": long.pk, "item": "Late", "due_at": far},
    )

    report = (3, "Report", None, march(14, 23))
    assert list_dates(bob) == [(1, "Lesson 9.1 Clocks", march(1), march(4)), report]
    assert list_dates(alice) == [
        (1, "Lesson 9.1 Clocks", None, march(3)),
        (2, "Demo", march(9), None),
        report,
    ]
    assert list_dates(carol) == [(1, "Early", None, march(1)), (60, "Late", None, far)]
    term = terms.load_term(school)
    assert term.plan.first_day == date(2027, 3, 1)
    assert term.find("lesson:7.7").is_missing and term.find("lesson:7.7").due_at == march(5)
    assert term.find("lesson:9.1").uid == "date-900"  # as calendars know it
    assert Item.objects.create(plan=term.plan, week_id=term.weeks[0].pk, name="New").pk > 906
    assert terms.load_term(undated) is None


def list_uids(user):
    return [entry.uid for term in terms.list_terms(user) for entry in term.entries]


@pytest.fixture
def school():
    """Alice is in its section, and Bob in none."""
    revisions.take_file(LESSON)
    made = SchoolClass.objects.create(name="Systems", time_zone="Europe/Berlin")
    made.evening = made.sections.create(name="Evening")
    made.alice, made.bob = enrol(made, "alice", made.evening), enrol(made, "bob")
    return made


def migrate_three_dates(school, **how):
    whole, section = {"school_class_id": school.pk}, {"section_id": school.evening.pk}
    migrate(
        whole | {"item": "Report", "due_at": march(4)},
        whole | section | {"item": "Demo", "due_at": march(9)},
        whole | section | {"item": "Report", "due_at": march(5)},
        **how,
    )


@pytest.mark.parametrize(("keeps_ids", "report"), [(True, "date-902"), (False, "date-900")])
def test_calendars_keep_the_uids_that_they_were_last_given(school, keeps_ids, report):
    migrate_three_dates(school, keeps_ids=keeps_ids)
    assert list_uids(school.alice) == [report, "date-901"]
    assert list_uids(school.bob) == ["date-900"]
    assert Item.objects.create(plan=school.plan, week=school.plan.weeks.first()).pk > 902
