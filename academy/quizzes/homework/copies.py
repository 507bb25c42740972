"""Copies a student's best results into an attempt of their class.

The copy has one answer for each position of the quiz, and a blank where there is none yet. A better
result takes the place of the one before. It goes into a further attempt if that place cannot be
given up: because the new result is later by the late rules, the quiz has changed, or a person or a
regrade has marked the old one. The best attempt counts, so no result or edit lowers a mark.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from functools import cached_property
from itertools import groupby
from operator import attrgetter
from typing import Any

from django.db import transaction

from academy.classes.models import Membership
from academy.jobs.advisory_lock import lock_until_commit
from academy.quizzes import signals
from academy.quizzes.attempts import answer_log, challenges, files, locks
from academy.quizzes.homework import help
from academy.quizzes.homework.results import Result, read_item
from academy.quizzes.marking import marks
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    AttemptRun,
    EndReason,
    GradeEvent,
    QuizSchedule,
    ResponseEvent,
    State,
)
from academy.quizzes.models.attempts import HALVED
from academy.quizzes.schedules import late_penalty, layouts, policy
from academy.quizzes.schedules.policy import Policy
from labs import runs
from labs.models import Run
from lessons.item_bank import dealing, question_store, selection
from lessons.models import QuestionVersion
from lessons.questions.model import Mark


class Copy:
    """A student's newest copy of a homework. `attempt` is None until they have one."""

    def __init__(self, schedule: QuizSchedule, user_id: int) -> None:
        self.schedule, self.user_id = schedule, user_id
        self.slots = layouts.list_slots(schedule)
        own = schedule.school_class.attempts.filter(quiz=schedule.quiz_id, user=user_id)
        self.attempts = list(own.order_by("number"))
        newest = next((one for one in reversed(self.attempts) if one.is_copy), None)
        self.attempt = newest if newest and newest.is_over else None
        items = AttemptItem.objects.filter(attempt=self.attempt).select_related("attempt")
        self.rows = marks.load_answers(items) if self.attempt else []
        self.held = {row.item.pk: result for row in self.rows if (result := read_item(row))}

    @cached_property
    def earned(self) -> set[str]:
        """The questions in whose positions nothing more can be earned."""
        full = {result.uid for result in self.held.values() if result.fraction == 1}
        pools = ((set(layouts.list_uids(slot)), slot.get("pick", 1)) for slot in self.slots)
        return full.union(*(uids for uids, pick in pools if len(uids & full) >= pick))

    def list_wanted(self) -> list[QuestionVersion]:
        uids = {uid for slot in self.slots for uid in layouts.list_uids(slot)} - self.earned
        return list(question_store.load_versions(uids, {}).values())

    def choose(self, results: Sequence[Result]) -> list[Result | str]:
        """The best for each position, or the id of a question if it has no answer yet."""
        held = [result for result in self.held.values() if result.answer is not None]
        decided = {
            row.item.pk for row in self.rows if row.grade and row.grade.kind in marks.DECISIONS
        }
        if self.schedule.quiz.line.kind == "incident":  # both marks come from one night
            nights = [list(night) for _, night in groupby(results, key=attrgetter("work"))]
            best = max(
                [held, *nights], key=lambda night: (sum(one.fraction for one in night), len(night))
            )
            results, held = ([], held) if decided or best is held else (best, [])
        by_uid = {result.uid: result for result in held}
        for result in results:
            if is_better(result, by_uid.get(result.uid)):
                by_uid[result.uid] = result
        settled = {self.held[pk].uid: self.held[pk] for pk in decided & self.held.keys()}
        by_uid |= settled
        chosen: list[Result | str] = []
        for slot in self.slots:
            uids, pick = layouts.list_uids(slot), slot.get("pick", 1)
            ranked = sorted(
                (result for result in by_uid.values() if result.uid in uids),
                key=lambda one: (one.uid not in settled, one.mark is not None, -one.fraction),
            )
            chosen += ranked[:pick]
            chosen += [uid for uid in uids if uid not in by_uid][: max(0, pick - len(ranked))]
        return chosen

    def is_held(self, result: Result | str) -> bool:
        return any(result is own for own in self.held.values())


def is_better(new: Result, old: Result | None) -> bool:
    """Of an essay or a file, the last one that was handed in counts."""
    if old and new.mark is None:
        return new.at > old.at and new.answer != old.answer
    return old is None or new.fraction > old.fraction


@transaction.atomic
def record_results(schedule: QuizSchedule, user_id: int, results: Iterable[Result]) -> None:
    """Recording the same results again changes nothing. Raises what dealing a question does."""
    locks.keep_rules(schedule.quiz, schedule.school_class)
    lock_until_commit(f"homework {schedule.pk} {user_id}")
    current = policy.select_schedules(user_id).filter(pk=schedule.pk, is_homework=True)
    if (held := current.select_related("school_class").first()) is None:
        return
    own = held.school_class.attempts.filter(quiz=held.quiz_id, user=user_id).order_by("pk")
    list(own.select_for_update(no_key=True).values("pk"))
    rules, copy = policy.for_user(held, user_id), Copy(held, user_id)
    counting = sorted(select_counting(copy, rules, results), key=attrgetter("at"))
    for _, alike in groupby(counting, key=lambda result: classify_lateness(rules, result.at)):
        if store_best(copy, rules, list(alike)):
            copy = Copy(held, user_id)


def select_counting(copy: Copy, rules: Policy, results: Iterable[Result]) -> Iterable[Result]:
    """Leaves out what is too late, or older than an attempt that staff have excluded. An essay or a
    file counts only if it was handed in while it was the student's homework.
    """
    schedule, helped_at = copy.schedule, help.load_times(copy.schedule, copy.user_id)
    enrolment = Membership.objects.get(school_class=schedule.school_class_id, user=copy.user_id)
    set_at = max(schedule.created_at, enrolment.agreed_at or enrolment.joined_at)
    excluded = [one.submitted_at for one in copy.attempts if one.state == State.VOIDED]
    for result in results:
        if (
            not rules.takes_work_from(result.at)
            or any(at and result.at <= at for at in excluded)
            or (result.mark is None and result.at < set_at)
        ):
            continue
        help_at = helped_at.get(help.name_subject(result.uid, result.dealt))
        if result.mark and help_at and help_at < result.at:
            dealt = {**result.dealt, HALVED: True}
            yield replace(result, dealt=dealt, mark=marks.apply_help(result.mark, dealt))
        else:
            yield result


def cap_at_closing(rules: Policy, at: datetime) -> datetime:
    """A result within the grace period counts as of the closing, as in an exam."""
    return min(at, rules.closes_at or at)


def classify_lateness(rules: Policy, at: datetime) -> tuple[bool, Decimal]:
    at = cap_at_closing(rules, at)
    return late_penalty.is_late(at, rules.due_at or at), rules.credit(Attempt(submitted_at=at))


def store_best(copy: Copy, rules: Policy, results: Sequence[Result]) -> bool:
    """Takes results that are equally late. Returns whether any of them improved the copy."""
    chosen = copy.choose(results)
    new = [one for one in chosen if isinstance(one, Result) and not copy.is_held(one)]
    if not new:
        return False
    at = max(one.at for one in (*new, *copy.held.values()) if one.answer is not None)
    kept = {row.item.pk for row in copy.rows if is_kept(row, copy.held.get(row.item.pk), chosen)}
    attempt = copy.attempt
    if attempt and can_replace(copy, rules, chosen, kept, at):
        slots = [row.item.slot for row in copy.rows if row.item.pk not in kept]
        attempt.items.filter(slot__in=slots).delete()
        stays = [copy.held[pk].uid for pk in kept]
        written = [one for one in chosen if not copy.is_held(one) and one not in stays]
    else:
        attempt, slots, written = begin_copy(copy), list(range(1, len(chosen) + 1)), chosen
    attempt.submitted_at, attempt.first_submitted_at = policy.now(), cap_at_closing(rules, at)
    attempt.due_at = rules.due_at or at
    attempt.is_partial = copy.schedule.quiz.line.kind != "incident" and any(map(is_open, chosen))
    attempt.save()
    for slot, result in zip(slots, written, strict=True):
        blank = deal_blank(result, attempt) if isinstance(result, str) else result
        write_item(attempt, slot, blank, copy.slots)
    marks.settle(attempt)
    return True


def is_kept(row: marks.Graded, held: Result | None, chosen: Sequence[Result | str]) -> bool:
    if held is not None and held.answer is None and held.uid in chosen:
        return True
    return any(one is held for one in chosen)


def is_open(result: Result | str) -> bool:
    """Whether the student has yet to get it right."""
    if isinstance(result, str):
        return True
    return result.mark is not None and result.fraction * (2 if HALVED in result.dealt else 1) < 1


def can_replace(
    copy: Copy, rules: Policy, chosen: Sequence[Result | str], kept: set[int], at: datetime
) -> bool:
    assert copy.attempt and copy.attempt.counts_as_of
    uids = {uid for slot in copy.slots for uid in layouts.list_uids(slot)}
    replaced = [row for row in copy.rows if row.item.pk not in kept]
    # The attempt would have no mark until a person has read the essay.
    waits = any(isinstance(one, Result) and not (one.mark or copy.is_held(one)) for one in chosen)
    return (
        len(chosen) == len(copy.rows)
        and all(row.item.question_version.question.uid in uids for row in replaced)
        and all(event.kind == GradeEvent.Kind.AUTO for row in replaced for event in row.events)
        and classify_lateness(rules, at) == classify_lateness(rules, copy.attempt.counts_as_of)
        and not (waits and copy.attempt.state == State.GRADED)
    )


def begin_copy(copy: Copy) -> Attempt:
    return Attempt(
        quiz=copy.schedule.quiz,
        school_class=copy.schedule.school_class,
        user_id=copy.user_id,
        number=max((one.number for one in copy.attempts), default=0) + 1,
        seed=selection.generate_seed(),
        state=State.SUBMITTED,
        finalize_reason=EndReason.COPIED,
        started_at=policy.now(),
    )


def deal_blank(uid: str, attempt: Attempt) -> Result:
    version = question_store.load_versions([uid], {})[uid]
    dealt = dealing.deal_paper({version: attempt.seed}, dealing.Purpose.PRACTICE)[version]
    nothing = Mark(fraction=Decimal(0))
    return Result(version=version, dealt=dealt, answer=None, at=attempt.started_at, mark=nothing)


def write_item(attempt: Attempt, slot: int, result: Result, slots: list[layouts.Slot]) -> None:
    item = AttemptItem.objects.create(
        attempt=attempt,
        slot=slot,
        question_version=result.version,
        seed=attempt.seed,
        dealt={**result.dealt, **layouts.deal_points(slots, result.uid)},
        draft=result.answer,
        drafted_at=None if result.answer is None else result.at,
    )
    answer, mark = result.answer, result.mark
    if mark and (run_id := copy_run(item, mark.facts)):
        answer = {**answer, "run": run_id} if "run" in answer else answer
        mark = replace(mark, facts={**mark.facts, "run": run_id})
    final = answer_log.log(item, ResponseEvent.Kind.FINAL, answer, result.at, last_seq=0)
    if mark:
        marks.event_of(item, final, mark, GradeEvent.Kind.AUTO).save()
    if isinstance(result.work, AttemptItem):
        files.copy(result.work, item)
        given = marks.without_regrades(result.work.grades.all())
        if given and given.kind in marks.BY_HAND:
            marks.repeat_decision(given, item, final)
    signals.work_copied.send(AttemptItem, item=item, work=result.work)


def copy_run(item: AttemptItem, facts: Mapping[str, Any]) -> str:
    """Staff can watch only the runs of an attempt. Returns the id of the copy, if there is one."""
    run = Run.objects.filter(pk=facts["run"]).first() if "run" in facts else None
    if run is None or run.recorded:
        return ""
    place = challenges.place_of(item)
    made = runs.copy_of(run, run.owner, Run.Origin.NEW, place=place, parent=None)
    AttemptRun.objects.create(item=item, run=made)
    challenges.keep(item, made.pk, facts)
    return str(made.pk)
