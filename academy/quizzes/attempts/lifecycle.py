"""What a student does with an attempt: begin it, save answers, hand in, give up practice.

An answer counts by the moment at which it reached the site, on the database's clock, however long
it then waited. Whoever hands in again gets the same receipt. What arrives after time is kept in the
log, and is graded only if an instructor accepts it (`marking.late_answers`).
"""

import uuid
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

from django.db import IntegrityError, transaction
from django.db.models import BigIntegerField, Exists, F, Q, QuerySet
from django.db.models.functions import Coalesce

from academy.accounts.models import User
from academy.classes.models import Membership, Role, SchoolClass
from academy.quizzes.attempts import aside, devices, papers, prerendering, question_selection, tries
from academy.quizzes.attempts.answer_log import (
    LOGGED_DRAFTS_MAX,
    compute_log_limit,
    inspect_log,
    log,
    store_drafts,
)
from academy.quizzes.attempts.endings import end, end_if_due, finalize, handed_in
from academy.quizzes.attempts.locks import (
    keep_rules,
    lock,
    lock_enrolment,
    lock_item,
    lock_slots,
)
from academy.quizzes.attempts.refusals import AttemptOver, Conflict
from academy.quizzes.attempts.sent import Sent as Sent
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    Mode,
    QuizSchedule,
    Receipt,
    ResponseEvent,
    State,
)
from academy.quizzes.models.attempts import NOT_USED_UP
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.policy import Policy
from academy.site.refusals import Refused
from academy.web import arrivals
from labs.queries import compile_once, prepare_throughout, take_first
from lessons.item_bank import selection
from lessons.models import QuestionVersion, Quiz

PRACTICE_PER_HOUR_MAX = 60  # of one user
BEGIN_TRIES = 5  # looks for an attempt of another tab, each of which another tab has overtaken
NO_CLASS = 0  # stands for practice in a compiled query, where None matches no row
TOO_LATE = "The attempt is over. The answer that you sent just now is kept, but it does not count."

Kind = ResponseEvent.Kind
Outcome = AttemptItem | Conflict | AttemptOver  # of saving one answer


def begin(
    user: User, quiz: Quiz, school_class: SchoolClass | None = None, device: str = ""
) -> Attempt:
    """The attempt in progress, else a new one. Without a class it is practice. In a room, it needs
    the `device` that `rooms.entry` has let in. Raises Refused.
    """
    for _ in range(BEGIN_TRIES):
        running = in_progress(user, quiz, school_class)
        if running is not None:
            if school_class is None:
                may_practise(user, quiz)
            return running
        with suppress(IntegrityError):  # another tab was faster
            made = _begin(user, quiz, school_class, selection.generate_seed(), device)
            if made is not None:
                return made
    raise Refused("Another tab changed this attempt at the same moment. Try again.")


def in_progress(user: User, quiz: Quiz, school_class: SchoolClass | None) -> Attempt | None:
    """Ended first where its time is up."""
    found = find_running(user, quiz, school_class)
    return found if found is not None and not finalize(found.pk) else None


def find_running(user: User, quiz: Quiz, school_class: SchoolClass | None) -> Attempt | None:
    return take_first(_list_running(user, quiz, getattr(school_class, "pk", NO_CLASS)))


def _select_attempts(user: User, quiz: Quiz, school_class: int) -> QuerySet[Attempt]:
    place = Coalesce("school_class", NO_CLASS, output_field=BigIntegerField())
    own = Attempt.objects.filter(user=user, quiz=quiz, is_review=False)
    return own.alias(place=place).filter(place=school_class)


@compile_once
def _list_running(user: User, quiz: Quiz, school_class: int) -> QuerySet[Attempt]:
    return _select_attempts(user, quiz, school_class).filter(state=State.IN_PROGRESS)


@compile_once
def _list_earlier(user: User, quiz: Quiz, school_class: int) -> QuerySet[Attempt, tuple[int, str]]:
    return _select_attempts(user, quiz, school_class).order_by().values_list("number", "state")


@question_selection.wait_for_runs
def begin_review(
    user: User,
    quiz: Quiz,
    versions: Sequence[QuestionVersion],
    is_retry: bool = False,
    final_of: str = "",
    seen: Mapping[str, Sequence[str]] | None = None,
) -> Attempt:
    """A review that asks these questions, or the one that another tab began first. `quiz` is that
    of the first question, and `seen` has the variants to avoid. Raises Refused.
    """
    at = policy.now()
    _limit_practice(user, at)
    reviews = Attempt.objects.filter(user=user, is_review=True, final_of=final_of, page_slot=None)
    with transaction.atomic():
        attempt, is_new = reviews.get_or_create(
            user=user,
            is_review=True,
            final_of=final_of,
            state=State.IN_PROGRESS,
            defaults={
                "quiz": quiz,
                "is_retry": is_retry,
                "number": reviews.filter(is_retry=is_retry).count() + 1,
                "seed": selection.generate_seed(),
                "started_at": at,
            },
        )
        if is_new:
            AttemptItem.objects.bulk_create(question_selection.deal_items(attempt, versions, seen))
    return attempt


def may_begin(user: User, quiz: Quiz, school_class: SchoolClass | None) -> Policy:
    """The rules a new attempt would have. A quiz that is set goes on in its class, whatever becomes
    of its lesson. Raises Refused.
    """
    if school_class is None:
        return may_begin_practice(user, quiz)
    return may_begin_in_class(user, quiz, school_class)


def may_begin_practice(user: User, quiz: Quiz) -> Policy:
    may_practise(user, quiz)
    _limit_practice(user, policy.now())
    return policy.PRACTICE


def _limit_practice(user: User, at: datetime) -> None:
    recent = Attempt.objects.filter(
        user=user, school_class=None, page_slot=None, started_at__gt=at - timedelta(hours=1)
    ).count()
    if recent >= PRACTICE_PER_HOUR_MAX:
        raise Refused(
            f"You started {recent} practice attempts in the last hour; the limit is "
            f"{PRACTICE_PER_HOUR_MAX}. Wait a while."
        )


def may_begin_in_class(user: User, quiz: Quiz, school_class: SchoolClass) -> Policy:
    at = policy.now()
    schedule = take_first(_list_assigned(user, quiz, school_class))
    if schedule is None or school_class.archived:
        raise Refused("This is no exam of yours in this class.")
    rules = policy.for_user(schedule, user)
    made = 0 if rules.attempts_max is None else counted(user, quiz, school_class)
    if why := why_not_begin(rules, made, at):
        raise Refused(why)
    return rules


def why_not_begin(rules: Policy, made: int, at: datetime) -> str:
    """Why the rules allow no attempt after the `made` that are used up, or "" if they do."""
    if rules.mode == Mode.PAPER:
        return "This is taken on paper, so it cannot be begun online."
    if rules.opens_at and at < rules.opens_at:
        return "The exam has not opened yet."
    if not rules.goes_on(at):
        return "The exam is closed."
    if rules.attempts_max is not None and made >= rules.attempts_max:
        return f"You have made {made} of {rules.attempts_max} attempts."
    return ""


@compile_once
def _list_assigned(user: User, quiz: Quiz, school_class: SchoolClass) -> QuerySet[QuizSchedule]:
    """A student who has deleted their account meanwhile begins nothing any more."""
    enrolments = Membership.objects.agreed().filter(
        school_class=school_class, user=user, role=Role.STUDENT, user__is_active=True
    )
    return QuizSchedule.objects.filter(
        Exists(enrolments),
        quiz=quiz,
        school_class=school_class,
        is_homework=False,
        ungraded_at=None,
    ).order_by()


def may_practise(user: User, quiz: Quiz) -> None:
    """Raises Refused."""
    if why := visibility.why_no_practice(user, quiz):
        raise Refused(why)


def counted(user: User, quiz: Quiz, school_class: SchoolClass) -> int:
    """How many attempts have been used up."""
    return len(_list_used_up(user, quiz, school_class))


@compile_once
def _list_used_up(user: User, quiz: Quiz, school_class: SchoolClass) -> QuerySet[Attempt, Any]:
    return (
        Attempt.objects.filter(user=user, quiz=quiz, school_class=school_class)
        .exclude(state=State.VOIDED)
        .exclude(grading_error__startswith=NOT_USED_UP)
        .order_by()
        .values_list("pk")
    )


@question_selection.wait_for_runs
@prepare_throughout
@transaction.atomic
def _begin(
    user: User, quiz: Quiz, school_class: SchoolClass | None, seed: str, device: str = ""
) -> Attempt | None:
    """None where another tab was faster. The student's tabs take turns at their enrolment, so that
    none counts attempts that another adds to; whoever changes the rules waits until the attempt is
    there to be dated by them, or is waited for.
    """
    if school_class is not None:
        keep_rules(quiz, school_class)
        lock_enrolment(school_class, user)
        if quiz.is_from_bank:  # its instructor may have changed it while this waited for the lock
            quiz.refresh_from_db(fields=["slots"])
    earlier = _list_earlier(user, quiz, getattr(school_class, "pk", NO_CLASS))
    if any(state == State.IN_PROGRESS for _, state in earlier):
        return None
    rules = may_begin(user, quiz, school_class)
    if rules.mode == Mode.ROOM and not device:
        raise Refused("To begin, enter the code that is shown in the room.")
    number = max((number for number, _ in earlier), default=0)
    at = policy.now()
    attempt = Attempt(
        quiz=quiz,
        school_class=school_class,
        user=user,
        number=number + 1,
        seed=seed,
        device=device,
        started_at=at,
        deadline_at=rules.deadline(at),
    )
    try:
        if school_class and (schedule := policy.schedule_of(attempt)):
            schedule.quiz = quiz
            papers.save_with_paper(attempt, schedule)
        else:
            attempt.save(force_insert=True)
            AttemptItem.objects.bulk_create(question_selection.items(attempt, quiz, rules))
    except LookupError as error:
        raise Refused(
            f"This cannot be begun at the moment: {error} Tell your instructor."
        ) from error
    return attempt


def save(pk: uuid.UUID, user: User, slot: int, sent: Sent) -> AttemptItem:
    """Keep an answer that is being worked on. Raises what `save_read` does."""
    return save_read(pk, user, slot, lambda item: sent)


def save_read(
    pk: uuid.UUID, user: User, slot: int, read: Callable[[AttemptItem], Sent]
) -> AttemptItem:
    """Keep an answer that only its question can read. Raises AttemptOver, Conflict, Refused,
    Attempt.DoesNotExist, AttemptItem.DoesNotExist, and what `read` raises.
    """
    outcome = save_many(pk, user, [slot], read)[slot]
    if isinstance(outcome, Exception):
        raise outcome
    return outcome


@prepare_throughout
@transaction.atomic
def save_many(
    pk: uuid.UUID, user: User, slots: Collection[int] | None, read: Callable[[AttemptItem], Sent]
) -> dict[int, Outcome]:
    """The same for several answers or all, each of which is stored or refused on its own."""
    attempt = lock(pk, user)
    at = read_arrival_time()
    items = lock_slots(attempt, slots)
    # A repeated answer has counted, even if the attempt has ended since.
    sent = {slot: new for slot, item in items.items() if not is_repeated(item, new := read(item))}
    if sent and _ended(attempt, sent, at):
        return {**items, **dict.fromkeys(sent, _refuse_as_over(attempt))}
    return {**items, **{item.slot: _refuse_as_stale(item) for item in _keep_all(items, sent, at)}}


def _refuse_as_over(attempt: Attempt) -> AttemptOver:
    return AttemptOver(devices.DISPLACED if devices.is_displaced(attempt) else TOO_LATE)


def _refuse_as_stale(item: AttemptItem) -> Outcome:
    """A conflict shows both answers with their question, which may have become private."""
    why = visibility.why_closed(item.attempt, is_saving=True)
    return AttemptOver(why) if why else Conflict([item])


def read_arrival_time() -> datetime:
    return policy.now() - arrivals.measure_wait()


def is_repeated(item: AttemptItem, sent: Sent) -> bool:
    return sent.client_event_id is not None and sent.client_event_id == item.draft_event


def _keep_all(
    items: Mapping[int, AttemptItem], sent: Mapping[int, Sent], at: datetime
) -> list[AttemptItem]:
    """Returns the items that are in conflict. The caller got them from `lock_slots`."""
    changed, confirmed, conflicts = [], [], []
    for item, new in ((item, sent[slot]) for slot, item in items.items() if slot in sent):
        if item.was_dealt_since(new.base_rev):  # it answers another variant
            continue
        if new.means(item.draft, item.typed) and (new.is_stale(item) or item.typed == new.typed):
            if new.client_event_id and new.follows and not new.is_stale(item):
                # A save that this one has overtaken may yet arrive, and must find itself outdated.
                item.draft_rev, item.draft_event = item.draft_rev + 1, new.client_event_id
                confirmed.append(item)
        elif new.client_event_id in item.logged_events:
            continue
        elif new.is_stale(item):
            conflicts.append(item)
        else:
            item.draft, item.draft_rev, item.drafted_at = new.answer, item.draft_rev + 1, at
            item.typed, item.draft_event = new.typed, new.client_event_id
            changed.append(item)
    store_drafts(changed, confirmed)
    return conflicts


def note_check(item: AttemptItem, answer: Any, at: datetime) -> None:
    """Write down that a practice answer was looked at on its own."""
    with transaction.atomic():
        lock(item.attempt_id)
        if "challenge" not in item.dealt:
            tries.change_tries(item, lambda earlier: tries.add_try(earlier, answer))
        if item.responses.filter(kind=Kind.CHECK).count() < LOGGED_DRAFTS_MAX:
            log(item, Kind.CHECK, answer, at)


@question_selection.wait_for_runs
def deal_again(pk: uuid.UUID, user: User, slot: int) -> AttemptItem:
    """In practice, another variant of a question whose answer was told. Raises Refused,
    Attempt.DoesNotExist, AttemptItem.DoesNotExist.
    """
    with transaction.atomic():
        attempt = lock(pk, user)
        item = lock_item(attempt, slot)
        if not attempt.practice or attempt.state != State.IN_PROGRESS:
            raise Refused(
                "You can get another variant only in practice, while the attempt is in progress."
            )
        if why := visibility.why_no_feedback(attempt):
            raise Refused(why)
        is_fresh = question_selection.deal_again(item)
        item.draft, item.draft_rev, item.draft_event = None, item.draft_rev + 1, None
        item.typed, item.tries = None, {}
        item.save(
            update_fields=[
                "seed",
                "dealt",
                "earlier_deals",
                "tries",
                "draft",
                "typed",
                "draft_rev",
                "draft_event",
            ]
        )
        if is_fresh and item.draft_rev <= LOGGED_DRAFTS_MAX:
            log(item, Kind.REDEAL, None, policy.now())
    return item


def submit(pk: uuid.UUID, user: User, submit_key: uuid.UUID, sent: Mapping[int, Sent]) -> Receipt:
    """Hand in, with what the page held. The same receipt again for whoever asks again. Raises
    Conflict, Refused, Attempt.DoesNotExist.
    """
    return submit_read(pk, user, submit_key, lambda items: sent)


@prepare_throughout
def submit_read(
    pk: uuid.UUID,
    user: User,
    submit_key: uuid.UUID,
    read: Callable[[Mapping[int, AttemptItem]], Mapping[int, Sent]],
) -> Receipt:
    """The same for answers that only their questions can read. Also raises what `read` does."""
    if receipt := find_repeated_submission(pk, user, submit_key, read):
        return receipt
    with transaction.atomic():
        attempt = lock(pk, user)
        at = read_arrival_time()
        items = lock_slots(attempt)
        sent = read(items)
        if attempt.submit_key != submit_key:
            raise Refused(
                "This page does not belong to your attempt. Open the attempt again; your saved "
                "answers are there."
            )
        if not _ended(attempt, sent, at):
            if conflicts := _keep_all(items, sent, at):
                raise Conflict(conflicts)
            end(handed_in(attempt, list(items.values()), at))
            return attempt.receipt
    if attempt.state == State.IN_PROGRESS:  # it ends when its earlier answers are stored
        raise _refuse_as_over(attempt)
    return receipt_of(pk)


def find_repeated_submission(
    pk: uuid.UUID,
    user: User,
    submit_key: uuid.UUID,
    read: Callable[[Mapping[int, AttemptItem]], Mapping[int, Sent]],
) -> Receipt | None:
    """The receipt, if the attempt has ended with exactly these answers.

    This takes no lock, because a worker may be holding the attempt to mark it. That worker has a
    low priority, so on a busy machine a few such requests would block all answers for seconds.
    """
    receipt = take_first(_list_receipts(pk, user, submit_key))
    if receipt is None or devices.is_displaced(receipt.attempt):
        return None
    items = {item.slot: item for item in prerendering.list_items(receipt.attempt)}
    sent = read(items)
    is_same = all(
        sent[slot].means(items[slot].draft, items[slot].typed)
        for slot in sent.keys() & items.keys()
    )
    return receipt if is_same else None


@compile_once
def _list_receipts(pk: uuid.UUID, user: User, submit_key: uuid.UUID) -> QuerySet[Receipt]:
    own = Receipt.objects.filter(attempt=pk, attempt__user=user, attempt__submit_key=submit_key)
    return own.exclude(attempt__state=State.IN_PROGRESS).select_related("attempt")


def receipt_of(pk: uuid.UUID) -> Receipt:
    """Raises Refused for an attempt that never was handed in."""
    found = Receipt.objects.filter(attempt=pk).first()
    if found is None:
        raise Refused("This attempt was ended without being submitted.")
    return found


def _ended(attempt: Attempt, sent: Mapping[int, Sent], at: datetime) -> bool:
    """Whether answers that arrived at this moment are too late. If so, they are logged, and the
    attempt is ended if it can be. The caller holds the row.
    """
    if devices.is_displaced(attempt):
        aside.set_aside(attempt, sent, at)
        return True
    if attempt.state == State.IN_PROGRESS and not end_if_due(attempt, at):
        return False
    for item in attempt.items.filter(slot__in=sent).order_by("slot"):
        _log_late(item, sent[item.slot], at)
    return True


def _log_late(item: AttemptItem, sent: Sent, at: datetime) -> None:
    """Only what is new: a hand-in repeats the last save, and a stale page repeats older ones. The
    browser's id is left out, because it marks an answer that has counted.
    """
    is_blank = sent.means(None, None)
    if is_blank or sent.means(item.draft, item.typed) or inspect_log(item, sent.client_event_id)[1]:
        return
    drafts = item.responses.filter(kind=Kind.DRAFT).values_list("answer", "typed")
    if sent.is_stale(item) and any(sent.means(*draft) for draft in drafts):
        return
    late = item.responses.filter(kind=Kind.LATE)
    newest = late.order_by("received_at").last()
    is_new = newest is None or not sent.means(newest.answer, newest.typed)
    if is_new and late.count() < compute_log_limit(sent.typed or sent.answer):
        log(item, Kind.LATE, sent.answer, at, typed=sent.typed)


def select_late() -> QuerySet[ResponseEvent]:
    """Late answers that are newer than the one that counts, and differ from it. The copy of a save
    can be logged as late while the save itself still waits in another process.
    """
    is_newer = Q(item__drafted_at=None) | Q(received_at__gt=F("item__drafted_at"))
    is_other = Q(answer__isnull=True) | Q(item__draft__isnull=True) | ~Q(answer=F("item__draft"))
    return ResponseEvent.objects.filter(is_newer, is_other, kind=Kind.LATE)


@transaction.atomic
def abandon(pk: uuid.UUID, user: User) -> None:
    """Give up practice that is in progress. Raises Refused for an attempt that counts."""
    attempt = lock(pk, user)
    if not attempt.practice:
        raise Refused("An attempt in a class cannot be discarded. Submit it instead.")
    if attempt.final_of and not visibility.why_closed(attempt):  # or one could pick an easy draw
        raise Refused("A self-test cannot be discarded. Submit it, and then take another.")
    if attempt.state == State.IN_PROGRESS:
        attempt.state = State.ABANDONED
        attempt.save(update_fields=["state"])
