"""The jobs of a shift. A student waits for each turn, so turns run beside the live labs, while the
judge runs in the background. Both store only results that a replay can compute again.
"""

import time
from collections.abc import Iterable
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import Signal

from academy.jobs.models import Job
from academy.jobs.queue import Again, job_kind
from academy.oncall.models import Shift
from academy.quizzes.attempts.endings import ask_for_marks
from academy.quizzes.homework.jobs import follow_work
from labs.catalog.studio.design import read
from labs.engine.errors import ParameterError
from labs.studio.incidents import judge, own_shop, telemetry
from labs.studio.incidents.actions import write_script
from labs.studio.incidents.files import Plan, ShopNight
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz

TURN_S = 1.0  # after so long, the judge lets other jobs run
FAILED = "The night could not be simulated."

moved = Signal()  # `shift`, an id: its page has new readings, or a verdict


def give_up_turn(job: Job, reason: str) -> None:
    """The judge needs no readings, so a shift that it has is left to it."""
    Shift.objects.filter(pk=job.key, asked_at=None).update(error=FAILED)


@job_kind("turns", queue="live", give_up=give_up_turn)
def play_turn(job: Job) -> None:
    shift = Shift.objects.filter(pk=job.key).first()
    if shift is None or not shift.is_behind:
        return
    script = write_script(shift.plan, shift.taken)
    try:
        readings = telemetry.observe(shift.plan, script)
    except ParameterError as error:
        give_up_turn(job, str(error))
    else:
        Shift.objects.filter(pk=shift.pk).update(readings=readings | {"turns": len(shift.actions)})
        moved.send(Shift, shift=shift.pk)


def give_up_verdict(job: Job, reason: str) -> None:
    if shift := Shift.objects.filter(pk=job.key).first():
        finish(shift, error=FAILED)


@job_kind("shifts", queue="default", give_up=give_up_verdict)
def judge_shift(job: Job) -> Again | None:
    shift = Shift.objects.filter(pk=job.key).first()
    if shift is None or not shift.waits_for_judge:
        return None
    try:
        if (verdict := work_on_verdict(shift)) is None:
            return Again(keep_place=True)
    except ParameterError as error:
        finish(shift, error=str(error))
    else:
        finish(shift, verdict=verdict)
    return None


def work_on_verdict(shift: Shift) -> dict[str, Any] | None:
    """None if it needs another turn. Raises ParameterError."""
    plan, verdict = shift.plan, {}
    if isinstance(plan, ShopNight):
        if not replay_for_a_while(shift, own_shop.plan_replays(plan)):
            return None
        return {"restoration": own_shop.judge_restoration(plan, shift.taken)}
    if shift.post_mortem:
        answer = read(shift.post_mortem, judge.PostMortem)
        if not replay_for_a_while(shift, judge.plan_replays(plan, answer, shift.replays)):
            return None
        verdict["diagnosis"] = judge.mark_diagnosis(plan, answer, shift.replays)
    return verdict | {"restoration": judge.mark_restoration(plan, shift.taken)}


def replay_for_a_while(shift: Shift, replays: Iterable[tuple[str, Plan]]) -> bool:
    """Returns whether all replays are there."""
    until = time.monotonic() + TURN_S
    for name, variant in replays:
        if name not in shift.replays:
            shift.replays[name] = judge.replay(variant)
            if not select_unchanged(shift).update(replays=shift.replays):
                return False
            if time.monotonic() > until:
                return False
    return True


def select_unchanged(shift: Shift) -> QuerySet[Shift]:
    """The shift's row, unless the judge has been asked again since it was read."""
    return Shift.objects.filter(pk=shift.pk, asked_at=shift.asked_at)


@transaction.atomic
def finish(shift: Shift, **result: Any) -> None:
    if select_unchanged(shift).update(**result):
        moved.send(Shift, shift=shift.pk)
        if attempt := Shift.objects.get(pk=shift.pk).attempt_id:
            ask_for_marks([attempt])
        else:
            follow_work(shift.user_id, name_quiz(Line("incident", shift.slug)))
