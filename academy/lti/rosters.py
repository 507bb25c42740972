"""The job that brings a course's students into its class.

It only adds. A roster can be incomplete without saying so, so students whom it lacks are shown to
the instructor, who decides. A student whom the instructor has removed is not added again,
and one who has deleted their account gets no new one.
"""

import time

from django.db import transaction
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Role
from academy.classes.vacancies import Vacancies
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.jobs.retry_policy import Failed
from academy.lti import enrolment, grades
from academy.lti.models import Course, Member
from academy.lti.protocol import services
from academy.lti.protocol.claims import Person
from academy.lti.protocol.remote import Unavailable
from academy.site.refusals import Refused

TURN_S = 10.0


def ask_for(course: Course) -> None:
    if course.members_url:
        sync.enqueue(course.pk, sender=f"course:{course.pk}")


def give_up(job: Job, reason: str) -> None:
    """The nightly sync tries again."""
    Course.objects.filter(pk=job.key, sync_problem="").update(sync_problem=reason)


@job_kind("lti_roster", queue="default", service="LMS", give_up=give_up)
def sync(job: Job) -> Again | None:
    found = grades.connected().filter(pk=job.key, school_class__archived_at=None)
    course = found.select_related("platform").first()
    if course is None:
        return None
    try:
        people = services.members(course.platform, course.members_url)
        for person in people:
            if person.is_test_user:
                enrolment.drop_test_user(course, person)
        if not apply(course, [one for one in people if one.role == Role.STUDENT]):
            return Again()
    except Refused as refused:
        found.update(sync_problem=str(refused))
        if isinstance(refused, Unavailable):
            raise Failed("the LMS did not deliver the roster") from None
    else:
        found.update(synced_at=timezone.now(), sync_problem="")
    return None


def apply(course: Course, students: list[Person]) -> bool:
    """False if the turn was over before all new students were added."""
    until = time.monotonic() + TURN_S
    known = set(course.members.values_list("identity__subject", flat=True))
    for student in students:
        if student.subject not in known:
            add(course, student)
            known.add(student.subject)
            if time.monotonic() > until:
                return False
    learners, listed = course.members.filter(role=Role.STUDENT), [one.subject for one in students]
    learners.filter(identity__subject__in=listed).update(is_listed=True)
    learners.exclude(identity__subject__in=listed).update(is_listed=False)
    return True


def is_vacated(course: Course, student: Person) -> bool:
    assert course.school_class is not None
    identity = enrolment.known(course.platform, student)
    identifiers = enrolment.list_identifiers(course.platform, student)
    return bool(
        Vacancies(course.school_class).find(identifiers, identity.user if identity else None)
    )


@transaction.atomic
def add(course: Course, student: Person) -> None:
    """An account that is in use is only asked, as with any roster, because a class's staff can see
    its runs and reset its password. Opening a link in the course agrees.
    """
    assert course.school_class_id is not None
    if is_vacated(course, student):
        return
    identity = enrolment.identify(course.platform, student)
    user, held = identity.user, members.lock(course.school_class_id)
    if not user.is_active:
        return
    if not (held.memberships.filter(user=user).exists() or members.is_removed(held, user)):
        is_unused = identity.first_launch_at is None and user.last_login is None
        members.enrol(held, user, JoinMethod.PLATFORM if is_unused else JoinMethod.ROSTER)
    enrolment.keep_student_number(held, user, student)
    Member.objects.get_or_create(course=course, identity=identity, defaults={"role": Role.STUDENT})
