"""The link from the feedback on a wrong answer to the passage that explains it."""

from typing import Any

from django import template

from lessons.concepts.passages import PassageFinder
from lessons.models import QuestionVersion
from lessons.questions.model import Question

register = template.Library()


@register.inclusion_tag("lessons/parts/passage.html", takes_context=True)
def link_to_passage(
    context: Any, question: Question, version: QuestionVersion, in_new_tab: bool = False
) -> dict[str, Any]:
    """A new tab keeps the reader's place in a quiz or a lecture."""
    request = context.request
    finder = request.__dict__.setdefault("passage_finder", PassageFinder(request.user))
    passage = finder.find_passage(question, version.question.pages)
    return {"passage": passage, "in_new_tab": in_new_tab}
