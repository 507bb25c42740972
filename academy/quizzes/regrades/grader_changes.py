"""Which marks a newer grader may change, so that a regrade is offered only where it would help."""

from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import Q

from academy.classes.models import SchoolClass
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import apply_help
from academy.quizzes.models import OVER, GradeEvent
from lessons.item_bank import question_store
from lessons.models import Question
from lessons.questions import model, registry

IDS = ArrayAgg("pk")
ROUNDING = Decimal("1e-8")  # of a stored fraction


def find_affected(school_class: SchoolClass, questions: Sequence[Question]) -> dict[int, set[int]]:
    """By question, the ids of such marks. Answers with a shared key are quick to mark, so they are
    marked again here. Of the other types, every mark by an older grader may change.
    """
    is_outdated = Q(pk=None)
    for question in questions:
        assert question.current is not None
        is_outdated |= Q(
            question_version__question=question,
            grader_version__lt=marks.grader_version(question.current),
        )
    events = GradeEvent.objects.filter(
        is_outdated, item__attempt__school_class=school_class, item__attempt__state__in=OVER
    ).order_by()
    shared = {
        one.pk: question_store.load_question(one.current)
        for one in questions
        if one.current and registry.type_of(one.type).shared_key
    }
    of = "question_version__question"
    affected: dict[int, set[int]] = defaultdict(set)
    if len(shared) < len(questions):
        for question_id, pk in events.exclude(**{f"{of}__in": shared}).values_list(of, "pk"):
            affected[question_id].add(pk)
    columns = (of, "response__answer", "item__dealt", "fraction", "kind", "points_max")
    groups = events.filter(**{f"{of}__in": shared}).values_list(*columns)
    for question_id, answer, dealt, fraction, kind, points_max, pks in groups.annotate(pks=IDS):
        if answer is None or not points_max:
            continue
        gain = compute_gain(shared[question_id], dealt, answer, fraction)
        # A regrade may have given more than the key does, and on purpose.
        if gain is None or gain > ROUNDING or (gain < -ROUNDING and kind == GradeEvent.Kind.AUTO):
            affected[question_id].update(pks)
    return affected


def compute_gain(
    question: model.Question, dealt: Any, answer: Any, fraction: Decimal
) -> Decimal | None:
    """None if the answer was given to another version, and this one cannot mark it."""
    try:
        question = question_store.load_variant(question, dealt)
        mark = question_store.get_question_type(question).grade(question, dealt, answer)
    except Exception:  # the type may be anybody's; the regrade will say what went wrong
        return None
    return apply_help(mark, dealt).fraction - fraction
