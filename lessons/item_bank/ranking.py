"""Ranks the questions that an exam or a final could ask next, by how little each repeats.

A candidate pays for every chosen question with the same part, concept, type or difficulty, and for
tipping the paper away from reasoning (see `skills`). A key that can be memorised costs so much that
such a question is taken only for a part that would otherwise have none, or when the questions with
variants are nearly used up.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from lessons.content import concepts as course_concepts
from lessons.item_bank import effort, skills
from lessons.item_bank.selection import derive_seed
from lessons.models import Question, QuestionVersion
from lessons.questions import registry

MEMORISED_COST = 80
THIRD_USE_COST = 100  # of a concept
ASKED_COST = 16  # for each earlier paper that had the question
MIX_COST = 12  # if the paper would then have too much calculation or too little reasoning
NO_REASONING_COST = 9  # twice that for a long question
PUZZLE_GAIN = 2  # for a type that always asks for reasoning
FIXED_KEY_COST = 3  # even a private key can be passed on during the exam
CONCEPT_COST = 4
FRINGE_COST = 12  # divided by the questions about the concept, plus the concepts that build on it
PART_COST = 3  # for a part with the mean number of questions, and less for a larger one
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
    def points(self) -> Decimal:
        return effort.suggest_points(self.version)

    @property
    def is_easy(self) -> bool:
        return self.question.difficulty == "easy"

    @property
    def can_be_memorised(self) -> bool:
        return self.version.has_fixed_key and not self.question.is_private


def rank_candidates[Ranked: Candidate](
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
    offered += count_dependants()
    parts = Counter(candidate.part for candidate in chosen)
    sizes = parts + Counter(candidate.part for candidate in free)
    mean_size = sizes.total() / max(1, len(sizes))
    types = Counter(candidate.question.type for candidate in chosen)
    difficulties = Counter(candidate.question.difficulty for candidate in chosen)
    concepts = Counter(slug for candidate in chosen for slug in candidate.version.concepts)
    mix = skills.sum_up((candidate.version, candidate.points) for candidate in chosen)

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
            + PART_COST * parts[candidate.part] * mean_size / sizes[candidate.part]
            + TYPE_COST * types[question.type]
            + DIFFICULTY_COSTS[question.difficulty] * difficulties[question.difficulty]
            + CHANCE_COST * int(derive_seed(seed, question.uid)[:4], 16) / 0xFFFF
        )

    return sorted(free, key=compute_cost)


def choose_opener[Ranked: Candidate](
    candidates: Iterable[Ranked],
    chosen: Sequence[Candidate],
    seed: str,
    asked: Mapping[str, int] | None = None,
) -> list[Ranked]:
    """The best easy question, or nothing if there is none."""
    easy = (candidate for candidate in candidates if candidate.is_easy)
    return rank_candidates(easy, chosen, seed, asked)[:1]


def count_dependants() -> Counter[str]:
    """For each concept of the course, how many others build directly on it."""
    return Counter(slug for concept in course_concepts.every() for slug in concept.needs)


def compute_skill_cost(candidate: Candidate, mix: skills.Mix) -> float:
    if (skill := candidate.skill) == skills.REASONING:
        return -PUZZLE_GAIN * (registry.type_of(candidate.question.type).skill == skill)
    mix = mix.add(skill, candidate.points)
    is_excess = skill == skills.CALCULATION and mix.has_excess_calculation
    own_cost = NO_REASONING_COST * min(2, float(candidate.points))
    return own_cost + MIX_COST * (is_excess or mix.lacks_reasoning)
