"""Whatever belongs to a class is either copied for the next term, or listed here as left behind."""

from datetime import date
from decimal import Decimal

import pytest
from django.apps import apps

from academy.classes.models import SchoolClass
from academy.exams.models import Exam
from academy.gradebook import categories, columns, letters, missing_work
from academy.planning import copies
from academy.planning.models import Plan
from academy.quiz_management import scheduling
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.django_db, pytest.mark.clock("2027-01-04")]

ASKED = {"name", "time_zone", "opens_on", "closes_on"}  # the form has them, or they follow from it
# With a value that is not the default.
COPIED_FIELDS = {"shows_progress": False, "assistants_grant_dates": False}
COPIED_TABLES = {
    "classes.Section",
    "exams.Exam",
    "gradebook.Category",
    "gradebook.Column",
    "gradebook.LetterGrade",
    "gradebook.MissingWorkPolicy",
    "planning.Plan",
    "quizzes.QuizSchedule",
}
CHOSEN = {"quizzes.RegradeRun"}  # tests/web/exams/test_corrections.py has these
LEFT_BEHIND = {
    "the class's own identity and state": {
        *("id", "created_by", "created_at", "archived_at", "is_sample"),
        *("join_code", "code_expires_at", "door_open_until", "gradebook.KeptGrades"),
    },
    "people": {
        *("classes.Membership", "classes.Invitation", "classes.Removal"),
        *("classes.JoinRequest", "classes.Vacancy"),
    },
    "their work": {"quizzes.Attempt", "gradebook.GradebookEvent", "help_requests.HelpRequest"},
    "what happened during the term": {
        *("lectures.Lecture", "lectures.StoredPoll", "lectures.StoredVote"),
        "mail.Announcement",
    },
    "the next term has another course in the LMS": {"lti.Course"},
}


def test_every_setting_of_a_class_is_copied_or_listed_as_left_behind():
    settings = {
        field.name if field.concrete else field.related_model._meta.label
        for field in SchoolClass._meta.get_fields(include_hidden=True)
    }
    listed = set().union(ASKED, COPIED_FIELDS, COPIED_TABLES, CHOSEN, *LEFT_BEHIND.values())
    assert not settings ^ listed, "Copy it in `planning.copies`, or list it as left behind."


def test_a_copy_has_every_setting_that_is_listed_as_copied(taught, instructor, lesson_source):
    school = taught(**COPIED_FIELDS)
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    categories.add_defaults(school)
    sizes = {"points": Decimal(10), "weight": Decimal(1)}
    scheduling.set_quiz(school, Quiz.objects.get(), rules={}, **sizes)
    columns.add_column(school, title="Talk", **sizes)
    letters.replace_scale(school, letters.parse_scale("Pass 50\nFail 0"))
    missing_work.set_policy(school, counts_as_zero=False)
    school.sections.create(name="Evening")
    Plan.objects.create(school_class=school, first_day=date(2030, 1, 7))
    Exam.objects.create(school_class=school, title="Midterm", minutes=60)

    made = copies.copy(
        school, instructor, name="Next", opens_on=date(2031, 1, 6), time_zone="UTC", sections=True
    )
    assert {name: getattr(made, name) for name in COPIED_FIELDS} == COPIED_FIELDS
    for label in COPIED_TABLES:
        rows = apps.get_model(label).objects
        old, new = (rows.filter(school_class=one).count() for one in (school, made))
        assert old == new > 0, label
    assert not missing_work.is_counted(made)
