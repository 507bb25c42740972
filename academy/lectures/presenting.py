"""Beginning and ending a lecture, and what it lets the class see.

A lecture has runs of its own: it begins with a new run or with a copy. The class may watch the
presenter's runs that have the lecture's place, and no others.
"""

import uuid
from functools import partial
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import F, QuerySet
from django.db.models.functions import Coalesce

from academy.accounts.models import User
from academy.classes import access
from academy.classes.models import Membership, SchoolClass
from academy.jobs.advisory_lock import lock_until_commit
from academy.lectures import cues, poll_store
from academy.lectures.models import Lecture
from academy.oncall import shifts
from academy.quizzes.attempts import challenges
from labs import runs
from labs.models import Run
from labs.places import Kind
from labs.runs import copies, recordings
from labs.runs.rights import why_no_sharing
from labs.users import require_user
from lessons.content.blocks import LabBlock
from lessons.content.lab_references import values_of

Choice = Run | tuple[str, str] | LabBlock | str


def ongoing() -> QuerySet[Lecture]:
    """A lecture is over when its class is archived, or its presenter is no longer staff."""
    lectures = Lecture.objects.alias(speaker=Coalesce("presenter", "run__owner", "shift__user"))
    return lectures.select_related("run").filter(
        school_class__archived_at=None,
        school_class__memberships__user=F("speaker"),
        school_class__memberships__role__in=access.STAFF,
        school_class__memberships__agreed_at__isnull=False,
    )


def lecture_of(class_id: int) -> Lecture | None:
    """None also where an upgrade has replaced the lab of a lecture that nobody ended."""
    found = ongoing().filter(school_class=class_id).first()
    return found if found and (found.run is None or runs.is_current(found.run)) else None


def roles_in(class_id: int, **only: Any) -> dict[int, str]:
    """The roles of those who may attend, by user id."""
    enrolments = Membership.objects.agreed().filter(
        school_class=class_id, user__is_active=True, **only
    )
    return dict(enrolments.values_list("user", "role"))


@transaction.atomic
def begin(user: User, school_class: SchoolClass, what: Choice) -> Lecture:
    """Present a copy of a run, a lab's scenario, a lesson's figure or the incident with this
    slug, in place of what the class was shown. Raises Refused.
    """
    user = require_user(user)
    lock_lecture(school_class)
    lecture = Lecture(school_class=school_class)
    if isinstance(what, Run):
        if why := why_no_sharing(what):
            raise runs.RunRequestRefused("denied", why)
        lecture.run = copies.copy(user, what)
        lecture.run.place, lecture.run.parent = lecture.place, None
        lecture.run.save(update_fields=["place", "parent"])
    elif isinstance(what, str):
        lecture.shift = shifts.start(user, what)
    elif isinstance(what, LabBlock):
        attach_run(user, lecture, what)
    else:
        lecture.run = runs.create(user, *what, place=lecture.place)
    end(school_class)
    lecture.save()
    return lecture


def lock_lecture(school_class: SchoolClass) -> None:
    """Leaves the class's row alone, because a job may hold that for many seconds."""
    lock_until_commit(f"lecture:{school_class.pk}")


def attach_run(user: User, lecture: Lecture, block: LabBlock) -> None:
    """Gives the lecture the block's figure, and a new run unless its place has one already."""
    info = runs.lab(block.lab).info()
    scenario, parameters = block.scenario, values_of(block.parameters, info)
    if block.view:
        figure = block.view.of(info)
        scenario, parameters = figure["scenario"], {**figure["parameters"], **parameters}
        lecture.figure = figure | {"parameters": parameters}
    clusters = Run.objects.filter(pk__in=recordings.unfinished().values("pk"), lab=block.lab)
    lecture.run = (
        runs.latest(user, lecture.place, block.lab)
        or clusters.filter(owner=user, place=lecture.place).first()
        or runs.create(user, block.lab, scenario, parameters, place=lecture.place)
    )


def end(school_class: SchoolClass) -> None:
    """The questions of slides end with their lecture, while a drawn one stays open."""
    if Lecture.objects.filter(school_class=school_class).exclude(slide="").exists():
        poll_store.close_all(school_class.pk)
    remove_lecture(school_class)


def remove_lecture(school_class: SchoolClass) -> None:
    Lecture.objects.filter(school_class=school_class).delete()
    transaction.on_commit(lambda: cues.clear(school_class.pk))


def cue_followers(sender: Any, shift: uuid.UUID, **kwargs: Any) -> None:
    """A night has no playhead, so any cue makes its followers fetch their page again."""
    for class_id in Lecture.objects.filter(shift=shift).values_list("school_class", flat=True):
        transaction.on_commit(partial(cues.clear, class_id))


def turn_to(lecture: Lecture, run_id: uuid.UUID) -> Run | None:
    """The presenter has branched or started again. None if this is not a run of the lecture."""
    assert lecture.run
    same = {"owner": lecture.run.owner_id, "lab": lecture.run.lab, "place": lecture.place}
    run = Run.objects.filter(pk=run_id, **same).first()
    if run is not None:
        Lecture.objects.filter(pk=lecture.pk).update(run=run)
    return run


def give_cue(lecture: Lecture, cue: cues.Cue) -> None:
    """Redis delivers it at once, and PostgreSQL keeps it. Raises RedisError and DatabaseError."""
    try:
        cues.publish(lecture.school_class_id, cue)
    finally:
        Lecture.objects.filter(pk=lecture.pk).update(cue=msgspec.to_builtins(cue))


def may_watch(user: User, run: Run) -> bool:
    """A class watches its lecture, and staff watch their students."""
    return attends(user, run) or access.may_watch(user, run, challenges.class_of(run))


def attends(user: User, run: Run) -> bool:
    if run.place.kind != Kind.LECTURE or not access.is_somebody(user):
        return False
    own = Membership.objects.agreed().filter(user=user).values("school_class")
    shown = ongoing().filter(run__place=run.place, run__owner=run.owner_id)
    return shown.filter(school_class__in=own).exists()
