"""Finds the variants whose key an earlier release computed wrongly, so that a regrade is offered.

Checking one takes milliseconds and a class can have thousands, so each item remembers its result.
A page checks a few itself and leaves the rest to a job.
"""

from collections import defaultdict

from django.db.models import QuerySet

from academy.classes.models import SchoolClass
from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.quizzes.models import OVER, AttemptItem, RegradeDelta, State
from academy.quizzes.models.regrades import IN_FORCE, KEY_MODES
from academy.quizzes.regrades import reach
from lessons.item_bank import dealing
from lessons.questions.model import VARIANT

CHECKED_AT_ONCE = 100


def select_suspects(school_class_id: int) -> QuerySet[AttemptItem]:
    items = AttemptItem.objects.filter(
        attempt__school_class=school_class_id,
        attempt__state__in=(*OVER, State.IN_PROGRESS),
        **{f"dealt__{VARIANT}__has_key": "source"},
    )
    older = items.exclude(**{f"dealt__{VARIANT}__has_key": "arithmetic"})
    return older.exclude(has_wrong_key=False).select_related(
        "attempt", "question_version__question"
    )


def check_some(school_class_id: int) -> bool:
    """Returns whether none is left. Each row is written alone, so this holds no two locks."""
    items = select_suspects(school_class_id).filter(has_wrong_key=None)[:CHECKED_AT_ONCE]
    for item in items:
        is_wrong = dealing.correct_stored_key(item.question_version, item.dealt) is not None
        AttemptItem.objects.filter(pk=item.pk).update(has_wrong_key=is_wrong)
    return len(items) < CHECKED_AT_ONCE


@job_kind("stored_keys", queue="grading")
def check_job(job: Job) -> Again | None:
    return None if check_some(int(job.key)) else Again()


def find_wrong(school_class: SchoolClass) -> dict[int, list[AttemptItem]]:
    """By question, the items with a wrong key that no regrade has dealt with."""
    suspects = select_suspects(school_class.pk)
    if not suspects.exists():
        return {}
    if not check_some(school_class.pk):
        check_job.enqueue(school_class.pk, sender=f"class:{school_class.pk}")
    in_force = school_class.regrades.filter(state__in=IN_FORCE, accepted="")
    rules = in_force.exclude(schedule=None).select_related("schedule", "to_version__question")
    # A batch of that release computed the same wrong key again, unless it asked no key.
    keyless = RegradeDelta.objects.filter(regrade__in=in_force.exclude(mode__in=KEY_MODES))
    found = defaultdict(list)
    for item in suspects.filter(has_wrong_key=True).exclude(pk__in=keyless.values("item")):
        asked = item.question_version
        own = (rule for rule in rules if rule.question_id == asked.question_id)
        if not any(rule.covers(item.attempt) and reach.covers_version(rule, asked) for rule in own):
            found[asked.question_id].append(item)
    return found
