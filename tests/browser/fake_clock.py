"""Lets an attempt's time pass without waiting for it."""

import datetime

import pytest
from django.db import transaction
from django.db.models import F

from academy.quizzes.attempts import deadlines
from academy.quizzes.models import Attempt


@pytest.fixture
def page(new_context):
    """A fake clock stays in its context, so these tests must not use the shared one."""
    return new_context().new_page()


@transaction.atomic  # or a worker could see the new start with the old deadline
def let_pass(schedule, seconds):
    Attempt.objects.update(started_at=F("started_at") - datetime.timedelta(seconds=seconds))
    deadlines.redate(schedule)
