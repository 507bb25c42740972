"""Is it the key that is wrong? One decision, from what everybody answered and how they did in the
rest of the quiz.

Two explanations of the answers to a question are compared: that what is marked right is right, and
that another answer is, which students gave. Either way those who are able give the right answer
more often than the others, and who misses it may say any of the rest. A sound key that few know and
a wrong key look alike in many ways but this: who chose what. How difficult the question is and how
much each wrong answer attracts are not known, so the likelihoods are averaged over what is
plausible; their ratio, the Bayes factor, is the odds.

A ratio of that kind exceeds N for a sound key at most once in N times, whatever the number of
students, which is what lets a page look at forty questions at once. A doubt must also hold without
any one of the students, whoever is left out.
"""

import json
import math
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache
from operator import mul
from statistics import NormalDist
from typing import Any

from academy.insight.first_attempts import Answer
from academy.insight.statistics import N_MIN
from lessons.questions.model import QuestionType
from lessons.questions.value_answers import LINE

ODDS_MIN = 250  # that another answer is right, with any one student left out
LEVELS = 10  # of students, equally many in each, by the rest of the quiz
SLOPE = 1.8  # of the chance to know, by standard deviations of ability
# difficulties: so much easier than the middle student is able, and their standard deviation
EASE, SPREAD = 0.5, 1.0
DIFFICULTIES = 13  # over which is averaged
LUCK = 0.03  # chance of the right answer without knowing it, and of a wrong one in spite of knowing
EVENNESS = 3.0  # of wrong answers, as if each had been given so often before
UNSEEN = (0, 0)  # wrong answers that nobody gave

type Levels = list[int]  # students in each


@dataclass(frozen=True, slots=True, kw_only=True)
class Reply:
    """`said`: the whole answer as JSON, the same for the same answer, none for a blank. `rest`:
    what else the student got, as a share.
    """

    said: str | None
    right: bool
    rest: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """`said` seems to be right. Of the `half` students who are best in the rest, and of as many
    weakest, how many said so and the key.
    """

    said: str
    half: int
    best: tuple[int, int]
    weakest: tuple[int, int]


def doubt(replies: Sequence[Reply]) -> Doubt | None:
    """The answer that speaks against the key of a question, if there is one."""
    if len(replies) < N_MIN:
        return None
    counts: dict[str | None, Levels] = {"": [0] * LEVELS}  # "": what is marked right
    for reply, level in zip(replies, levels([one.rest for one in replies]), strict=True):
        counts.setdefault(name(reply), [0] * LEVELS)[level] += 1
    found = {said: odds(counts, said) for said in counts if said}
    said = max(found, key=lambda one: found[one], default=None)
    least = math.log(ODDS_MIN)
    if (
        said is None
        or found[said] < least
        or any(odds(fewer, said) < least for fewer in without_one(counts))
    ):
        return None
    order = sorted(replies, key=lambda one: one.rest)
    half = len(order) // 2
    return Doubt(
        said=said, half=half, best=chose(order[-half:], said), weakest=chose(order[:half], said)
    )


def name(reply: Reply) -> str | None:
    return "" if reply.right else reply.said


def chose(replies: Iterable[Reply], said: str) -> tuple[int, int]:
    names = [name(one) for one in replies]
    return names.count(said), names.count("")


def levels(rest: Sequence[Decimal]) -> list[int]:
    """Of each student; who has the same is in the same one."""
    order = sorted(rest)
    first = {value: len(order) - at for at, value in enumerate(reversed(order), 1)}
    last = {value: at for at, value in enumerate(order, 1)}
    return [LEVELS * (first[value] + last[value]) // (2 * len(order) + 1) for value in rest]


def odds(counts: Mapping[str | None, Levels], said: str) -> float:
    """The logarithm of how much likelier the answers are if `said` is right than if the key is."""
    return likelihood(counts, said) - likelihood(counts, "")


def likelihood(counts: Mapping[str | None, Levels], right: str) -> float:
    """Of all answers, if `right` is the right one; as a logarithm."""
    knew = counts[right]
    missed = [
        sum(level) - known
        for level, known in zip(zip(*counts.values(), strict=True), knew, strict=True)
    ]
    each = [sum(map(mul, knew, yes)) + sum(map(mul, missed, no)) for yes, no in chances()]
    most = max(each)
    others = [sum(row) for said, row in counts.items() if said not in (right, None)]
    return most + math.log(sum(math.exp(one - most) for one in each)) + spread([*others, *UNSEEN])


def spread(counts: Sequence[int]) -> float:
    """The logarithm of the chance that wrong answers fall so."""
    every = EVENNESS * len(counts)
    each = sum(math.lgamma(EVENNESS + count) - math.lgamma(EVENNESS) for count in counts)
    return math.lgamma(every) - math.lgamma(every + sum(counts)) + each


@lru_cache(maxsize=1)
def chances() -> list[tuple[list[float], list[float]]]:
    """For each difficulty the logarithms of the chances to be right and to be wrong, by level."""
    middle = NormalDist().inv_cdf
    abilities = [middle((at + 0.5) / LEVELS) for at in range(LEVELS)]
    found = []
    for at in range(DIFFICULTIES):
        difficulty = SPREAD * middle((at + 0.5) / DIFFICULTIES) - EASE
        right = [
            LUCK + (1 - 2 * LUCK) / (1 + math.exp(-SLOPE * (ability - difficulty)))
            for ability in abilities
        ]
        found.append(([math.log(one) for one in right], [math.log(1 - one) for one in right]))
    return found


def without_one(counts: Mapping[str | None, Levels]) -> Iterable[dict[str | None, Levels]]:
    """The class without each of its students; those who said the same and are as able are
    one case.
    """
    for said, row in counts.items():
        for level, count in enumerate(row):
            if count:
                yield {**counts, said: [*row[:level], count - 1, *row[level + 1 :]]}


# The matrix of a quiz


def doubts(rows: Iterable[Sequence[Answer]], kinds: Mapping[int, QuestionType]) -> dict[int, Doubt]:
    """By question version, which is whose key is meant. `rows`: each student's answers, all marked;
    `kinds`: the type of each version.
    """
    replies: dict[int, list[Reply]] = defaultdict(list)
    for row in rows:
        counting = [one for one in row if one.most]
        got, most = sum(one.points or 0 for one in counting), sum(one.most or 0 for one in counting)
        for one in counting:
            if kinds[one.version].shared_key:
                there = most - (one.most or 0)
                rest = Decimal(got - (one.points or 0)) / there if there else Decimal(0)
                replies[one.version].append(
                    Reply(
                        said=as_json(kinds[one.version], one.answer),
                        right=one.fraction == 1,
                        rest=rest,
                    )
                )
    found = {version: doubt(held) for version, held in replies.items()}
    return {version: one for version, one in found.items() if one is not None}


def as_json(kind: QuestionType, answer: Any) -> str | None:
    if answer is None:
        return None
    if isinstance(answer, dict) and LINE in answer:  # unlisted answers have nothing in common
        return None if answer[LINE] is None else json.dumps(answer)
    return json.dumps(kind.normalized_answer(answer), sort_keys=True)
