"""Grade passback: the job that makes a course's line items say what the gradebook says.

The job compares every cell with its row in the outbox, and sends those that differ. So it does not
matter why a cell changed, or how often during an outage. One job serves a whole course, which keeps
a cell's scores in order and lets an outage cost one request for each retry. It is never given up.
`delivery` sends one score, and `results` reads back what the platform has made of them.

A change enqueues the job after its commit, since the job's row would otherwise make a whole class
wait for each other's marking. `sweep` makes up for a process that dies in between, and notices
scores whose time of release has come and work that has become missing. It leaves out a class
that has ended, whose changes are still sent as they happen.
"""

import time
from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.db.models import F, Min, QuerySet
from django.utils import timezone

from academy.gradebook.models import Column
from academy.jobs.advisory_lock import lock_until_commit
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.jobs.retry_policy import Failed
from academy.lti import content, delivery, line_items, outbox, results
from academy.lti.models import Course, LineItem, Score
from academy.lti.protocol import claims, services
from academy.quizzes.schedules import running_classes
from academy.site.refusals import Refused

State = Score.State
TURN_S = 3.0
SWEEP_S = 300  # the sweep skips a queued job, so that job must not sleep any longer


def connected() -> QuerySet[Course]:
    return Course.objects.filter(platform__is_active=True).exclude(school_class=None)


def select_running() -> QuerySet[Course]:
    return connected().filter(school_class__in=running_classes.select_running())


def ask_for(courses: Iterable[int]) -> None:
    passback.enqueue_all([Job(key=str(pk), sender=f"course:{pk}") for pk in sorted(set(courses))])


def grades_changed(sender: Any, school_class_id: int, **kwargs: Any) -> None:
    items = LineItem.objects.filter(course__school_class=school_class_id, is_active=True)
    transaction.on_commit(lambda: ask_for(items.values_list("course", flat=True)), robust=True)


def schedule_saved(sender: Any, instance: Any, **kwargs: Any) -> None:
    """That may have released its scores. A new quiz may already have a link in the LMS."""
    grades_changed(sender, instance.school_class_id)
    if kwargs["created"]:
        ask_for_links(connected().filter(school_class=instance.school_class_id))


def class_saved(sender: Any, instance: Any, **kwargs: Any) -> None:
    """Archiving closes the quizzes, which may release their scores."""
    if instance.archived:
        grades_changed(sender, instance.pk)


def sweep() -> None:
    """Leaves a job that is waiting for its retry alone."""
    courses = select_running().filter(line_items__is_active=True)
    queued = {int(key) for key in passback.jobs.values_list("key", flat=True)}
    ask_for(set(courses.values_list("pk", flat=True)) - queued)


def attach(course: Course, column: Column, url: str) -> None:
    """A launch has named the line item of a link to this column's quiz."""
    if course.line_items.filter(url=url, column=column).exists():
        return
    with transaction.atomic():
        lock_until_commit(f"line items of course {course.pk}")
        own = course.line_items.filter(column=column)
        if not own.filter(url=url).exists():
            is_stopped = own.filter(is_active=False).exists()
            course.line_items.filter(url=url).delete()  # the link pointed at another quiz
            own.filter(url="").delete()
            course.line_items.create(column=column, url=url, is_active=not is_stopped)
            ask_for([course.pk])


@transaction.atomic
def start(course: Course, column: Column) -> None:
    """Sends all of the column's scores, including those that were sent before. The line item is
    looked up again if possible, because it may have been deleted on the platform.
    """
    lock_until_commit(f"line items of course {course.pk}")
    for item in course.line_items.filter(column=column) or [LineItem(course=course, column=column)]:
        item.is_active, item.needs_lookup, item.problem = True, bool(course.line_items_url), ""
        item.save()
        released = item.scores.exclude(state__in=(State.HELD, *outbox.EXCUSES))
        released.update(state=State.WAITING, answer="", status=None, tries=0, retry_at=None)
    ask_for([course.pk])


def stop(course: Course, column: Column) -> None:
    for item in course.line_items.filter(column=column):
        item.is_active = False
        item.save()


def confirm_excuses(course: Course, score_ids: Iterable[int]) -> int:
    """The instructor has excused these in Canvas, which does not let a tool check that."""
    scores = Score.objects.filter(line_item__course=course, pk__in=score_ids)
    return scores.filter(state=State.TO_EXCUSE).update(state=State.EXCUSED)


def ask_for_links(courses: Iterable[Course], after_s: float = 0) -> None:
    jobs = [Job(key=str(course.pk), sender=f"course:{course.pk}") for course in courses]
    attach_links.enqueue_all(jobs, after_s=after_s)


@job_kind("lti_links", queue="default", service="LMS")
def attach_links(job: Job) -> None:
    """Finds the line items of links that nobody has opened, since students also reach a quiz
    through the plan. This runs every night, so a failure is not retried.
    """
    course = connected().filter(pk=job.key, school_class__archived_at=None).first()
    if course is None:
        return
    columns = Column.objects.filter(school_class=course.school_class_id, removed_at=None)
    unknown = columns.exclude(schedule=None).exclude(pk__in=course.line_items.values("column"))
    wanted = {content.line_item_of(column)["resourceId"]: column for column in unknown}
    with suppress(Refused):
        for listed in line_items.list_all(course) if wanted else ():
            if column := wanted.get(claims.text(listed, "resourceId")):
                attach(course, column, services.address_of(listed))


@job_kind("lti_grades", queue="default", service="LMS")
def passback(job: Job) -> Again | None:
    course = connected().filter(pk=job.key).select_related("platform").first()
    if course is None:
        return None
    items = course.line_items.filter(is_active=True, column__removed_at=None)
    outbox.update(items)
    if not course.allows(services.SCORE_SCOPE):
        return None  # the sweep goes on once a launch has brought the scope
    began_at, until = timezone.now(), time.monotonic() + TURN_S
    are_located = all(line_items.locate(course, item) for item in items.filter(needs_lookup=True))
    located = items.exclude(url="")
    waiting = Score.objects.filter(line_item__in=located, state=State.WAITING)
    # Those that have failed go last, so that one which the platform chokes on blocks no other.
    due = waiting.exclude(retry_at__gt=timezone.now()).order_by(
        F("tried_at").asc(nulls_first=True), "pk"
    )
    for score in due.select_related("line_item__column", "member__identity"):
        if not delivery.send(course, score):
            raise Failed("the LMS did not take a score")
        if time.monotonic() > until:
            return Again()
    delivery.record_outage(course, "")
    if course.platform.is_canvas:  # an exemption that was just cleared is now to be excused
        cleared = Score.objects.filter(state=State.ACCEPTED, points=None, tried_at__gte=began_at)
        outbox.update(items.filter(pk__in=cleared.values("line_item")))
    readable = located if course.allows(services.RESULT_SCOPE) else located.none()
    for item in readable.filter(compare_at__lte=timezone.now()):
        results.compare(course, item)
        if time.monotonic() > until:
            return Again()
    if not are_located:
        raise Failed("the LMS did not list its grade columns")
    return plan_next_turn(waiting, readable)


def plan_next_turn(waiting: QuerySet[Score], readable: QuerySet[LineItem]) -> Again | None:
    """The job stays for retries, and to read back what it has just sent."""
    now = timezone.now()
    moments = [
        waiting.aggregate(at=Min("retry_at"))["at"],
        readable.filter(compare_at__lte=now + results.SETTLE).aggregate(at=Min("compare_at"))["at"],
    ]
    soonest = min(filter(None, moments), default=None)
    return Again(after_s=min((soonest - now).total_seconds(), SWEEP_S)) if soonest else None
