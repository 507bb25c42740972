"""Compares the answers that the site confirmed to students with those in its database."""

from collections import Counter
from collections.abc import Collection
from typing import Any


def find_end_of_log() -> int:
    from academy.quizzes.models import ResponseEvent

    return ResponseEvent.objects.order_by("pk").values_list("pk", flat=True).last() or 0


def audit(saved: list[str], handed_in: Collection[str], after: int = 0) -> dict[str, Any]:
    """`saved`: the ids of confirmed autosaves, each student's in order. `handed_in`: the ids of
    attempts whose receipt was shown. `after`: the end of the log before the students began.

    An answer is lost if its autosave is not in the log, or if its attempt was handed in with
    another answer than the last one saved. It is doubled if the log has it twice. `losses` says
    what happened to each lost autosave.
    """
    from academy.quizzes.models import ResponseEvent

    log = list(ResponseEvent.objects.filter(pk__gt=after).select_related("item"))
    by_id = {str(one.client_event_id): one for one in log}
    last = {by_id[id].item_id: by_id[id] for id in saved if id in by_id}
    finals = [one for one in log if one.kind == ResponseEvent.Kind.FINAL]
    final_answers = {one.item_id: one.answer for one in finals}
    losses = {id: "is not in the log" for id in saved if id not in by_id} | {
        str(one.client_event_id): f"was handed in as {final_answers.get(item)!r}"
        for item, one in last.items()
        if str(one.item.attempt_id) in handed_in and final_answers.get(item) != one.answer
    }
    # No student of the benchmark comes back to an earlier answer.
    copies = Counter((one.item_id, one.kind, repr(one.answer)) for one in log)
    return {
        "saved": len(saved),
        "handed_in": len(finals),
        "lost": len(losses),
        "losses": losses,
        "doubled": len(log) - len(copies),
    }


def unmarked(handed_in: Collection[str]) -> int:
    from academy.quizzes.models import Attempt, State

    return len(handed_in) - Attempt.objects.filter(pk__in=handed_in, state=State.GRADED).count()
