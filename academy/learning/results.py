"""Everything that counts for a student's mastery: answers, challenges, exercises and designs."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from academy.learning.completion import Completion
from academy.quizzes.marking import mastery
from academy.quizzes.marking.mastery import Mastery, Result
from labs.pages.cards import listings
from labs.users import AnyUser
from lessons.item_bank import public_questions

FULL = Decimal(1)


@dataclass(frozen=True)
class Results:
    """Of one student, read when first needed. A visitor has none."""

    user: AnyUser

    @cached_property
    def answers(self) -> list[Result]:
        return mastery.answers(self.user) if self.user.is_authenticated else []

    @cached_property
    def completion(self) -> Completion:
        return Completion([self.user.pk] if self.user.is_authenticated else [])

    @cached_property
    def mastery(self) -> dict[str, Mastery]:
        """A pass comes last, so it stands even if the same task was left blank in a quiz."""
        return mastery.of([*self.answers, *self.passes()])

    def passes(self) -> Iterator[Result]:
        """A challenge or a brief is about the concepts of the questions that ask for it."""
        done, user = self.completion, self.user.pk
        challenges, briefs = done.challenges[user], done.briefs[user]
        asking = public_questions.list_task_questions() if challenges or briefs else []
        for uid, concepts, brief, lab, challenge in asking:
            if at := briefs.get(brief) if brief else challenges.get((lab, challenge)):
                yield Result(task=uid, concepts=concepts, share=FULL, day=at.date())
        for slug, listing in listings()["exercise"].items():
            if at := done.exercises[user].get(slug):
                yield Result(
                    task=f"exercise:{slug}", concepts=listing.concepts, share=FULL, day=at.date()
                )
