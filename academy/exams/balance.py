"""Fills the time of an exam with questions, taking the best addition each time."""

from collections.abc import Sequence

from academy.exams.candidates import Candidate
from academy.exams.models import SLOTS_MAX
from lessons.item_bank.ranking import choose_opener
from lessons.item_bank.ranking import rank_candidates as rank_candidates

FILLED_SHARE = 0.9  # of the time limit; the rest is for checking the answers
HOMEWORK_SHARE = 0.25  # of the filled time, and so of the points


def choose_questions(
    candidates: Sequence[Candidate], pinned: Sequence[Candidate], minutes: int, seed: str
) -> list[Candidate]:
    """The questions that fill the time which the pinned ones leave, an easy one first."""
    chosen, limit_s = list(pinned), 60 * minutes
    chosen += choose_homework(candidates, pinned, HOMEWORK_SHARE * FILLED_SHARE * limit_s, seed)
    candidates = [candidate for candidate in candidates if not candidate.is_about_homework]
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


def choose_homework(
    candidates: Sequence[Candidate], pinned: Sequence[Candidate], wanted_s: float, seed: str
) -> list[Candidate]:
    """The questions about homework that come nearest to that time. Their types take turns."""
    offered = [candidate for candidate in candidates if candidate.is_about_homework]
    chosen = [candidate for candidate in pinned if candidate.is_about_homework]
    kept = len(chosen)
    while ranked := rank_candidates(offered, chosen, seed):
        types = [candidate.question.type for candidate in chosen]
        best = min(ranked, key=lambda candidate: types.count(candidate.question.type))
        if sum(candidate.time_s for candidate in chosen) + best.time_s / 2 > wanted_s:
            break
        chosen.append(best)
    return chosen[kept:]
