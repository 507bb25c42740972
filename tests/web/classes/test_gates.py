"""Who passes each gate, and that a staff action checks its right without one."""

import pytest
from django.core.exceptions import PermissionDenied
from django.http import Http404

from academy.classes import gates, members
from academy.classes.access import Access
from academy.classes.models import Membership, Role
from academy.exams.invigilation.student_actions import ACTIONS
from academy.gradebook import cell_values, standings
from academy.quiz_management.actions.action import OWN_WORK
from academy.quiz_management.actions.decisions import LiftExcuse
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.rule_cases import set_exam

pytestmark = pytest.mark.django_db
EVERYTHING = Access(see=True, roster=True, manage=True)
# For a student, an assistant, an instructor and an administrator: in an open and an archived class.
ANSWERS = {
    "require_member_or_admin": ("ok ok ok ok", "ok ok ok ok"),
    "require_member": ("ok ok ok 403", "ok ok ok 403"),
    "require_staff": ("403 ok ok ok", "403 ok ok ok"),
    "require_staff_of_open_class": ("403 ok ok ok", "403 404 404 404"),
    "require_staff_member_of_open_class": ("403 ok ok 403", "403 403 403 403"),
    "require_instructor": ("403 403 ok ok", "403 403 ok ok"),
    "require_instructor_of_open_class": ("403 403 ok ok", "403 403 404 404"),
}


@pytest.fixture
def school(taught, alice, bob):
    """Bob is its assistant."""
    made = taught(alice, bob)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    return made


@pytest.fixture
def exam(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    return set_exam(school)


def test_each_gate_requires_what_its_name_says(
    rf, school, person, alice, bob, instructor, administrator
):
    def ask(name, user):
        request = rf.get("/")
        request.user = user
        try:
            getattr(gates, name)(request, school.pk)
        except PermissionDenied:
            return "403"
        except Http404:
            return "404"
        return "ok"

    assert {name for name in dir(gates) if name.startswith("require_")} == ANSWERS.keys()
    stranger, people = person("charlie"), (alice, bob, instructor, administrator)
    for is_archived in (False, True):
        if is_archived:
            members.archive(school)
        for name, answers in ANSWERS.items():
            assert " ".join(ask(name, user) for user in people) == answers[is_archived], name
            assert ask(name, stranger) == "404"


def test_an_action_checks_its_right_whatever_its_caller_says(exam, person, alice, bob):
    standing, stranger = standings.load_standing(exam, alice), person("charlie")
    for kind in ACTIONS.values():
        for actor in (stranger, alice) if kind.is_for_assistants else (stranger, alice, bob):
            with pytest.raises(PermissionDenied):
                kind(standing, EVERYTHING, actor).carry_out()


def test_nobody_decides_about_their_own_work(exam, alice, instructor):
    cell_values.record_decision(exam.column, alice, "exempt", actor=instructor, reason="Ill.")

    def lift(student):
        standing = standings.load_standing(exam, student)
        return LiftExcuse(standing, EVERYTHING, instructor, {"reason": "Ill."})

    own = lift(instructor)
    assert not own.carry_out() and own.form.non_field_errors() == [OWN_WORK]
    assert lift(alice).carry_out().startswith("alice is no longer excused.")
