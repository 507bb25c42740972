"""Keeps `AttemptItem.tries`, which says how far a student has got with a variant in practice.

It is empty until the first check. Then it has the last `answer` and the `count` of tries, and later
`hint` and `solution` if the student asked for them, and `is_closed` if a page is to ask anew. If a
worker had to replay the last answer, it also has its `mark`.
"""

from collections.abc import Callable
from typing import Any

from django.db import transaction

from academy.quizzes.attempts.locks import lock, lock_item
from academy.quizzes.models import AttemptItem

CONFIRMED = "solution-for-half"  # in homework
HELP = ("hint", "solution", CONFIRMED)
type Tries = dict[str, Any]


def add_try(tries: Tries, answer: Any) -> Tries:
    """Checking the same answer twice is one try."""
    count = tries.get("count", 0) + (tries.get("answer") != answer)
    return omit_mark(tries) | {"answer": answer, "count": count}


def omit_mark(tries: Tries) -> Tries:
    return {name: value for name, value in tries.items() if name != "mark"}


def keep_mark(item: AttemptItem, answer: Any, mark: Any) -> None:
    change_tries(
        item, lambda tries: tries | {"mark": mark} if tries.get("answer") == answer else tries
    )


def give_help(item: AttemptItem, kind: str) -> None:
    """Only after a first try, because that is the evidence of what the student knew."""
    if item.tries:
        change_tries(item, lambda tries: tries and tries | {kind: True})


def close_variant(item: AttemptItem) -> None:
    change_tries(item, lambda tries: tries | {"is_closed": True})


@transaction.atomic
def change_tries(item: AttemptItem, change: Callable[[Tries], Tries]) -> None:
    """Stores nothing if another tab has dealt a new variant meanwhile."""
    stored = lock_item(lock(item.attempt_id), item.slot)
    is_current = stored.seed == item.seed
    item.tries = change(stored.tries if is_current else item.tries)
    if is_current:
        item.save(update_fields=["tries"])
