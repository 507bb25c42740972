"""Who may fetch a file: whoever may see a text that shows it.

The questions of a quiz follow the rules of classes, which lessons do not know, so the function that
`LESSONS_MAY_SEE_QUESTION_FILE` names decides about their files.
"""

from typing import Any

from django.conf import settings
from django.utils.module_loading import import_string

from lessons.access import readers
from lessons.access.rights import may_write
from lessons.content.media import address_of
from lessons.content.pages import divide, section_at
from lessons.content.text import Text, parse
from lessons.media.folders import links_of
from lessons.models import Lesson


def is_public(name: str) -> bool:
    return may_see(readers.VISITOR, name)


def may_see(user: Any, name: str) -> bool:
    if may_write(user):
        return True
    naming = Lesson.objects.filter(published__source__contains=f"media:{name}")
    lessons = readers.keep_readable(user, naming.select_related("published"))
    if any(
        one.published and is_on_page(name, parse(one.published.source), user, one)
        for one in lessons
    ):
        return True
    return import_string(settings.LESSONS_MAY_SEE_QUESTION_FILE)(user, name)


def is_on_page(name: str, text: Text, user: Any, lesson: Lesson) -> bool:
    """A lesson's page shows nothing of an exam, and only the title of another quiz."""
    starts = {quiz.line for quiz in text.quizzes}
    hidden = {line for span in text.spans if span.start in starts for line in span}
    lines = [link.line for link in links_of(text) if link.name == name and link.line not in hidden]
    lines += [one.line for one in text.quizzes if address_of(name) in one.title and not one.exam]
    pages = divide(text) if readers.is_waiting(user, lesson) else ()
    held = readers.list_anchors(readers.find_held_pages(user, lesson, pages), pages)
    return any(section_at(text, line) not in held for line in lines)
