"""Decides when each topic is due for review, and which question asks about it.

A topic is a concept, or a question that has none. The schedule is not stored: a student's marks are
replayed through the FSRS scheduler, so a regrade or a guest's move to an account needs no further
care. Days are those of UTC. Answers are always given oldest first.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from decimal import Decimal
from itertools import zip_longest

from fsrs import Card, Rating, Scheduler

from academy.quizzes.marking.mastery import MASTERED_FROM, ON_THE_WAY_FROM, Result

QUESTIONS_MAX = 15  # of one review
INTERVAL_DAYS_MAX = 60  # so that every topic comes back within a term
# Without these options FSRS repeats a topic after minutes, and moves its dates at random.
SCHEDULER = Scheduler(
    learning_steps=(), relearning_steps=(), enable_fuzzing=False, maximum_interval=INTERVAL_DAYS_MAX
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    uid: str
    concepts: Sequence[str]
    has_fixed_key: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Due:
    day: date
    topic: str
    uid: str  # of the question that was drawn for it


def list_topics(uid: str, concepts: Sequence[str]) -> Sequence[str]:
    return concepts or [f"question:{uid}"]


def find_midnight(day: date) -> datetime:
    return datetime.combine(day, time.min, UTC)


def rate_share(share: Decimal) -> Rating:
    if share < ON_THE_WAY_FROM:
        return Rating.Again
    return Rating.Good if share >= MASTERED_FROM else Rating.Hard


def schedule_topics(answers: Iterable[Result]) -> dict[str, date]:
    """A topic is rated once a day, by the mean of that day's first answer to each question."""
    sittings: dict[tuple[str, date], dict[str, Decimal]] = defaultdict(dict)
    for answer in answers:
        for topic in list_topics(answer.task, answer.concepts):
            sittings[topic, answer.day].setdefault(answer.task, answer.share)
    cards: dict[str, Card] = {}
    for (topic, day), shares in sittings.items():
        rating = rate_share(sum(shares.values(), Decimal(0)) / len(shares))
        card = cards.get(topic) or Card(card_id=len(cards))
        cards[topic], _ = SCHEDULER.review_card(card, rating, find_midnight(day))
    return {topic: card.due.date() for topic, card in cards.items()}


def rank_candidates(candidates: Iterable[Candidate], answers: Iterable[Result]) -> list[Candidate]:
    """The least recently seen first, except that a fixed key which the student knew comes last."""
    newest = {answer.task: answer for answer in answers}

    def rank(candidate: Candidate) -> tuple[bool, date, bool]:
        last, is_fixed = newest.get(candidate.uid), candidate.has_fixed_key
        if last is None:
            return False, date.min, is_fixed
        return is_fixed and last.share >= MASTERED_FROM, last.day, is_fixed

    return sorted(candidates, key=rank)


def draw_in_turns(
    concepts: Sequence[str], candidates: Iterable[Candidate], answers: Iterable[Result]
) -> list[str]:
    """Orders the ids of the questions so that the concepts take turns, each with its best first."""
    ranked = rank_candidates(candidates, answers)
    queues = ([one.uid for one in ranked if slug in one.concepts] for slug in concepts)
    return list(dict.fromkeys(uid for turn in zip_longest(*queues) for uid in turn if uid))


def draw_questions(
    days: Mapping[str, date], candidates: Iterable[Candidate], answers: Iterable[Result]
) -> list[Due]:
    """A question for each topic that has one, the earliest first. It serves its others too."""
    best: dict[str, Candidate] = {}
    for candidate in rank_candidates(candidates, answers):
        for topic in list_topics(candidate.uid, candidate.concepts):
            best.setdefault(topic, candidate)
    drawn, served = [], set[str]()
    for topic in sorted(days, key=days.__getitem__):
        if topic in best and topic not in served:
            drawn.append(Due(day=days[topic], topic=topic, uid=best[topic].uid))
            served.update(best[topic].concepts)
    return drawn
