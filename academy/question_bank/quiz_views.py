"""The bank's endpoints for the editor's quiz form."""

from typing import Any

from django.db.models import Q
from django.http import HttpRequest

from lessons.authoring.question_forms import as_editor_view
from lessons.content.bank_references import read_references
from lessons.content.quiz_display import Display
from lessons.content.text import parse
from lessons.conversion.refusal import Refused
from lessons.item_bank import borrowing, selection
from lessons.models import Question
from lessons.questions import registry


@as_editor_view
def list_borrowable(request: HttpRequest) -> dict[str, Any]:
    """The questions that a quiz of the lesson `number` can ask, in the order of the course."""
    public = Q(pk__in=borrowing.select_borrowable(request.POST["number"]))
    if request.POST.get("display") == Display.INLINE:
        quick = list(filter(registry.is_quick, registry.types()))
        public = Q(pk__in=selection.select_public(), type__in=quick)
    questions = Question.objects.filter(public)
    rows = questions.order_by("lesson__order", "pk").values_list(
        "uid", "words", "lesson__number", "type", "difficulty", "current__concepts"
    )
    names = ("uid", "words", "lesson", "type", "difficulty", "concepts")
    return {"questions": [dict(zip(names, row, strict=True)) for row in rows]}


@as_editor_view
def count_candidates(request: HttpRequest) -> dict[str, int]:
    """The number of questions among which one `draw` chooses. An inline one sends its `source`."""
    references = read_references({"draw": request.POST.get("draw", "")}, 1, [])
    if len(references) != 1:
        raise Refused("This draw cannot be read. Check its number and what it asks for.")
    bank = borrowing.select_borrowable(request.POST["number"])
    text = parse(source) if (source := request.POST.get("source")) else None
    return {"count": len(borrowing.list_candidates(references[0], bank, set(), text))}
