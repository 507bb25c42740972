"""Decides which abilities the answers of finals show, so that luck is not reported as one.

A guess earns a known share of a question's marks on average. Hoeffding's inequality, in its form
with the relative entropy, bounds the probability that independent guesses reach some mean. That
bound is multiplied by the number of finals taken, because each one is another chance to be lucky.

A lesson that is one slip short stays undecided, and gets deciding questions. It is passed once they
are all right, and so hard to guess that both ways of passing together stay within the lesson's
limit. The limit on the whole result is checked without them, so they give a guesser no second try.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from math import exp, log, prod
from statistics import fmean
from typing import Literal

Verdict = Literal["passed", "undecided", "failed"]

CHANCE_MIN, CHANCE_MAX = 0.05, 0.95  # even a number can be guessed now and then
FINAL_LUCK_MAX = 0.01
LESSON_LUCK_MAX = 0.125  # admits two right answers with three choices each
LESSON_ANSWERS_MIN = 2
ABLE_FROM = 0.7  # of the way from guessing to full marks
EXCELLENT_FROM = 0.85  # the same over all lessons, which vouches for one that was easy to guess
RIGHT_FROM = 0.85  # of the marks


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    lesson: str
    concepts: Sequence[str] = ()
    points: float = 1  # the most that it could earn
    share: float  # of those that it earned
    chance: float  # the share that a guess earns on average
    is_decider: bool = False  # asked after the newest final, about an undecided lesson


def measure_shares(answers: Sequence[Answer]) -> tuple[float, float]:
    """The mean share that was earned, and the one that guessing would earn."""
    chances = (min(max(answer.chance, CHANCE_MIN), CHANCE_MAX) for answer in answers)
    return fmean(answer.share for answer in answers), fmean(chances)


def correct_for_chance(answers: Sequence[Answer]) -> float:
    """0 for a guesser on average, and 1 for full marks."""
    share, chance = measure_shares(answers)
    return (share - chance) / (1 - chance)


def bound_luck(answers: Sequence[Answer]) -> float:
    """An upper bound on the probability that guessing does as well."""
    share, chance = measure_shares(answers)
    if share <= chance:
        return 1
    outcomes = ((share, chance), (1 - share, 1 - chance))
    entropy = sum(seen * log(seen / expected) for seen, expected in outcomes if seen > 0)
    return exp(-len(answers) * entropy)


def beats_guessing(answers: Sequence[Answer], finals: int) -> bool:
    regular, _ = split_deciders(answers)
    return bool(regular) and bound_luck(regular) * finals <= FINAL_LUCK_MAX


def split_deciders(answers: Sequence[Answer]) -> tuple[list[Answer], list[Answer]]:
    """The regular answers, and those to deciding questions."""
    regular = [answer for answer in answers if not answer.is_decider]
    return regular, [answer for answer in answers if answer.is_decider]


def shows_ability(lesson: str, answers: Sequence[Answer], finals: int) -> bool:
    return judge_lesson(lesson, answers, finals) == "passed"


def judge_lesson(lesson: str, answers: Sequence[Answer], finals: int) -> Verdict:
    """`answers` are those about all lessons, and `finals` is the number ever submitted."""
    own, deciders = split_deciders([answer for answer in answers if answer.lesson == lesson])
    if len(own) < LESSON_ANSWERS_MIN or not beats_guessing(answers, finals):
        return "failed"
    is_no_luck = bound_luck(own) * finals <= LESSON_LUCK_MAX
    is_excellent = correct_for_chance(split_deciders(answers)[0]) >= EXCELLENT_FROM
    if correct_for_chance(own) >= ABLE_FROM and (is_no_luck or is_excellent):
        return "passed"
    return judge_slip(own, deciders, finals)


def judge_slip(own: Sequence[Answer], deciders: Sequence[Answer], finals: int) -> Verdict:
    """For a lesson that its regular answers, `own`, do not pass."""
    worst, *others = sorted(own, key=lambda answer: answer.share)
    without_slip = [replace(worst, share=1), *others]
    has_slipped_again = any(answer.share < RIGHT_FROM for answer in deciders)
    if has_slipped_again or correct_for_chance(without_slip) < ABLE_FROM:
        return "failed"
    luck_left = LESSON_LUCK_MAX - bound_luck(without_slip) * finals
    if luck_left <= 0:  # the regular questions were too easy to guess to prove anything
        luck_left = FINAL_LUCK_MAX
    luck = bound_luck(own) * prod(bound_luck([answer]) for answer in deciders) * finals
    return "passed" if deciders and luck <= luck_left else "undecided"
