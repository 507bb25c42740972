"""What the rules of an assessment make of a question, for printed keys and for totals.

`rules.compute_mark` marks one answer. This module follows the same rules without an answer.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db.models import Q, QuerySet

from academy.quizzes.marking import accepted_answers, corrected_keys, marks
from academy.quizzes.models import QuizSchedule, RegradeRun
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.regrades import wrong_answers
from academy.quizzes.schedules import layouts
from lessons.item_bank import dealing, question_store
from lessons.models import QuestionVersion
from lessons.questions.value_answers import Values

Mode = RegradeRun.Mode


@dataclass(slots=True, kw_only=True)
class Correction:
    keys: list[QuestionVersion]  # each earns the points, and the newest is first
    accepted: list[RegradeRun]
    is_left_out: bool = False
    has_full_marks: bool = False

    def get_points(self, dealt: Mapping[str, Any]) -> Decimal:
        return Decimal(0) if self.is_left_out else question_store.get_points(self.keys[0], dealt)


def select_rules(schedule: QuizSchedule) -> QuerySet[RegradeRun]:
    """In any state. An answer that was accepted for the whole class is one of them."""
    class_wide = Q(schedule=None, question__uid__in=schedule.uids) & ~Q(accepted="")
    of_class = RegradeRun.objects.filter(school_class=schedule.school_class_id)
    return of_class.filter(Q(schedule=schedule) | class_wide)


def sort_rules(rules: QuerySet[RegradeRun]) -> list[RegradeRun]:
    loaded = rules.select_related("to_version__question", "adopts")
    return sorted(loaded, key=lambda rule: rule.position)


def list_rules(schedule: QuizSchedule | None) -> list[RegradeRun]:
    """Those in force, in the order in which they apply."""
    return sort_rules(select_rules(schedule).filter(state__in=IN_FORCE)) if schedule else []


def apply_rules(rules: Iterable[RegradeRun], asked: QuestionVersion) -> Correction:
    correction, is_first_key = Correction(keys=[asked], accepted=[]), True
    for rule in rules:
        if rule.question_id != asked.question_id:
            continue
        if rule.accepted:
            if accepted_answers.covers_version(rule, asked):
                correction.accepted.append(rule)
            continue
        correction.is_left_out = rule.mode == Mode.DROP_ITEM
        correction.has_full_marks |= rule.mode == Mode.FULL_CREDIT
        if rule.corrects_key and corrected_keys.can_mark(rule, asked):
            old = list_old_keys(rule, correction.keys, is_first_key=is_first_key)
            correction.keys, is_first_key = list(dict.fromkeys([rule.to_version, *old])), False
            correction.has_full_marks &= rule.mode == Mode.BEST_OF
    return correction


def list_old_keys(
    rule: RegradeRun, keys: list[QuestionVersion], *, is_first_key: bool
) -> list[QuestionVersion]:
    """Those that still earn points beside the rule's own."""
    if rule.mode == Mode.NEW_KEY:
        return []
    if is_first_key:
        drawn = QuestionVersion.objects.filter(pk__in=set(rule.versions) - {keys[0].pk})
        return [*keys, *drawn.select_related("question")]
    return keys if rule.mode == Mode.BEST_OF else keys[:1]


def label_questions(
    schedule: QuizSchedule | None, versions: Iterable[QuestionVersion]
) -> dict[str, str]:
    """A few words on each question that a rule affects, by its id."""
    rules, labels = list_rules(schedule), {}
    for asked in versions:
        correction = apply_rules(rules, asked)
        if correction.is_left_out:
            labels[asked.question.uid] = "left out: 0 points"
        elif correction.has_full_marks:
            labels[asked.question.uid] = "full marks for everybody"
        elif correction.accepted or correction.keys != [asked]:
            labels[asked.question.uid] = "key corrected"
    return labels


def describe_key(version: QuestionVersion) -> str:
    """Empty unless all students have the same."""
    question = question_store.load_question(version)
    kind = question_store.get_question_type(question)
    if question.is_template or kind.simulates or not (kind.shared_key and kind.can_check):
        return ""
    return (
        " or ".join(kind.right(question))
        if isinstance(kind, Values)
        else kind.describe_key(question, {})
    )


def find_accepted_answer(rule: RegradeRun) -> dict[str, str]:
    """Its `text` and the id of its `variant`. Empty once all who gave it have been erased."""
    if rule.accepted_answer:
        return dict(rule.accepted_answer)
    if (delta := rule.deltas.select_related("item__attempt").first()) is None:
        return {}
    rows = marks.graded([delta.item.attempt])[delta.item.attempt_id]
    row = next(row for row in rows if row.item.pk == delta.item_id)
    text, variant = wrong_answers.describe_answer(row), dealing.get_variant_id(row.item.dealt)
    return {"text": text, "variant": variant}


def compute_point_range(schedule: QuizSchedule, rules: Sequence[RegradeRun]) -> list[Decimal]:
    """The points of a paper, or their minimum and maximum if a rule affects part of a pool."""
    slots = layouts.list_slots(schedule)
    versions = question_store.load_versions(schedule.uids, schedule.kept_versions)
    least = most = Decimal(0)
    for slot in slots:
        points = sorted(
            apply_rules(rules, versions[uid]).get_points(layouts.deal_points([slot], uid))
            for uid in layouts.list_uids(slot)
            if uid in versions
        )
        least += sum(points[: slot.get("pick", 1)])
        most += sum(points[-slot.get("pick", 1) :])
    return sorted({least, most})


def describe_points(schedule: QuizSchedule) -> str:
    """As "18", or "18 to 20"."""
    limits = compute_point_range(schedule, list_rules(schedule))
    return " to ".join(f"{points.normalize():f}" for points in limits)
