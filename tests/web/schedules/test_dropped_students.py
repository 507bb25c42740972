"""A student who leaves a class stays in its gradebook, and has no other rights in it."""

import csv
import io
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps

from academy.audit.models import Entry
from academy.classes import members, roster, roster_import
from academy.classes.models import JoinMethod, Membership
from academy.gradebook import bulk, consistency, csv_files, grid
from academy.gradebook.models import Column
from academy.privacy import erasure, export
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.site.refusals import Refused
from tests.web.schedules.quiz_steps import submit_right_answer

pytestmark = pytest.mark.slow


@pytest.fixture
def held(scheduled, alice):
    """Alice is on the roster as Alice Adler, and has full marks."""
    members.rename(Membership.objects.get(user=alice), "Alice Adler")
    made = scheduled()
    submit_right_answer(made, alice)
    return made


@pytest.fixture
def left(held, alice, as_user):
    as_user(alice).post(f"/classes/{held.school_class_id}/leave/")
    return held


def rows(school):
    return [
        (row.name, row.total, bool(row.enrolment.dropped_at))
        for row in grid.build_grid(school).rows
    ]


DROPPED = [("Alice Adler", 1, True), ("bob", None, False)]


@pytest.mark.quick
def test_the_gradebook_and_its_export_keep_the_student(left, school, ines):
    assert rows(school) == DROPPED
    assert grid.build_grid(school).means == [None]
    book = f"/classes/{school.pk}/gradebook/"
    assert "Alice Adler</a><small><b>dropped" in ines.get(book).text
    enrolment = Membership.with_dropped.get(user__username="alice")
    assert "dropped the class on" in ines.get(f"{book}students/{enrolment.pk}/").text
    assert "Alice Adler" in ines.get(f"/classes/{school.pk}/people/").text.partition("Dropped")[2]
    assert (
        "Alice Adler" in ines.get(f"/classes/{school.pk}/quizzes/{left.pk}/attempts/?who=adl").text
    )
    data = ines.get(f"{book}grades.csv").content
    lines = csv.DictReader(io.StringIO(data.decode("utf-8-sig")))
    assert [(one["name"], one["enrolment: state"]) for one in lines] == [
        ("Alice Adler", "dropped"),
        ("bob", "enrolled"),
    ]
    again = csv_files.plan_import(school, data)
    assert (list(again.problems), again.changes, again.same) == ([], [], 1)
    assert Entry.objects.filter(actor__username="alice", changes__has_key="dropped_at").exists()


@pytest.mark.quick
def test_a_dropped_student_is_a_stranger_to_the_class(left, school, alice, as_user, ines):
    client = as_user(alice)
    for page in ("", "gradebook/"):
        assert client.get(f"/classes/{school.pk}/{page}").status_code == 404
    assert client.post(f"/classes/{school.pk}/answer/", {"do": "agree"}).status_code == 404
    assert f'"/classes/{school.pk}/"' not in client.get("/classes/").text
    with pytest.raises(Refused, match="no exam of yours"):
        lifecycle.begin(alice, left.quiz, school)


def test_marks_that_come_later_are_written_and_no_zeros(held, school, bob):
    made = lifecycle.begin(bob, held.quiz, school)
    lifecycle.submit(made.pk, bob, made.submit_key, {})
    members.leave(Membership.objects.get(user=bob))
    marks.grade(made.pk)
    assert rows(school)[1] == ("bob", 0, True)
    assert consistency.check_class(school).differences == []
    essay = Column.objects.create(school_class=school, title="Essay", points=Decimal(10))
    assert [enrolment.name for enrolment in bulk.find_missing_work(essay).students] == [
        "Alice Adler"
    ]


def test_a_student_who_is_asked_back_is_dropped_until_agreeing(left, school, alice):
    members.leave(members.enrol(school, alice, JoinMethod.HAND)[0])  # declines
    assert rows(school) == DROPPED
    enrolment, is_new = members.enrol(school, alice, JoinMethod.HAND)
    assert (is_new, rows(school)) == (True, DROPPED)
    members.agree(enrolment)
    assert rows(school)[0] == ("Alice Adler", 1, False)


def test_the_code_brings_back_name_and_marks(left, school, alice):
    members.join_by_code(alice, school.join_code)
    assert rows(school)[0] == ("Alice Adler", 1, False)


def test_only_a_student_who_is_removed_without_any_work_is_forgotten(held, school, ines):
    for enrolment in Membership.objects.filter(role="student"):
        ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": "remove"})
    assert rows(school) == DROPPED[:1]


def test_an_invitation_or_a_roster_brings_back_a_removed_student(held, school, alice, bob):
    hers = Membership.objects.get(user=alice)
    school.invitations.create(username="alice", used_by=hers, used_at=hers.joined_at)
    for enrolment in Membership.objects.filter(role="student"):
        members.leave(enrolment, removed=True)
    school.invitations.create()
    [(_, token)] = members.make_links(school, school.invitations.all())
    members.join_by_link(bob, token)
    listed = roster.read("username,name\nalice,Alice Adler\n").rows
    assert "Was removed" in roster_import.plan(school, listed)[0].text
    roster_import.apply(school, listed)
    members.join_by_code(alice, school.join_code)
    assert rows(school) == [("Alice Adler", 1, False), ("bob", None, False)]
    assert not school.removals.exists()


def test_the_enrolment_is_exported_and_its_name_is_erased(left, school, alice):
    [told] = export.classes(alice)
    assert (told["listed_as"], bool(told["dropped_at"])) == ("Alice Adler", True)
    pseudonym = erasure.erase(alice.pk, "deleted the account")
    assert (pseudonym, 1, True) in rows(school)


def test_an_upgrade_brings_back_those_who_left_before(held, school, alice):
    Membership.objects.get(user=alice).delete()
    import_module("academy.gradebook.migrations.0003_dropped_students").seat_dropped(apps, None)
    assert rows(school) == DROPPED
