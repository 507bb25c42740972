"""Opens a sample class, and fills it on a worker.

Each turn of the job is one transaction under the class's lock: first the plan, and then one
student. So a killed worker leaves nothing half done, and real marking never waits for long.
"""

from datetime import timedelta

from auditlog.context import disable_auditlog
from django.db import transaction
from django.utils import timezone

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.judging.requests import lock_user
from academy.planning.terms import load_term
from academy.privacy.class_deletion.records import select_simulated_students
from academy.sample_class import midterm, plan, students

NAME = "Sample class"
STUDENTS = 20


def find_sample(instructor: User) -> SchoolClass | None:
    return SchoolClass.objects.filter(created_by=instructor, is_sample=True).first()


@transaction.atomic
def open_sample(instructor: User) -> SchoolClass:
    """Returns the instructor's sample, which is created if there is none. Raises Refused."""
    lock_user(instructor.pk)
    if existing := find_sample(instructor):
        return existing
    sample = SchoolClass(name=NAME, is_sample=True, time_zone=members.suggest_time_zone(instructor))
    today = timezone.localdate(timezone=sample.zone)
    first_day = today - timedelta(weeks=plan.WEEKS_PAST, days=today.weekday())
    sample.opens_on, sample.closes_on = first_day, first_day + timedelta(weeks=plan.WEEKS, days=-1)
    members.open_class(instructor, sample)
    build.enqueue(sample.pk, sender=f"class:{sample.pk}")
    return sample


def count_students(sample: SchoolClass) -> int:
    return select_simulated_students(sample).count()


def is_building(sample: SchoolClass) -> bool:
    return build.jobs.filter(key=str(sample.pk)).exists()


def give_up(job: Job, reason: str) -> None:
    """Stores nothing, because too few students and no job already show the failure."""


@job_kind("sample_class", queue="grading", give_up=give_up)
def build(job: Job) -> Again | None:
    with transaction.atomic(), disable_auditlog():
        try:
            sample = members.lock(int(job.key))
        except SchoolClass.DoesNotExist:
            return None
        count, term = count_students(sample), load_term(sample)
        if count >= STUDENTS or sample.opens_on is None:
            return None
        if term and midterm.find_midterm(sample):
            students.simulate_student(term, count + 1)
        else:
            plan.plan_term(sample, sample.opens_on)
    return Again()
