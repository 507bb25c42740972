"""Notices and corrected wordings on the pages of an attempt."""

from typing import Any

from django import template
from django.utils.safestring import SafeString

from academy.quizzes.models import Attempt
from academy.quizzes.pages import notices
from academy.quizzes.pages.notices import Notices
from academy.quizzes.pages.presentation import Row
from academy.quizzes.regrades import announcements

register = template.Library()


@register.simple_tag
def notices_of(attempt: Attempt | None) -> Notices:
    return notices.of(attempt) if attempt else Notices()


@register.filter
def corrected(row: Row, found: Notices) -> SafeString:
    """The row's prompt as this attempt shows it."""
    return found.render_prompt(row.item.slot, row.question.prompt_html)


@register.filter
def name_question(notice: Any) -> str:
    """Its HTML for the top of the page, where "this question" would seem to mean the first."""
    html: str = notice.html
    if notice.slot and notice.source in (*announcements.TEXTS.values(), announcements.COUNTS_AGAIN):
        html = html.replace("This question", f"Question {notice.slot}")
        html = html.replace("this question", f"question {notice.slot}")
    return html
