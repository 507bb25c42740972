"""Asks one more question about each lesson that a final has left undecided."""

from django.db.models import Q

from academy.learning import reviews
from academy.learning.finals import evidence
from academy.learning.finals.answers import (
    KEY_REMEMBERED_FOR,
    Sample,
    collect_answers,
    estimate_chance,
)
from academy.learning.finals.papers import Final
from academy.quizzes.models import Attempt, AttemptItem
from academy.site.refusals import Refused
from labs.users import require_user
from lessons.item_bank import selection
from lessons.item_bank.ranking import Candidate, rank_candidates


def find_candidates(final: Final, sample: Sample) -> dict[str, list[Candidate]]:
    """By undecided lesson. One that has no new question left is missing, and so is not passed."""
    undecided = {
        lesson
        for lesson in final.lessons
        if evidence.judge_lesson(lesson, sample.answers, len(final.submitted)) == "undecided"
    }
    if not undecided:
        return {}
    spent = list_spent_questions(final)
    found: dict[str, list[Candidate]] = {}
    for candidate in final.candidates:
        if candidate.part in undecided and candidate.uid not in spent:
            found.setdefault(candidate.part, []).append(candidate)
    return {lesson: found[lesson] for lesson in final.lessons if lesson in found}


def list_spent_questions(final: Final) -> set[str]:
    """The ids of those answered since the last final began, and of those whose key is known."""
    path = final.summary.path
    is_recent = Q(attempt__submitted_at__gte=final.submitted[0].started_at)
    is_known = Q(
        attempt__submitted_at__gte=path.now - KEY_REMEMBERED_FOR,
        question_version__has_fixed_key=True,
    )
    items = AttemptItem.objects.filter(attempt__user=require_user(path.user)).exclude(
        attempt__final_of=""
    )
    spent = items.filter(is_recent | is_known)
    return set(spent.values_list("question_version__question__uid", flat=True))


def begin_deciders(final: Final) -> Attempt:
    """Returns the attempt that is in progress or being marked, or a new one. Raises Refused."""
    if pending := final.running or final.unmarked:
        return pending
    undecided = find_candidates(final, collect_answers(final))
    if not undecided:
        raise Refused("No subject is waiting for a deciding question.")
    uids = [
        min(rank_candidates(candidates, [], selection.generate_seed()), key=rate_guessing).uid
        for candidates in undecided.values()
    ]
    user = require_user(final.summary.path.user)
    return reviews.ask_questions(user, uids, is_retry=True, final_of=final.key)


def rate_guessing(candidate: Candidate) -> tuple[bool, float]:
    """Lowest for the questions that are hardest to guess, of which one is usually enough."""
    chance = max(estimate_chance(candidate.version, {}), evidence.CHANCE_MIN)
    return candidate.can_be_memorised, chance
