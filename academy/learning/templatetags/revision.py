"""The ways to revise and to go deeper, on other folders' pages."""

from typing import Any

from django import template

from academy.learning import topic_reviews
from academy.learning.deeper_pages import Deeper, list_deeper_pages
from academy.learning.staff_menu import find_lesson_path
from academy.quizzes.models import Attempt
from academy.quizzes.pages.presentation import Row
from lessons.content import concepts
from lessons.content.topics import Topic, list_topics_about
from lessons.routes.steps import name_page

register = template.Library()


@register.simple_tag(takes_context=True)
def find_deeper_pages(context: Any) -> list[Deeper] | None:
    """For the open page of a lesson."""
    line = name_page(context["lesson"].number, context["page"])
    return list_deeper_pages(find_lesson_path(context.request), context["listed_in"].number, line)


@register.simple_tag(takes_context=True)
def list_page_topics(context: Any) -> list[Topic]:
    """Those of the concepts that the open page of a lesson teaches."""
    number, anchors = context["lesson"].number, context["page"].anchors
    taught = (one for one in concepts.every() if one.lesson == number and one.section in anchors)
    return list_topics_about({concept.slug for concept in taught})


@register.simple_tag
def find_reviewed_topic(attempt: Attempt, rows: list[Row]) -> Topic | None:
    is_review = attempt.is_review and not attempt.final_of
    asked = [row.question.concepts for row in rows] if is_review else []
    return topic_reviews.find_common_topic(attempt.user, asked)
