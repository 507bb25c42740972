"""Ranks the questions that an exam or a final could ask next, by how little each repeats.

A candidate pays for every chosen question with the same part, concept, type or difficulty, and for
tipping the paper away from reasoning (see `skills`). A key that can be memorised costs so much that
such a question is taken only for a part that would otherwise have none, or when the questions with
variants are nearly used up.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeVar

from lessons.item_bank import skills
from lessons.item_bank.selection import derive_seed
from lessons.models import Question, QuestionVersion

MEMORISED_COST = 80
THIRD_USE_COST = 30  # of a concept
ASKED_COST = 16  # for each earlier paper that had the question
MIX_COST = 12  # if the paper would then have too much calculation or too little reasoning
NO_REASONING_COST = 3  # which leaves room for the parts that have only calculations
FIXED_KEY_COST = 3  # even a private key can be passed on during the exam
CONCEPT_COST = 4
FRINGE_COST = 3  # divided by the number of questions about the concept
PART_COST = 3
TYPE_COST = 1
DIFFICULTY_COSTS = {"easy": 1, "medium": 0.5, "hard": 1}  # so that about half are medium
CHANCE_COST = 2  # at most, so that two papers differ


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    version: QuestionVersion
    part: str  # the last week or lesson of the paper that it needs, if any

    @property
    def question(self) -> Question:
        return self.version.question

    @property
    def uid(self) -> str:
        return self.question.uid

    @property
    def skill(self) -> str:
        return skills.find_skill(self.version)

    @property
    def can_be_memorised(self) -> bool:
        return self.version.has_fixed_key and not self.question.is_private


Ranked = TypeVar("Ranked", bound=Candidate)


def rank_candidates(
    candidates: Iterable[Ranked],
    chosen: Sequence[Candidate],
    seed: str,
    asked: Mapping[str, int] | None = None,
) -> list[Ranked]:
    """Those that are not chosen yet, with the best addition first. `asked` counts the earlier
    papers that had each question.
    """
    taken, earlier = {candidate.uid for candidate in chosen}, Counter(asked)
    free = [candidate for candidate in candidates if candidate.uid not in taken]
    offered = Counter(slug for candidate in free for slug in candidate.version.concepts)
    parts = Counter(candidate.part for candidate in chosen)
    types = Counter(candidate.question.type for candidate in chosen)
    difficulties = Counter(candidate.question.difficulty for candidate in chosen)
    concepts = Counter(slug for candidate in chosen for slug in candidate.version.concepts)
    mix = skills.sum_up((candidate.version, candidate.version.points) for candidate in chosen)

    def compute_cost(candidate: Candidate) -> float:
        question, slugs = candidate.question, candidate.version.concepts
        return (
            MEMORISED_COST * (candidate.can_be_memorised + (candidate.part in parts))
            + THIRD_USE_COST * any(concepts[slug] >= 2 for slug in slugs)
            + ASKED_COST * earlier[question.uid]
            + compute_skill_cost(candidate, mix)
            + FIXED_KEY_COST * candidate.version.has_fixed_key
            + CONCEPT_COST * sum(concepts[slug] for slug in slugs) / max(1, len(slugs))
            + FRINGE_COST / max((offered[slug] for slug in slugs), default=1)
            + PART_COST * parts[candidate.part]
            + TYPE_COST * types[question.type]
            + DIFFICULTY_COSTS[question.difficulty] * difficulties[question.difficulty]
            + CHANCE_COST * int(derive_seed(seed, question.uid)[:4], 16) / 0xFFFF
        )

    return sorted(free, key=compute_cost)


def compute_skill_cost(candidate: Candidate, mix: skills.Mix) -> float:
    if (skill := candidate.skill) == skills.REASONING:
        return 0
    mix = mix.add(skill, candidate.version.points)
    is_excess = skill == skills.CALCULATION and mix.has_excess_calculation
    return NO_REASONING_COST + MIX_COST * (is_excess or mix.lacks_reasoning)
