"""The editor offers to put a published lesson into a week of a class."""

import pytest
from django.utils import timezone

from academy.classes import members
from academy.planning import editing
from academy.planning.models import Item, Plan
from lessons.models import Audience, Lesson
from lessons.publishing import revisions

pytestmark = pytest.mark.django_db


@pytest.fixture
def lesson(lesson_source, instructor):
    made, _ = revisions.take_file(lesson_source())
    Lesson.objects.update(audience=Audience.DATED, held_by=instructor)
    return made


def add(client, school, week_pk=0, **more):
    fields = {"lesson": "9.1", "week": f"{school.pk}:{week_pk}", **more}
    return client.post("/classes/add-lesson/", fields, follow=True)


def can_read(client):
    return client.get("/lessons/9.1/", follow=True).status_code == 200


@pytest.mark.quick
def test_a_class_without_a_plan_can_read_it_at_once(lesson, taught, as_user, instructor, alice):
    school, ines = taught(alice), as_user(instructor)
    assert f'value="{school.pk}:0"' in ines.get(f"/admin/lessons/lesson/{lesson.pk}/change/").text
    assert not can_read(as_user(alice))
    page = add(ines, school).text
    assert "week 1 of Systems</a>" in page and "Add to the class" not in page
    assert can_read(as_user(alice))
    assert "has this lesson already" in add(ines, school).text


@pytest.mark.parametrize("at_once", [False, True])
def test_a_later_week_opens_early_only_if_asked(
    lesson, taught, as_user, instructor, alice, at_once
):
    school = taught(alice)
    week = editing.start(school, None, timezone.localdate(), 3).weeks[2]
    page = add(as_user(instructor), school, week.pk, at_once=at_once).text
    assert Item.objects.get().week_id == week.pk
    assert can_read(as_user(alice)) == ("can read it now" in page) == at_once


@pytest.mark.quick
def test_only_the_instructor_of_an_open_class_adds(
    lesson, taught, as_user, instructor, alice, person
):
    school, colleague = taught(alice), person("carl", is_staff=True)
    colleague.groups.set(instructor.groups.all())
    for stranger in (alice, colleague):
        assert add(as_user(stranger), school).status_code == 404
    assert add(as_user(instructor), school, "x").status_code == 404
    assert "no longer in the plan" in add(as_user(instructor), school, 999_999).text
    members.archive(school)
    add(as_user(instructor), school)
    assert not Plan.objects.exists()
