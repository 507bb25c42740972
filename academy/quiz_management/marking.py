"""Marking one question across a class: its answers in a fixed order, and a mark by the rubric."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import F, QuerySet

from academy.quiz_management.fields import ExactField
from academy.quizzes.marking import marks, rubric_versions
from academy.quizzes.models import OVER, AttemptItem, GradeEvent, QuizSchedule, ResponseEvent
from academy.quizzes.schedules import layouts
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions import rubrics
from lessons.questions.model import Mark, Question

COMMENT_MAX = 5000


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """One that was handed in and is not blank. `number` counts from 1 within its question."""

    item: int
    number: int
    user: int
    is_marked: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Progress:
    """A question of the quiz. `answers` is None if the site marks it."""

    question: Question
    answers: list[Answer] | None

    @property
    def words(self) -> str:
        return question_store.summarise_prompt(self.question)

    @property
    def marked(self) -> int:
        return sum(one.is_marked for one in self.answers or ())

    @property
    def waiting(self) -> int:
        return len(self.answers or ()) - self.marked


def handed_in(schedule: QuizSchedule) -> QuerySet[AttemptItem]:
    return AttemptItem.objects.filter(
        attempt__quiz=schedule.quiz_id,
        attempt__school_class=schedule.school_class_id,
        attempt__state__in=OVER,
    )


def published_versions(schedule: QuizSchedule) -> dict[str, QuestionVersion]:
    """By id: the questions that the quiz asks, in its order, and then those that it asked the class
    before.
    """
    slots = layouts.list_slots(schedule)
    uids = [uid for slot in slots for uid in slot.get("of", [slot.get("ask")])] + schedule.former
    versions = question_store.load_versions(uids, schedule.kept_versions)
    return {uid: versions[uid] for uid in uids if uid in versions}


def questions(schedule: QuizSchedule) -> list[Progress]:
    asked = [question_store.load_question(one) for one in published_versions(schedule).values()]
    by_hand = {one.uid for one in asked if question_store.get_question_type(one).by_hand}
    given = answers(schedule, by_hand)
    return [Progress(question=one, answers=given.get(one.uid)) for one in asked]


def answers(schedule: QuizSchedule, uids: Collection[str]) -> dict[str, list[Answer]]:
    """By question, in the order of their secret seeds, which says nothing about who wrote them."""
    items = handed_in(schedule).filter(
        question_version__question__uid__in=uids,
        responses__kind=ResponseEvent.Kind.FINAL,
        responses__answer__isnull=False,
    )
    events: dict[int, list[GradeEvent]] = defaultdict(list)
    for event in GradeEvent.objects.filter(item__in=items).only("item", "kind").order_by("pk"):
        events[event.item_id].append(event)
    found: dict[str, list[Answer]] = {uid: [] for uid in uids}
    rows = items.order_by("seed", "pk").values_list(
        "pk", "attempt__user", F("question_version__question__uid")
    )
    for item, user, uid in rows:
        is_marked = marks.effective(events[item]) is not None
        found[uid].append(
            Answer(item=item, number=len(found[uid]) + 1, user=user, is_marked=is_marked)
        )
    return found


def next_unmarked(found: list[Answer], marker: Any, after: int = 0) -> Answer | None:
    """The first after this number, going on from the start. Nobody marks their own."""
    turn = found[after:] + found[: max(after - 1, 0)]
    return next((one for one in turn if not one.is_marked and one.user != marker.pk), None)


class RubricForm(forms.Form):
    comment = forms.CharField(
        label="Comment for the student",
        required=False,
        max_length=COMMENT_MAX,
        widget=forms.Textarea(attrs={"rows": 4}),
    )
    # the mark that the marker saw, so that two markers do not overwrite each other unawares
    replaces = forms.IntegerField(required=False, widget=forms.HiddenInput)
    # the version whose rubric the marker saw, which a regrade may replace in the meantime
    rubric = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, item: AttemptItem, standing: GradeEvent | None, data: Any = None) -> None:
        self.version = rubric_versions.of(item)
        given = marks.under_rubric(item.grades.order_by("pk"), self.version)
        facts: Mapping[str, Any] = given.facts if given else {}
        initial = {"comment": facts.get("comment", ""), "replaces": standing and standing.pk}
        super().__init__(data, initial=initial)
        self.question = question_store.load_question(self.version)
        self.criteria = rubrics.criteria(self.question)
        for one in self.criteria:
            self.fields[f"score-{one.id}"] = ExactField(
                Decimal(0), one.points, "points", initial=facts.get("scores", {}).get(one.id)
            )

    def clean(self) -> None:
        if self.cleaned_data.get("rubric") not in (None, self.version.pk):
            raise forms.ValidationError(
                "The rubric was corrected while you were marking, so your mark is not saved. "
                "Check your points against the new rubric, and save again."
            )

    @property
    def rows(self) -> list[tuple[rubrics.Criterion, forms.BoundField]]:
        return [(one, self[f"score-{one.id}"]) for one in self.criteria]

    def mark(self) -> Mark:
        scores = {one.id: self.cleaned_data[f"score-{one.id}"] for one in self.criteria}
        comment = self.cleaned_data["comment"].replace("\r\n", "\n")
        return rubrics.mark_of(self.question, scores, comment)
