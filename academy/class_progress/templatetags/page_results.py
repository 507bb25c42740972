"""A class's results in a lesson's page, which may not import this folder."""

from typing import Any

from django import template

from academy.class_progress.page_results import PageResults, load_results
from academy.learning.staff_menu import build_menu
from academy.quizzes.inline.questions import PageQuestion, list_pools
from labs.users import require_user
from lessons.content.blocks import GuideBlock, QuizBlock
from lessons.content.layout import Part
from lessons.content.page_changes import CoursePage
from lessons.content.quiz_display import Display

register = template.Library()
ANSWERS = "class_progress/first_answers.html"


@register.simple_tag(takes_context=True)
def load_page_results(context: Any) -> PageResults | None:
    """None unless the reader is on the staff of a class."""
    menu = build_menu(context.request, context["lesson"], context["page"])
    if not (menu and menu.school_class and menu.page):
        return None
    page = CoursePage(menu.lesson.number, menu.page)
    return load_results(menu.school_class, menu.term, page, require_user(menu.user))


@register.inclusion_tag(ANSWERS)
def show_question_results(results: PageResults, asked: PageQuestion) -> dict[str, Any]:
    """Students may have been asked an alternative, or an earlier version."""
    uids = list_pools(asked.quiz)[asked.slot - 1]
    topics = [
        topic
        for topic in results.topics
        if topic.block == asked.quiz.name and topic.version and topic.version.question.uid in uids
    ]
    shown_version = asked.item.question_version if asked.item else None
    return {"results": results, "topics": topics, "shown_version": shown_version}


@register.inclusion_tag(ANSWERS)
def show_block_results(results: PageResults, part: Part) -> dict[str, Any]:
    """For the predictions of a guide, or for a quiz that the page shows as a card."""
    if isinstance(part, GuideBlock) and any(step.choices for step in part.steps):
        topics = [
            topic for topic in results.topics if topic.block == part.key and not topic.version
        ]
        return {"results": results, "topics": topics}
    if isinstance(part, QuizBlock) and not (part.is_inline or part.exam):
        topics = [topic for topic in results.topics if topic.block == part.name and topic.version]
        is_unplanned = part.name not in results.planned_quizzes
        if topics or part.display == Display.CARD:
            return {"results": results, "topics": topics, "is_unplanned": is_unplanned}
    return {}
