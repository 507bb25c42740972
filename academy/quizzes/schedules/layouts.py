"""The order and the points that an instructor gives to the questions of an assessment.

A slot's own `"points"` replace those of its questions. They are dealt with the question, so they
also hold after a regrade. An exam from the bank has them in its quiz. Classes share the quiz of a
lesson, so there the schedule has a layout: `[key of a slot, its points or ""]`, in order.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules.policy import Policy
from lessons.item_bank.question_store import OWN_POINTS
from lessons.models import Quiz

type Slot = dict[str, Any]
type Layout = Sequence[Sequence[str]]


def get_key(slot: Slot) -> str:
    return str(slot.get("replaces") or slot.get("ask") or f"pool:{slot['pool']}")


def list_uids(slot: Slot) -> list[str]:
    return list(slot.get("of", [slot.get("ask")]))


def arrange(slots: Iterable[Slot], layout: Layout) -> list[Slot]:
    """Slots that the lesson has gained since the layout was made come last."""
    rest = list(slots)
    arranged = [
        slot | {"points": points} for key, points in layout for slot in rest if get_key(slot) == key
    ]
    keys = {key for key, _ in layout}
    return arranged + [slot for slot in rest if get_key(slot) not in keys]


def leave_out(slots: Iterable[Slot], uids: Collection[str]) -> list[Slot]:
    """A pool draws its other questions instead, as far as it has any."""
    kept = []
    for slot in slots:
        if pool := [uid for uid in list_uids(slot) if uid not in uids]:
            smaller = {"of": pool, "pick": min(slot["pick"], len(pool))} if "of" in slot else {}
            kept.append(slot | smaller)
    return kept


def list_slots(schedule: QuizSchedule) -> list[Slot]:
    return adapt_slots(schedule.quiz, schedule)


def adapt_slots(quiz: Quiz, rules: QuizSchedule | Policy) -> list[Slot]:
    """The quiz as one class takes it."""
    return leave_out(arrange(rules.kept_slots or quiz.slots, rules.layout), rules.left_out)


def deal_points(slots: Iterable[Slot], uid: str) -> Mapping[str, str]:
    """What is added to the `dealt` of this question."""
    points = next((slot.get("points") for slot in slots if uid in list_uids(slot)), None)
    return {OWN_POINTS: points} if points else {}
