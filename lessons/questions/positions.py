"""What ordering and causal order share: everything gets a place, 1 is first."""

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, ClassVar

from lessons.questions import (
    answer_fields,
    answer_statistics,
    compatibility,
    order_scores,
    partial_credit,
    rendering,
    shuffling,
)
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.model import (
    Feedback,
    Mark,
    Question,
    QuestionType,
    SimulatedStudent,
    Unreadable,
)

PREFIX = "place-"


class Places(QuestionType):
    """An answer is the list of all ids, the first first."""

    needs_why = True
    verdict_words = {"right": "In order", "wrong": "Out of order"}
    ways_head = "Right"
    parts: ClassVar[str]  # what the spec calls them
    noun: ClassVar[str]  # one of them, as students read it

    @abstractmethod
    def in_place(self, question: Question, order: Sequence[str]) -> list[str]:
        """What may stay where it stands; all of it in a right order."""

    @abstractmethod
    def share(self, question: Question, in_place: int) -> Fraction: ...

    @abstractmethod
    def by_chance(self, question: Question) -> Fraction:
        """What an order drawn at random is worth on average."""

    def score(self, question: Question, order: Sequence[str]) -> Fraction:
        return self.share(question, len(self.in_place(question, order)))

    def ids(self, question: Question) -> list[str]:
        return [part["id"] for part in question.spec[self.parts]]

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        """Never a right order: whoever keeps what is shown has not answered."""
        ids = self.ids(question)
        return {
            "order": shuffling.unlike(
                ids, seed, lambda order: len(self.in_place(question, order)) == len(ids)
            )
        }

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        html = rendering.html_of(question, question.spec[self.parts])
        order = shuffling.order_of({"order": answer} if answer else dealt, html)
        return {
            "steps": [
                {"id": one, "html": html[one], "place": n if answer else None}
                for n, one in enumerate(order, 1)
            ],
            "places": list(range(1, len(order) + 1)),
            "noun": self.noun,
            "blank": not answer,
        }

    def view_sent(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> dict[str, Any]:
        view = self.view(question, dealt, None)
        places = {
            one["id"]: (fields.get(f"{PREFIX}{one['id']}") or [""])[0] for one in view["steps"]
        }
        known = {str(place): place for place in view["places"]}
        return {
            **view,
            "steps": [{**one, "place": known.get(places[one["id"]])} for one in view["steps"]],
        }

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> list[str] | None:
        ids = self.ids(question)
        places = answer_fields.each(fields, PREFIX, ids, f"One {self.noun}")
        if not any(places.values()):
            return None
        wanted = [str(n) for n in range(1, len(ids) + 1)]
        for one in places.values():
            if one and one not in wanted:
                raise Unreadable(f"Choose a place from 1 to {len(ids)}.")
        html, given, shown = (
            rendering.named(question),
            list(places.values()),
            shuffling.order_of(dealt, ids),
        )
        twice = next((place for place in wanted if given.count(place) > 1), "")
        if twice:
            same = rendering.quoted(html[one] for one in shown if places[one] == twice)
            raise Unreadable(
                f"{same} have the same place, {twice}. Give each {self.noun} a place of its own."
            )
        if "" in given:
            without = rendering.quoted(html[one] for one in shown if not places[one])
            raise Unreadable(
                f"No place is given for {without}. Give each {self.noun} a place, or clear all."
            )
        return sorted(ids, key=lambda one: int(places[one]))

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        compatibility.still_there(answer, self.ids(question))
        compatibility.was_there(self.ids(question), self.ids(asked))

    def list_mistakes(
        self, question: Question, dealt: Mapping[str, Any], answer: Any, mark: Mark
    ) -> list[Feedback]:
        return [
            Feedback(id=part.id, right=False, html=part.html or "<p>This is out of order.</p>")
            for part in mark.said
            if not part.right
        ]

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        ids, feedback = self.ids(question), rendering.feedback_of(question)
        order = [one for one in answer if one in ids]
        in_place = set(self.in_place(question, order))
        said = [
            Feedback(
                id=one, right=one in in_place, html="" if one in in_place else feedback.get(one, "")
            )
            for one in order
        ]
        return Mark(
            fraction=partial_credit.decimal(self.score(question, order)),
            said=tuple(said),
            facts={"in_place": len(in_place), "of": len(ids)},
        )

    def explain_score(
        self, question: Question, view: Mapping[str, Any], said: Mapping[str, Feedback]
    ) -> str:
        if question.rule != order_scores.PAIR_RULE:
            return ""
        return (
            f"The score counts the pairs of {self.noun}s that are in the wrong order, and reaches "
            f"0 when a third of them are. One misplaced {self.noun} can reverse several pairs."
        )

    def worth(self, question: Question) -> dict[str, Decimal]:
        return {"blank": Decimal(0), "guess": partial_credit.decimal(self.by_chance(question))}

    def answer_in_words(self, question: Question, answer: Any) -> str:
        html = rendering.named(question)
        return ", ".join(rendering.words(html[one]) for one in answer)

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return answer_statistics.by_part(given, rendering.named(question))


def simulated_order(right: Sequence[str], student: SimulatedStudent) -> list[str]:
    """A mistake is one to three exchanges of two that stand apart."""
    order, dice = list(right), student.dice
    for _ in range(0 if student.knows else dice.choice((1, 2, 3))):
        first, second = sorted(dice.sample(range(len(order)), 2))
        order[first], order[second] = order[second], order[first]
    return order
