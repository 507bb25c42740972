"""A lesson stays finished when an upgrade makes an optional section required, as in 8.3."""

from importlib import import_module

import pytest
from django.apps import apps

from academy.accounts.models import User
from lessons.models import Lesson, SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.web.learning.small_course import write_lesson

pytestmark = pytest.mark.django_db


def test_a_finished_lesson_stays_finished_when_an_optional_section_becomes_required():
    lesson, _ = revisions.take_file(write_lesson("9.1"))
    alice, bob = (User.objects.create(username=name) for name in ("alice", "bob"))
    tracking.mark_lesson_read(alice, lesson)
    tracking.record_reading(bob, lesson, "bc")
    lesson, _ = revisions.take_file(write_lesson("9.1").replace("\noptional: d", ""))
    assert tracking.load_reading(alice, lesson).done == set("abcd")
    assert tracking.load_reading(bob, lesson).done == {"b", "c"}
    assert tracking.apply_splits(lesson, "abc", applied=0) == set("abcd")  # in a visitor's browser


def test_readers_whom_an_earlier_upgrade_set_back_have_finished_again():
    repair = import_module("lessons.migrations.0017_finished_readers")
    lesson = Lesson.objects.create(number="8.3", order=8003, splits=[["new", "old"]])
    for name, skipped in (("alice", 0), ("bob", 1)):
        user = User.objects.create(username=name)
        for id in repair.REQUIRED_BEFORE[skipped:]:
            SectionRead.objects.create(user=user, lesson=lesson, section=id)
    repair.keep_finished(apps, None)
    assert SectionRead.objects.get(section="base").user.username == "alice"
