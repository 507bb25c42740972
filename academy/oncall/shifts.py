"""A student's actions on a shift, and its verdict for marking.

In an attempt, the actions and the post-mortem are also saved as the answers to its questions, so
deadlines, extensions and late work need nothing of their own. The attempt is locked first.
"""

import secrets
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.oncall import forms
from academy.oncall.jobs import judge_shift, play_turn
from academy.oncall.models import Shift
from academy.quizzes.attempts import lifecycle, locks
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.site.refusals import Refused
from labs import clock
from labs.catalog.studio.design import plain
from labs.studio.incidents import files
from labs.studio.incidents.actions import Action, write_script
from lessons.questions.model import Question

PRACTICE_PER_DAY = 40
MARK_OF = {"actions": "restoration", "post_mortem": "diagnosis"}
UNJUDGED: dict[str, Any] = {"asked_at": None, "replays": {}, "verdict": {}, "error": ""}


def draw_seed() -> int:
    return secrets.randbelow(10**9)


@transaction.atomic
def start(user: User, slug: str, attempt: Attempt | None = None) -> Shift:
    """An attempt has one night for each incident, and no two attempts share one. Raises Refused."""
    if attempt:
        locks.lock(attempt.pk)
        if found := Shift.objects.filter(attempt=attempt, slug=slug).first():
            return found
    else:
        recent = Shift.objects.filter(user=user, created_at__gt=clock.now() - timedelta(days=1))
        if recent.count() >= PRACTICE_PER_DAY:
            raise Refused(f"You can start {PRACTICE_PER_DAY} incidents a day.")
    if slug not in files.load_library():
        raise Refused("This site no longer has the incident. Tell your instructor.")
    night = plain(files.pick_variant(files.load_library()[slug], draw_seed()))
    shift = Shift.objects.create(user=user, slug=slug, attempt=attempt, night=night)
    play_turn.enqueue(shift.pk, user=user.pk)
    return shift


def lock(shift: Shift) -> Shift:
    if shift.attempt_id:
        locks.lock(shift.attempt_id)
    return Shift.objects.select_for_update(no_key=True).get(pk=shift.pk)


def act(shift: Shift, form: Mapping[str, Any]) -> None:
    """Raises Refused and ParameterError."""
    with transaction.atomic():
        shift = lock(shift)
        if shift.is_ended or form.get("turn") != str(len(shift.actions)):
            raise Refused("The night had already moved on, so nothing was done.")
        design = write_script(shift.plan, shift.taken).design
        actions = [forms.read_action(form, design, shift.plan)]
        if shift.plan.is_introductory:  # its console has no Wait to show the effect
            actions.append(Action(what="wait"))
        write_script(shift.plan, (*shift.taken, *actions))
        if save(shift, "actions", [*shift.actions, *plain(actions)]):
            play_turn.enqueue(shift.pk, user=shift.user_id)
            return
    raise AttemptOver(lifecycle.TOO_LATE)


def hand_in(shift: Shift, form: Mapping[str, Any]) -> None:
    """Also submits an attempt that has nothing but this night. Raises as `act` does."""
    with transaction.atomic():
        shift = lock(shift)
        if shift.post_mortem:
            return
        is_short = shift.offers_choices and "amplifier" not in form
        read_answers = forms.read_choices if is_short else forms.read_post_mortem
        if save(shift, "post_mortem", plain(read_answers(form, shift.variant))):
            if shift.attempt is None:
                ask_judge(shift)
            elif shift.attempt.quiz.task:
                lifecycle.submit(shift.attempt.pk, shift.user, shift.attempt.submit_key, {})
            return
    raise AttemptOver(lifecycle.TOO_LATE)


@transaction.atomic
def end_at_shop(shift: Shift) -> None:
    if not lock(shift).is_ended:
        ask_judge(shift)


def save(shift: Shift, field: str, value: Any) -> bool:
    """Returns whether it came in time. It does not raise, so that a late answer stays logged."""
    if attempt := shift.attempt:
        asked = {"incident": shift.slug, "mark": MARK_OF[field]}
        is_late = attempt.state != State.IN_PROGRESS
        for item in attempt.items.filter(dealt__contains=asked):
            sent = lifecycle.Sent(answer={field: value}, base_rev=item.draft_rev)
            try:
                lifecycle.save(attempt.pk, shift.user, item.slot, sent)
            except AttemptOver:
                is_late = True
        if is_late:
            return False
    Shift.objects.filter(pk=shift.pk).update(**{field: value}, **UNJUDGED)
    return True


def ask_judge(shift: Shift) -> None:
    Shift.objects.filter(pk=shift.pk).update(**UNJUDGED | {"asked_at": clock.now()})
    judge_shift.enqueue(shift.pk, user=shift.user_id)


@transaction.atomic
def try_again(shift: Shift) -> None:
    """After a job has given up."""
    shift = lock(shift)
    if shift.error and shift.asked_at:
        ask_judge(shift)
    elif shift.error:
        Shift.objects.filter(pk=shift.pk).update(error="")
        play_turn.enqueue(shift.pk, user=shift.user_id)


@transaction.atomic
def verdict_for_mark(
    item: AttemptItem, question: Question, answer: Any, since: datetime | None
) -> dict[str, Any] | None:
    """A `judges.Judge`. The answer differs from the shift if it was late, and has been accepted."""
    own = Shift.objects.filter(attempt=item.attempt_id, slug=item.dealt["incident"])
    if (shift := own.select_for_update(no_key=True).first()) is None:
        return {"error": "The night of this answer no longer exists."}
    if any(getattr(shift, field) != value for field, value in answer.items()):
        own.update(**answer)
        play_turn.enqueue(shift.pk, user=shift.user_id)
    elif shift.asked_at and (since is None or shift.asked_at >= since):
        return {"error": shift.error} if shift.error else shift.verdict.get(item.dealt["mark"])
    ask_judge(shift)
    return None


def move_to_reopened(sender: Any, items: dict[int, int], **kwargs: Any) -> None:
    """The night goes on where it stopped. A post-mortem stays final, since its debrief is known."""
    if items:
        was, now = (AttemptItem.objects.get(pk=pk).attempt_id for pk in next(iter(items.items())))
        Shift.objects.filter(attempt=was).update(attempt=now)
