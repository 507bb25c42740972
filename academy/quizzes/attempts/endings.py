"""How an attempt ends, once, whoever was first: the student, the sweeper, a late request or staff.

An attempt whose time is up stays open while answers to it are waiting in a web process, because
they may have arrived in time. Ending does not mark the attempt. It enqueues the job that does, in
the same transaction.
"""

import secrets
import uuid
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from django.db import connection, transaction

from academy.quizzes import signals
from academy.quizzes.attempts import answer_log, changes
from academy.quizzes.attempts.locks import items_of, lock
from academy.quizzes.models import Attempt, AttemptItem, EndReason, Receipt, State
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy
from academy.site.refusals import Refused
from academy.web import arrivals
from lessons.item_bank import question_store
from lessons.questions import registry
from lessons.questions.model import QuestionType

CODE_LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
# An answer that names no attempt waits under its sender. Each of these functions takes some users,
# and returns such lines as (user, line). The apps that stand on this one add theirs.
SENDERS: list[Callable[[Collection[int]], Iterable[tuple[int, str]]]] = []


def finalize(pk: uuid.UUID, *, wait: bool = True) -> bool:
    """End the attempt if its time is up. Whether it is over now."""
    with transaction.atomic():
        attempt = lock(pk, wait=wait)
        if attempt.state == State.IN_PROGRESS:
            end_if_due(attempt, policy.now())
        return attempt.state != State.IN_PROGRESS


def end_if_due(attempt: Attempt, at: datetime) -> bool:
    """Whether the deadline and the grace after it had passed at this moment. If so, the attempt
    ends unless answers to it are waiting. The caller holds the row.
    """
    if attempt.surely_runs_at(at):
        return False
    rules = policy.of_attempt(attempt)
    deadline = rules.deadline(attempt.started_at)
    if deadline != attempt.deadline_at:  # extra time was given, or taken back
        attempt.deadline_at = deadline
        attempt.save(update_fields=["deadline_at"])
        changes.announce_attempts([attempt.pk])
    if not rules.is_over(attempt.started_at, at):
        return False
    if select_settled({attempt: rules}, at):
        end(timed_out(attempt, items_of([attempt])[attempt.pk], rules))
    return True


def select_settled(due: Mapping[Attempt, Policy], at: datetime) -> list[Attempt]:
    """Of attempts whose time is up, those for which no answer that came in time can be waiting."""
    recent = [
        attempt
        for attempt, rules in due.items()
        if not rules.is_over(attempt.started_at, at - arrivals.WAIT_MAX)
    ]
    users = {attempt.user_id for attempt in recent}
    senders = {line: user for list_lines in SENDERS for user, line in list_lines(users)}
    waiting = arrivals.find_waiting([*(attempt.pk for attempt in recent), *senders])
    sending = {user for line, user in senders.items() if line in waiting}
    held = {one for one in recent if one.pk in waiting or one.user_id in sending}
    return [attempt for attempt in due if attempt not in held]


@dataclass(frozen=True, slots=True, kw_only=True)
class Ending:
    """An attempt that ends: why, and as of when. `until`: nothing that was done in its labs later
    counts. `sealed`: by slot, the answers that an earlier ending has sealed already.
    """

    attempt: Attempt
    items: list[AttemptItem]
    why: str
    at: datetime
    until: datetime | None = None
    rules: Policy | None = None  # the attempt's, if they have been read already
    sealed: Mapping[int, Any] = field(default_factory=dict)


def handed_in(attempt: Attempt, items: list[AttemptItem], at: datetime) -> Ending:
    """No answer is newer than the hand-in. If that has waited beyond the deadline and its grace,
    what was played in labs since then does not count.
    """
    at = max([at, *(item.drafted_at for item in items if item.drafted_at)])
    until, rules = attempt.deadline_at, policy.of_attempt(attempt)
    if until and until < at + arrivals.measure_wait():
        until += timedelta(seconds=rules.grace_s)
    else:
        until = None
    why = EndReason.STUDENT
    return Ending(attempt=attempt, items=items, why=why, at=at, until=until, rules=rules)


def timed_out(attempt: Attempt, items: list[AttemptItem], rules: Policy) -> Ending:
    """Rules that were tightened meanwhile do not put the end before the beginning, nor before
    answers that had arrived. Only for attempts with a deadline.
    """
    deadline, grace = rules.deadline(attempt.started_at), timedelta(seconds=rules.grace_s)
    assert deadline is not None
    arrived = max((item.drafted_at for item in items if item.drafted_at), default=deadline)
    end = max(arrived if arrived > deadline + grace else deadline, attempt.started_at)
    why = EndReason.CLOSED if deadline == rules.closes_at else EndReason.TIME
    return Ending(attempt=attempt, items=items, why=why, at=end, until=end + grace, rules=rules)


def end(ending: Ending) -> None:
    write_ends([ending])
    ask_for_marks([ending.attempt.pk])


def ask_for_marks(pks: Sequence[uuid.UUID]) -> None:
    signals.marks_wanted.send(Attempt, attempts=pks)


@transaction.atomic
def end_by_staff(pk: uuid.UUID) -> None:
    """End an attempt in progress as it stands."""
    attempt = lock(pk)
    if attempt.state == State.IN_PROGRESS:
        at = policy.now()
        if policy.of_attempt(attempt).is_over(attempt.started_at, at):
            raise Refused("The time is up. The attempt ends as soon as its last answers are saved.")
        end(Ending(attempt=attempt, items=items_of([attempt])[pk], why=EndReason.STAFF, at=at))


@transaction.atomic
def complete_double(pk: uuid.UUID) -> None:
    """Write the final answers and the receipt of an attempt that a migration has handed in. The
    migration cannot, because only the types of the questions know how to seal an answer.
    """
    attempt = lock(pk)
    if attempt.submitted_at and attempt.is_over and not hasattr(attempt, "receipt"):
        items = items_of([attempt])[pk]
        write_ends(
            [Ending(attempt=attempt, items=items, why=EndReason.DOUBLE, at=attempt.submitted_at)]
        )


def write_ends(endings: Iterable[Ending]) -> None:
    """Write down what is graded, the receipts and the states, in as many statements for one attempt
    as for many. The caller holds the attempts and their items, and asks for the marks.
    """
    written, receipts, ended = policy.now(), [], []
    finals: list[tuple[AttemptItem, Any]] = []
    for one in endings:
        answers = [sealed(item, one) for item in one.items]
        finals += zip(one.items, answers, strict=True)
        lines = list(map(line, one.items, answers))
        receipts.append(
            Receipt(attempt=one.attempt, code=new_code(), lines=lines, created_at=written)
        )
        one.attempt.state = State.SUBMITTED
        one.attempt.submitted_at, one.attempt.finalize_reason = one.at, one.why
        one.attempt.due_at = choose_due_at(one)
        ended.append(one.attempt)
    answer_log.log_finals(finals, written)
    write_states(ended)
    Receipt.objects.bulk_create(receipts)
    changes.announce_attempts(attempt.pk for attempt in ended if not attempt.practice)


def choose_due_at(ending: Ending) -> datetime | None:
    """Returns the due time to store with the attempt. A continuation keeps the original's."""
    attempt = ending.attempt
    if attempt.due_at or attempt.practice:
        return attempt.due_at
    return (ending.rules or policy.of_attempt(attempt)).due_at or ending.at


def sealed(item: AttemptItem, ending: Ending) -> Any:
    """The answer that is graded."""
    if item.slot in ending.sealed:
        return ending.sealed[item.slot]
    item.attempt = ending.attempt
    kind, dealt = registry.type_of(item.question_version.question.type), sealing(item, ending.until)
    if type(kind).seal is QuestionType.seal:  # it adds nothing, so the question need not be parsed
        return item.draft
    return kind.seal(question_store.load_question(item.question_version), dealt, item.draft)


def write_states(ended: Iterable[Attempt]) -> None:
    """That they are handed in, when and why, in one statement."""
    rows = [(one.pk, one.submitted_at, one.finalize_reason, one.due_at) for one in ended]
    if rows:
        with connection.cursor() as cursor:
            sql = (
                "UPDATE quizzes_attempt "
                "SET state = %s, submitted_at = at, finalize_reason = why, due_at = due "
                "FROM unnest(%s::uuid[], %s::timestamptz[], %s::text[], %s::timestamptz[]) "
                "AS new (pk, at, why, due) WHERE id = pk"
            )
            cursor.execute(sql, [State.SUBMITTED, *map(list, zip(*rows, strict=True))])


def sealing(item: AttemptItem, until: datetime | None = None) -> dict[str, Any]:
    """What was dealt, with what tells whose runs count where it is played in a lab. `until`:
    nothing that was done in them later does.
    """
    if "challenge" not in item.dealt:
        return item.dealt
    registered = [str(pk) for pk in item.runs.values_list("run", flat=True)]
    return {**item.dealt, "owner": item.attempt.user_id, "registered": registered, "until": until}


def line(item: AttemptItem, final: Any) -> dict[str, Any]:
    """Of the receipt. Runs that were played without choosing one are an answer that never
    arrived.
    """
    arrived = item.drafted_at.isoformat(timespec="milliseconds") if item.drafted_at else None
    return {
        "slot": item.slot,
        "question": item.question_version.question.uid,
        "answered": final is not None or item.typed is not None,
        "received_at": arrived,
    }


def new_code() -> str:
    """Twelve signs, easily read aloud."""
    signs = "".join(secrets.choice(CODE_LETTERS) for _ in range(12))
    return "-".join(signs[i : i + 4] for i in (0, 4, 8))
