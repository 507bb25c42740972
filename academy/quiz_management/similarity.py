"""Students of a class who handed in the very same commands at the very same moments for a
challenge, or similar code, and answers that resemble a public solution. It is shown and not
punished.

Logs in which nothing was done are all alike and say nothing: the empty one, and the one that holds
only what the scenario does by itself.
"""

import uuid
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from academy.quiz_management import code_similarity, public_solutions
from academy.quizzes.marking import judges
from academy.quizzes.models import Attempt, AttemptItem, ChallengeAttempt
from labs.engine.commands import Command
from labs.replay import challenges
from labs.runs.known_labs import find, slugs

SIMILAR_MAX = 3  # attempts that are named for one program


@dataclass(frozen=True, slots=True, kw_only=True)
class SimilarAnswers:
    """An attempt's question, and the attempts of others with the same log or similar code.
    Without `others`, the answer resembles the public solution.
    """

    slot: int
    challenge: str = ""
    percent: int = 0  # of the code that is the same
    others: tuple[Attempt, ...] = ()

    @property
    def users(self) -> list[Any]:
        return list({one.user_id: one.user for one in self.others}.values())


def alike(found: Sequence[Attempt]) -> dict[uuid.UUID, list[SimilarAnswers]]:
    """Of attempts in one class, those for which there is something to say. Three queries."""
    likes = same_commands(found)
    ids = {one.pk for one in found}
    finals = judges.handed_in(
        item__attempt__school_class__in={one.school_class_id for one in found},
        item__attempt__quiz__in={one.quiz_id for one in found},
    )
    answers = {final.item: final.answer for final in finals}
    programs = {
        item: program for item in answers if (program := judges.program_of(item, answers[item]))
    }
    prints = {item: code_similarity.fingerprint(program) for item, program in programs.items()}
    for item in (item for item in answers if item.attempt_id in ids):
        similar = []
        if item in programs:
            percent = public_solutions.compare_code(programs[item], prints[item])
            if percent >= code_similarity.PERCENT_MIN:
                similar.append(SimilarAnswers(slot=item.slot, percent=percent))
            similar.extend(similar_code(item, prints))
        elif public_solutions.is_reference_design(item.dealt, answers[item]):
            similar.append(SimilarAnswers(slot=item.slot))
        if similar:
            likes.setdefault(item.attempt_id, []).extend(similar)
    return likes


def similar_code(
    item: AttemptItem, prints: Mapping[AttemptItem, code_similarity.Fingerprint]
) -> Iterator[SimilarAnswers]:
    shares = Counter(
        {
            other.attempt: code_similarity.percent(prints[item], theirs)
            for other, theirs in prints.items()
            if other.dealt["program"] == item.dealt["program"]
            and other.attempt.user_id != item.attempt.user_id
        }
    )
    for other, percent in shares.most_common(SIMILAR_MAX):
        if percent >= code_similarity.PERCENT_MIN:
            yield SimilarAnswers(slot=item.slot, percent=percent, others=(other,))


def same_commands(found: Iterable[Attempt]) -> dict[uuid.UUID, list[SimilarAnswers]]:
    ids = {one.pk: one.school_class_id for one in found}
    own = [one for one in judged(item__attempt__in=ids) if is_work(one)]
    classes = {school_class for school_class in ids.values() if school_class is not None}
    same = (
        judged(
            item__attempt__school_class__in=classes,
            commands_digest__in={one.commands_digest for one in own},
        )
        if own
        else []
    )
    groups: dict[tuple[str, str], dict[uuid.UUID, Attempt]] = defaultdict(dict)
    for one in same:
        groups[one.challenge, one.commands_digest][one.item.attempt_id] = one.item.attempt
    likes: dict[uuid.UUID, dict[int, SimilarAnswers]] = defaultdict(dict)
    for one in own:
        user = one.item.attempt.user_id
        others = tuple(
            other
            for other in groups[one.challenge, one.commands_digest].values()
            if other.user_id != user
        )
        if others:
            likes[one.item.attempt_id][one.item.slot] = SimilarAnswers(
                slot=one.item.slot, challenge=one.challenge, others=others
            )
    return {pk: list(slots.values()) for pk, slots in likes.items()}


def judged(**where: Any) -> list[ChallengeAttempt]:
    return list(
        ChallengeAttempt.objects.filter(**where)
        .select_related("item__attempt__user")
        .order_by("pk")
    )


def is_work(one: ChallengeAttempt) -> bool:
    return one.commands_digest not in idle(
        str(one.item.dealt.get("lab", "")), str(one.item.dealt.get("scenario", ""))
    )


@lru_cache(maxsize=200)
def idle(lab: str, scenario: str) -> frozenset[str]:
    """Digests of the logs of a lab in which no student did anything."""
    scripts: Mapping[str, Any] = (
        {one.name: one.script for one in find(lab).scenarios} if lab in slugs() else {}
    )
    script = [Command(seq, *entry) for seq, entry in enumerate(scripts.get(scenario, ()), 1)]
    return frozenset((challenges.commands_digest(()), challenges.commands_digest(script)))
