"""Chooses an exam's questions one at a time, each time the one that repeats the least.

A candidate pays for every chosen question with the same part, concept, type or difficulty. A key
that can be memorised costs so much that such a question is taken only for a part that would
otherwise have none, or when the questions with variants are nearly used up.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from academy.exams.candidates import Candidate
from academy.exams.models import SLOTS_MAX
from lessons.item_bank.selection import derive_seed

FILLED_SHARE = 0.9  # of the time limit; the rest is for checking the answers
MEMORISED_COST = 30
FIXED_KEY_COST = 3  # even a private key can be passed on during the exam
CONCEPT_COST = 4
PART_COST = 3
TYPE_COST = 1
DIFFICULTY_COSTS = {"easy": 1, "medium": 0.5, "hard": 1}  # so that about half are medium
CHANCE_COST = 2  # at most, so that two drafts differ


def rank_candidates(
    candidates: Iterable[Candidate], chosen: Sequence[Candidate], seed: str
) -> list[Candidate]:
    """Those that are not chosen yet, with the best addition first."""
    taken = {candidate.uid for candidate in chosen}
    parts = Counter(candidate.part for candidate in chosen)
    types = Counter(candidate.question.type for candidate in chosen)
    difficulties = Counter(candidate.question.difficulty for candidate in chosen)
    concepts = Counter(slug for candidate in chosen for slug in candidate.version.concepts)

    def compute_cost(candidate: Candidate) -> float:
        question, slugs = candidate.question, candidate.version.concepts
        return (
            MEMORISED_COST * (candidate.can_be_memorised + (candidate.part in parts))
            + FIXED_KEY_COST * candidate.version.has_fixed_key
            + CONCEPT_COST * sum(concepts[slug] for slug in slugs) / max(1, len(slugs))
            + PART_COST * parts[candidate.part]
            + TYPE_COST * types[question.type]
            + DIFFICULTY_COSTS[question.difficulty] * difficulties[question.difficulty]
            + CHANCE_COST * int(derive_seed(seed, question.uid)[:4], 16) / 0xFFFF
        )

    free = (candidate for candidate in candidates if candidate.uid not in taken)
    return sorted(free, key=compute_cost)


def choose_questions(
    candidates: Sequence[Candidate], pinned: Sequence[Candidate], minutes: int, seed: str
) -> list[Candidate]:
    """The questions that fill the time which the pinned ones leave."""
    chosen, limit_s = list(pinned), 60 * minutes
    while len(chosen) < SLOTS_MAX:
        used_s = sum(candidate.time_s for candidate in chosen)
        fitting = (candidate for candidate in candidates if used_s + candidate.time_s <= limit_s)
        ranked = rank_candidates(fitting, chosen, seed)
        if not ranked or used_s + ranked[0].time_s / 2 > FILLED_SHARE * limit_s:
            break
        chosen.append(ranked[0])
    return chosen[len(pinned) :]
