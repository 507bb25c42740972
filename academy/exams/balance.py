"""Fills the time of an exam with questions, taking the best addition each time."""

from collections.abc import Sequence

from academy.exams.candidates import Candidate
from academy.exams.models import SLOTS_MAX
from lessons.item_bank.ranking import choose_opener
from lessons.item_bank.ranking import rank_candidates as rank_candidates

FILLED_SHARE = 0.9  # of the time limit; the rest is for checking the answers


def choose_questions(
    candidates: Sequence[Candidate], pinned: Sequence[Candidate], minutes: int, seed: str
) -> list[Candidate]:
    """The questions that fill the time which the pinned ones leave, an easy one first."""
    chosen, limit_s = list(pinned), 60 * minutes
    while len(chosen) < SLOTS_MAX:
        used_s = sum(candidate.time_s for candidate in chosen)
        fitting = [candidate for candidate in candidates if used_s + candidate.time_s <= limit_s]
        has_opener = any(candidate.is_easy for candidate in chosen)
        opener = [] if has_opener else choose_opener(fitting, chosen, seed)
        ranked = opener or rank_candidates(fitting, chosen, seed)
        if not ranked or used_s + ranked[0].time_s / 2 > FILLED_SHARE * limit_s:
            break
        chosen.append(ranked[0])
    return chosen[len(pinned) :]
