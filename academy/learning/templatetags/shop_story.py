"""The student's shop, on other folders' pages."""

from typing import Any

from django import template

from academy.learning import shop_story
from academy.learning.paths import find_path
from academy.learning.shop_story import Episode, LessonEnd
from academy.learning.staff_menu import find_lesson_path
from lessons.routes.steps import name_page

register = template.Library()


@register.simple_tag(takes_context=True)
def list_episodes(context: Any) -> list[Episode]:
    return shop_story.list_episodes(find_path(context.request))


@register.simple_tag(takes_context=True)
def find_lesson_end(context: Any) -> LessonEnd | None:
    """For the open page of a lesson."""
    page = name_page(context["lesson"].number, context["page"])
    path = find_lesson_path(context.request)
    return shop_story.find_lesson_end(path, context["listed_in"].number, page)
