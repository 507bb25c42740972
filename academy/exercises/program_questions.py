"""Prepares “Which change caused this failure?” about each student's latest passing program.

Sandbox workers do that from a day before the exam. **Begin** takes what is ready and waits for
nothing, because every paper already has a question about a program of ours.
"""

from collections.abc import Collection
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import Count, Q

from academy.classes.models import Membership, Role
from academy.exercises.models import Achievement, ProgramQuestion, Submission
from academy.exercises.verdicts import storable
from academy.exercises.workspaces import ON_TRACK
from academy.jobs.models import Job
from academy.jobs.queue import job_kind
from academy.jobs.retry_policy import Failed
from academy.quizzes.models import Attempt, QuizSchedule
from labs.exercises import registry
from labs.exercises.changes.search import ask_about
from labs.live import sandbox_workers
from labs.sandbox import jail
from labs.sandbox.student.programs import TransientFailure
from lessons.item_bank import question_store
from lessons.models import Question
from lessons.questions.changes import deal_change, list_type_names, read_change
from lessons.questions.programs import find_module

PROGRAMS_MAX = 3  # of one student, for one exercise in one exam


class Progress(NamedTuple):
    programs: int  # of the students who have not begun
    done: int
    questions: int


def give_up(job: Job, reason: str) -> None:
    ProgramQuestion.objects.filter(pk=job.key).update(is_done=True)


@job_kind(
    "program-questions",
    queue=sandbox_workers.QUEUE,
    give_up=give_up,
    can_run_here=jail.availability,
)
def prepare_question(job: Job) -> None:
    found = ProgramQuestion.objects.filter(pk=job.key, is_done=False)
    if (row := found.select_related("submission").first()) is None:
        return
    wanted, source, asked = found.filter(submission=row.submission), row.submission.source, None
    if not find_module(source):
        try:
            asked = ask_about(
                registry.find(row.slug), source, row.pk.hex, lambda: not wanted.exists()
            )
        except TransientFailure as error:
            raise Failed(str(error)) from error
    wanted.update(is_done=True, dealt=asked and storable(deal_change(asked, is_own=True)))


def list_exercises(schedule: QuizSchedule) -> set[str]:
    uids = Question.objects.filter(uid__in=schedule.uids, type__in=list_type_names()).values_list(
        "uid", flat=True
    )
    versions = question_store.load_versions(list(uids), schedule.kept_versions) if uids else {}
    return {version.spec["slug"] for version in versions.values()}


def order_questions(sender: Any, schedules: Collection[QuizSchedule], **kwargs: Any) -> None:
    """Receives `exams_coming`."""
    wanted = Q(pk=None)
    for schedule in schedules:
        for slug in list_exercises(schedule):
            wanted |= Q(schedule=schedule, slug=slug)
            order_for_exercise(schedule, slug)
    ProgramQuestion.objects.exclude(wanted).delete()


@transaction.atomic
def order_for_exercise(schedule: QuizSchedule, slug: str) -> None:
    """A question stays in use until that about a newer program is ready."""
    in_class = Q(school_class=schedule.school_class_id)
    begun = Attempt.objects.filter(in_class, quiz=schedule.quiz_id).values("user")
    students = Membership.objects.filter(in_class, role=Role.STUDENT).exclude(user__in=begun)
    passing = Submission.objects.filter(
        ON_TRACK,
        slug=slug,
        user__in=students.values("user"),
        verdict__outcome=Achievement.Kind.HOLDS,
    )
    latest = passing.order_by("user", "-created_at").distinct("user").values_list("user", "pk")
    rows = ProgramQuestion.objects.filter(schedule=schedule, slug=slug).defer("dealt")
    known, ordered = {row.user_id: row for row in rows}, []
    for user, submission in latest:
        new = ProgramQuestion(schedule=schedule, user_id=user, slug=slug, submission_id=submission)
        if old := known.get(user):
            if old.submission_id == submission or old.programs >= PROGRAMS_MAX:
                continue
            new.pk, new.programs = old.pk, old.programs + 1
        ordered.append(new)
    ProgramQuestion.objects.bulk_create(
        ordered,
        update_conflicts=True,
        unique_fields=["schedule", "user", "slug"],
        update_fields=["submission", "programs", "is_done"],
    )
    sender = f"class:{schedule.school_class_id}"  # so a student's own tests go first
    prepare_question.enqueue_all([Job(key=str(row.pk), sender=sender) for row in ordered])


def put_on_paper(
    sender: Any, attempt: Attempt, schedule: QuizSchedule, types: Collection[str], **kwargs: Any
) -> None:
    """Receives `paper_taken`. A question is asked once, so a further attempt gets ours."""
    if set(types).isdisjoint(list_type_names()):
        return
    own = ProgramQuestion.objects.filter(schedule=schedule, user=attempt.user_id)
    ready = dict(own.filter(dealt__isnull=False).values_list("slug", "dealt"))
    items = attempt.items.filter(question_version__question__type__in=list_type_names()).order_by(
        "slot"
    )
    for item in items if ready else ():
        if dealt := ready.pop(read_change(item.dealt).slug, None):
            attempt.items.filter(pk=item.pk).update(dealt=item.dealt | dealt)
    own.delete()


def count_progress(schedule: QuizSchedule) -> Progress:
    counts = ProgramQuestion.objects.filter(schedule=schedule).aggregate(
        total=Count("pk"),
        done=Count("pk", filter=Q(is_done=True)),
        questions=Count("pk", filter=Q(dealt__isnull=False)),
    )
    return Progress(counts["total"], counts["done"], counts["questions"])
