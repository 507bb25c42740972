"""Computes the deltas of a rule that is not applied yet, from where the last call stopped."""

import time

from django.db import IntegrityError

from academy.quizzes.marking import judges
from academy.quizzes.models import OVER, RegradeDelta, RegradeRun
from academy.quizzes.regrades import effects, modes

State = RegradeRun.State


def compute(run: RegradeRun, until: float) -> bool:
    """A delta for each item with a mark that has none yet. Returns whether nothing is left at
    `until`, which is a moment of `time.monotonic`. Raises Pending.
    """
    if not programs_ran(run):
        raise judges.Pending
    done = set(run.deltas.values_list("item__attempt", flat=True))
    ids = effects.attempts_of(run.question, run.school_class, run.schedule)
    made: list[RegradeDelta] = []
    for case in effects.read_cases(run.question, [pk for pk in ids if pk not in done]):
        if (step := case.preview(run)) is None:
            continue
        made.append(RegradeDelta(regrade=run, item=case.row.item, **case.describe_step(run, step)))
        late = time.monotonic() > until
        if late or len(made) >= effects.CHUNK:
            if not keep(run, made) or late:
                return not late
            made = []
    if keep(run, made):
        RegradeRun.objects.filter(pk=run.pk, state=State.DRAFT).update(state=State.PREVIEWED)
    return True


def programs_ran(run: RegradeRun) -> bool:
    """Programs and designs run again first, unless the mode does not look at answers."""
    if run.mode in modes.FOR_EVERYBODY:
        return True
    finals = judges.handed_in(
        item__question_version__question=run.question,
        item__attempt__school_class=run.school_class,
        item__attempt__state__in=OVER,
    )
    finals = finals.filter(item__attempt__quiz=run.schedule.quiz_id) if run.schedule else finals
    return judges.run_again(finals, run.created_at, run.to_version)


def keep(run: RegradeRun, made: list[RegradeDelta]) -> bool:
    """Whether there still is somebody to keep them for."""
    try:
        RegradeDelta.objects.bulk_create(made, ignore_conflicts=True)
    except IntegrityError:
        if RegradeRun.objects.filter(pk=run.pk).exists():
            raise
        return False  # discarded in the meantime
    return True
