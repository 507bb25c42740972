"""Keeps what a displaced device sends. `marking.displaced_answers` lets staff accept it."""

from collections.abc import Mapping
from datetime import datetime

from academy.quizzes.attempts import answer_log
from academy.quizzes.attempts.sent import Sent
from academy.quizzes.models import Attempt, AttemptItem, ResponseEvent

Kind = ResponseEvent.Kind


def set_aside(attempt: Attempt, sent: Mapping[int, Sent], at: datetime) -> None:
    """The caller holds the attempt."""
    for item in attempt.items.filter(slot__in=sent):
        answer = sent[item.slot]
        if is_worth_keeping(item, answer):
            answer_log.log(item, Kind.ASIDE, answer.answer, at, typed=answer.typed)


def is_worth_keeping(item: AttemptItem, sent: Sent) -> bool:
    """A hand-in repeats all that its page holds, including answers that were replaced since."""
    logged = item.responses.values_list("answer", "typed")
    aside = list(logged.filter(kind=Kind.ASIDE))
    replaced = logged.filter(kind=Kind.DRAFT) if sent.is_stale(item) else ()
    known = [(None, None), *(aside[-1:] or [(item.draft, item.typed), *replaced])]
    has_room = len(aside) < answer_log.compute_log_limit(sent.typed or sent.answer)
    return has_room and not any(sent.means(*answer) for answer in known)
