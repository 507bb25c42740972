"""Adds up the answers to one question, so that the total does not give a student away.

The staff see who has finished a page. A total that changed with every answer would therefore tell
them what that student answered, and so would a total of none or all. Answers count only in complete
groups, in the order in which they were given, and both extremes are left vague.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

GROUP_SIZE = 5
FEW = 2  # no count is shown that separates fewer students than this from the rest
WRONG_SHARE_MIN = 0.25  # below it, a question is not worth the lecture's time


class Answer(NamedTuple):
    is_wrong: bool
    words: str = ""  # empty if it cannot be compared with those of other students


@dataclass(frozen=True, slots=True, kw_only=True)
class Total:
    asked: int
    wrong: int  # from `FEW - 1` to `asked - FEW + 1`, which both stand for anything beyond them
    favourite: str  # the wrong answer of more than half of those who were wrong, if there is one
    mistakes: tuple[tuple[str, int], ...] = ()  # wrong answers with their counts

    @property
    def is_nearly_none(self) -> bool:
        return self.wrong < FEW

    @property
    def is_nearly_all(self) -> bool:
        return self.wrong > self.asked - FEW

    @property
    def share(self) -> float:
        return self.wrong / self.asked


def count_answers(answers: Sequence[Answer]) -> Total | None:
    """`answers` has one for each student, the earliest first. None without a complete group."""
    asked = len(answers) - len(answers) % GROUP_SIZE
    wrong = [answer.words for answer in answers[:asked] if answer.is_wrong]
    if len(wrong) < FEW:
        return Total(asked=asked, wrong=FEW - 1, favourite="") if asked else None
    words, count = Counter(wrong).most_common(1)[0]
    return Total(
        asked=asked,
        wrong=min(len(wrong), asked - FEW + 1),
        favourite=words if 2 * count > len(wrong) else "",
        mistakes=count_mistakes(wrong) if len(wrong) <= asked - FEW else (),
    )


def count_mistakes(wrong: Sequence[str]) -> tuple[tuple[str, int], ...]:
    """The common wrong answers. Subtracting them from the total must not leave a single one."""
    common = [(words, n) for words, n in Counter(wrong).most_common() if words and n >= FEW]
    rest = len(wrong) - sum(n for _, n in common)
    return tuple(common[:-1] if 0 < rest < FEW else common)


def add_up(answers: Sequence[Answer]) -> Total | None:
    """Like `count_answers`, but None if too few were wrong for a lecture."""
    total = count_answers(answers)
    return total if total and total.wrong >= max(FEW, WRONG_SHARE_MIN * total.asked) else None
