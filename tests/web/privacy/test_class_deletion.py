"""An archived class is deleted whole, after an export, and nothing else goes with it."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.apps import apps
from django.db import DatabaseError, connection, transaction
from django.db.models import CASCADE, PROTECT
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import Role, SchoolClass
from academy.exercises.models import StoredModule
from academy.form_drafts.models import FormDraft
from academy.gradebook import finalising
from academy.gradebook.models import GradebookEvent
from academy.jobs.models import Job
from academy.lti.models import Course
from academy.mail.models import Message
from academy.planning.models import Plan
from academy.privacy import erasure, personal_data
from academy.privacy.class_deletion import deletion, export
from academy.privacy.export import written
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import AnswerFile, Attempt, Help, LateFile, RegradeRun
from academy.site.refusals import Refused
from labs import runs
from labs.models import Run
from lessons.models import Quiz
from tests.grade_cases import read_totals
from tests.job_cases import work_off
from tests.login_cases import age_login
from tests.web.privacy.personal_data import EXPORT, sent, take

pytestmark = pytest.mark.django_db
# These keys do not cascade, but their rows are deleted along another key.
DELETED_OTHERWISE = {
    ("classes.Invitation", "claimed_by"),
    ("classes.Invitation", "section"),
    ("classes.Invitation", "used_by"),
    ("classes.JoinRequest", "invitation"),
    ("classes.Membership", "section"),
    ("exercises.Submission", "version"),
    ("planning.Item", "week"),
    ("quizzes.GradeEvent", "regrade"),
}
# A night is its student's own. No attempt has its board, and no gallery its search.
KEPT = {("oncall.Night", "board"), ("oncall.Night", "search")}


@pytest.fixture
def school(scheduled, alice, bob):
    schedule, _ = scheduled(alice, bob)
    take(alice, schedule, {"q-votes": "b"})
    members.archive(schedule.school_class)
    return SchoolClass.objects.get()


def locate_pages(school):
    return [f"/classes/{school.pk}/settings/{end}" for end in ("delete/", "records.zip")]


def delete(school):
    members.archive(school)
    export.export_records(school)
    deletion.delete_class(school.pk)
    connection.check_constraints()


def plant_unlinked(school):
    attempt = school.attempts.first()
    item = attempt.items.first()
    return [
        runs.create(attempt.user, "raft", place=f"attempt:{attempt.pk}:1"),
        runs.create(attempt.user, "raft", place=f"review:{item.pk}"),
        FormDraft.objects.create(author=school.created_by, key=f"mark:{item.pk}"),
        FormDraft.objects.create(author=school.created_by, key=f"reminder:{school.pk}:late"),
        Job.objects.create(kind="planted", key=school.pk, sender=f"class:{school.pk}"),
        Message.objects.create(kind="receipt", about=attempt.pk),
    ]


def list_stored(rows):
    return [row for row in rows if type(row)._base_manager.filter(pk=row.pk).exists()]


def test_every_table_below_a_class_cascades_or_is_deleted_in_order():
    """Give a new key CASCADE, or add its model to `deletion.ORDER`."""
    reached, others, position = list(deletion.ORDER), set(), deletion.ORDER.index
    for target in reached:
        for model, column in personal_data.pointing_at(apps.get_model(target)):
            rule = apps.get_model(model)._meta.get_field(column).remote_field.on_delete
            if rule is CASCADE:
                reached += [] if model in reached else [model]
            elif model not in deletion.ORDER:
                others.add((model, column))
            elif rule is PROTECT:
                assert position(model) < position(target)
    assert others == DELETED_OTHERWISE | KEPT
    assert {model for model, _ in DELETED_OTHERWISE} <= set(reached)


@pytest.mark.quick
def test_a_class_goes_whole_with_one_entry_and_others_keep_theirs(zebra, as_user, instructor):
    first, second = (SchoolClass.objects.get(name=name) for name in ("First", "Second"))
    Course.objects.update(school_class=first)
    RegradeRun.objects.update(school_class=first)
    digest = finalising.compute_digest(finalising.list_standings(first))
    finalising.finalise(first, digest=digest, actor=instructor)
    own, shared = (Quiz.objects.create(name=name, is_exam=True) for name in ("own", "shared"))
    for owner, exam_quiz in ((first, own), (first, shared), (second, shared)):
        owner.exams.create(quiz=exam_quiz, minutes=10)
    first.quiz_schedules.create(quiz=own)
    plan = Plan.objects.create(school_class=first, first_day=first.created_at.date())
    plan.items.create(week=plan.weeks.create(position=0), kind="quiz", name="check-9-1")
    gone = [first, own, plan, *plant_unlinked(first), *Run.objects.exclude(for_attempt=None)]
    gone += [model.objects.get() for model in (AnswerFile, LateFile, StoredModule, Course, Help)]
    kept = [shared, *plant_unlinked(second), *User.objects.all(), *second.gradebook_events.all()]
    kept += [*Attempt.objects.exclude(school_class=first), *zebra.runs.exclude(name="")]
    members.archive(first)
    client, (page, file) = as_user(instructor), locate_pages(first)
    assert b"alice" in ZipFile(BytesIO(client.get(file).content)).read("final-grades.csv")
    entries = Entry.objects.count()

    assert "Uploaded answers: <b>2</b>" in client.get(page).text
    assert list_stored(gone) == gone
    assert client.post(page, {"name": "First"}).url == "/classes/"

    connection.check_constraints()
    assert list_stored(gone + kept) == kept
    assert Entry.objects.count() == entries + 1
    entry = Entry.objects.first()
    assert (entry.actor, entry.object_repr) == (instructor, "First")
    assert entry.changes["Uploaded answers"] == ["2", "0"]
    deletion.delete_class(first.pk)  # a double click
    assert Entry.objects.count() == entries + 1
    assert as_user(zebra).post(EXPORT).status_code == 200


def test_copied_homework_is_exported_outlives_its_account_and_goes_with_its_class(
    scheduled, alice, bob
):
    schedule, _ = scheduled(alice, bob, is_homework=True, released_at=None)
    school = schedule.school_class
    for user in (alice, bob):
        attempt = lifecycle.begin(user, schedule.quiz)
        lifecycle.submit(attempt.pk, user, attempt.submit_key, sent(attempt, {"q-votes": "b"}))
        Help.objects.create(schedule=schedule, user=user, subject="q-word ", at=timezone.now())
    work_off("grading")
    with written(alice) as file:
        told = json.load(file)
    assert [one["subject"] for one in told["homework_help"]] == ["q-word "]
    assert [one["finalize_reason"] for one in told["attempts"]].count("copied") == 1
    totals = read_totals(school)
    erasure.erase(alice.pk, "test")
    assert (alice.attempts.get().is_copy, Help.objects.get().user) == (True, bob)
    assert read_totals(school) == totals and all(totals)
    delete(school)
    assert (Attempt.objects.get().user, Attempt.objects.get().practice) == (bob, True)
    assert not Help.objects.exists() and not list_stored([alice])


def test_a_pseudonym_goes_with_the_last_class_that_keeps_it(school, scheduled, alice):
    other, _ = scheduled(alice, name="Other")
    take(alice, other, {})
    erasure.erase(alice.pk, "test")
    delete(school)
    assert list_stored([alice])
    delete(other.school_class)
    assert not list_stored([alice])


def test_it_needs_a_current_export_the_name_and_a_recent_login(school, as_user, instructor):
    client, (page, file) = as_user(instructor), locate_pages(school)
    assert deletion.NOT_EXPORTED in client.post(page, {"name": "Systems"}).text
    archive = ZipFile(BytesIO(client.get(file).content))
    assert all(b"alice" in archive.read(name) for name in ("roster.csv", "grades.csv"))
    assert client.post(page, {"name": "System"}).status_code == 422
    age_login(client)
    assert "reauthenticate" in client.post(page, {"name": "Systems"}).url
    members.take_out_of_archive(school)
    assert client.get(page).status_code == 404
    with pytest.raises(Refused, match="archived"):
        deletion.delete_class(school.pk)
    members.archive(school)
    with pytest.raises(Refused, match="Download"):
        deletion.delete_class(school.pk)
    assert list_stored([school])


@pytest.mark.quick
def test_students_assistants_and_strangers_are_refused(school, client, as_user, alice, bob, person):
    school.memberships.filter(user=bob).update(role=Role.ASSISTANT)
    export.export_records(school)
    page, file = locate_pages(school)
    askers = {client: 302, as_user(alice): 403, as_user(bob): 403, as_user(person("charlie")): 404}
    for asker, status in askers.items():
        answers = [asker.get(page), asker.get(file), asker.post(page, {"name": "Systems"})]
        assert [answer.status_code for answer in answers] == [status] * 3
    assert list_stored([school])


def test_the_database_permits_no_other_deletion_from_the_log(school):
    with pytest.raises(DatabaseError, match="never deleted"), transaction.atomic():
        GradebookEvent.objects.all().delete()
        connection.check_constraints()  # as the commit would
    members.take_out_of_archive(school)
    with pytest.raises(DatabaseError, match="never deleted"), transaction.atomic():
        deletion.delete_records(school)
